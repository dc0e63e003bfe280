package dev.inlay.process.internal.flag;

import dev.inlay.internal.support.Durations;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** The type of a flag's value. */
public enum ValueType {
    TEXT("string") {
        @Override
        Object read(String text) {
            return text;
        }
    },
    TEXTS("strings") {
        @Override
        Object read(String text) {
            return commaSeparated(text);
        }
    },
    SWITCH("") {
        @Override
        Object read(String text) {
            String stripped = text.strip();
            if (TRUE.contains(stripped)) {
                return true;
            }
            if (FALSE.contains(stripped)) {
                return false;
            }
            throw new IllegalArgumentException("it is neither true nor false (expected: true or false)");
        }
    },
    NUMBER("int") {
        @Override
        Object read(String text) {
            return wholeNumber(text);
        }
    },
    COUNT("uint") {
        @Override
        Object read(String text) {
            int count = wholeNumber(text);
            if (count < 0) {
                throw new IllegalArgumentException("it is below zero (expected: a whole number from 0)");
            }
            return count;
        }
    },
    DURATION("duration") {
        @Override
        Object read(String text) {
            return Durations.parse(text);
        }
    };

    private static final Set<String> TRUE = Set.of("1", "t", "T", "true", "TRUE", "True");
    private static final Set<String> FALSE = Set.of("0", "f", "F", "false", "FALSE", "False");

    private final String typeName;

    ValueType(String typeName) {
        this.typeName = typeName;
    }

    /** The name in {@code --help}; empty for boolean flags. */
    String typeName() {
        return typeName;
    }

    /**
     * Parses a value to a {@code String}, {@code List<String>}, {@code Boolean}, {@code Integer} or {@code Duration}.
     *
     * @throws IllegalArgumentException with a message that describes the expected value
     */
    abstract Object read(String text);

    private static int wholeNumber(String text) {
        try {
            return Integer.decode(text);
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException(
                    "it is not a whole number (expected: " + Integer.MIN_VALUE + " to " + Integer.MAX_VALUE + ")", e);
        }
    }

    /** Parses a line of CSV. Values in double quotes can contain commas; a quote in them is doubled. */
    private static List<String> commaSeparated(String text) {
        List<String> values = new ArrayList<>();
        if (text.isEmpty()) {
            return values;
        }
        StringBuilder value = new StringBuilder();
        boolean quoted = false;
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c == '"' && quoted && i + 1 < text.length() && text.charAt(i + 1) == '"') {
                value.append(c);
                i++;
            } else if (c == '"' && (quoted || value.isEmpty())) {
                quoted = !quoted;
            } else if (c == ',' && !quoted) {
                values.add(value.toString());
                value.setLength(0);
            } else {
                value.append(c);
            }
        }
        if (quoted) {
            throw new IllegalArgumentException("a quote is opened and not closed (expected: a,b or \"a,b\",c)");
        }
        values.add(value.toString());
        return values;
    }
}
