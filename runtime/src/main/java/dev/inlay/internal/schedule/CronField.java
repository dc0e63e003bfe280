package dev.inlay.internal.schedule;

import java.util.BitSet;
import java.util.List;
import java.util.Locale;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The fields of a cron expression, in their order. They expand ranges and steps to lists of values, because cron-utils rejects a
 * step that is as large as its field, and reads {@code 22-2} as 22.
 */
enum CronField {
    SECOND(0, 59, ""),
    MINUTE(0, 59, ""),
    HOUR(0, 23, ""),
    DAY_OF_MONTH(1, 31, ""),
    MONTH(1, 12, "JAN FEB MAR APR MAY JUN JUL AUG SEP OCT NOV DEC"),
    DAY_OF_WEEK(0, 6, "SUN MON TUE WED THU FRI SAT");

    private static final Pattern RANGE = Pattern.compile("(?:\\*|(\\w{1,9})(?:-(\\w{1,9}))?)?(?:/(\\d{1,9}))?");

    private final int min;
    private final int max;
    private final String names;

    CronField(int min, int max, String names) {
        this.min = min;
        this.max = max;
        this.names = names;
    }

    /** Expands the fields of an expression. What is invalid stays as it is, for the library to reject. */
    static String expandAll(String expression) {
        String[] texts = expression.split("\\s+");
        CronField[] fields = values();
        if (texts.length != fields.length) {
            return expression;
        }
        for (int i = 0; i < texts.length; i++) {
            texts[i] = fields[i].expand(texts[i]);
        }
        return String.join(" ", texts);
    }

    private String expand(String text) {
        SortedSet<Integer> values = new TreeSet<>();
        boolean isAny = false;
        for (String item : text.split(",", -1)) {
            Matcher range = RANGE.matcher(item);
            if (item.isEmpty() || !range.matches()) {
                return text;
            }
            boolean isWhole = range.group(1) == null;
            boolean hasStep = range.group(3) != null;
            int first = isWhole ? min : value(range.group(1));
            int last = range.group(2) != null ? value(range.group(2)) : isWhole || hasStep ? max : first;
            int step = hasStep ? Integer.parseInt(range.group(3)) : 1;
            if (Math.min(first, last) < min || Math.max(first, last) > max || step == 0) {
                return text;
            }
            // Unlike a list of all days, a star leaves the choice of the days to the other day field.
            isAny |= isWhole && step == 1;
            int size = max - min + 1;
            for (int offset = 0; offset <= Math.floorMod(last - first, size); offset += step) {
                values.add(min + (first - min + offset) % size);
            }
        }
        return isAny ? "*" : values.stream().map(String::valueOf).collect(Collectors.joining(","));
    }

    /**
     * The values of a list in Spring's dialect. Its week runs from 1 to 7, but Sunday is 0 at the start of a range.
     *
     * @throws IllegalArgumentException if the list is invalid
     */
    BitSet springValues(String text) {
        BitSet values = new BitSet();
        for (String item : text.split(",", -1)) {
            Matcher range = RANGE.matcher(item);
            if (item.isEmpty() || item.startsWith("/") || !range.matches()) {
                throw new IllegalArgumentException("'" + item + "' is no value, range or step");
            }
            boolean isWhole = range.group(1) == null;
            boolean hasStep = range.group(3) != null;
            int first = isWhole ? (this == DAY_OF_WEEK ? 1 : min) : springValue(range.group(1));
            int last = isWhole || hasStep ? springMax() : first;
            if (range.group(2) != null) {
                last = springValue(range.group(2));
                first = this == DAY_OF_WEEK && first != last ? first % springMax() : first;
            }
            int step = hasStep ? Integer.parseInt(range.group(3)) : 1;
            if (first > last || step == 0) {
                throw new IllegalArgumentException("'" + item + "' has a step of 0, or ends before it begins");
            }
            for (int value = first; value <= last; value += step) {
                values.set(value);
            }
        }
        return values;
    }

    int springValue(String text) {
        int value = this == DAY_OF_WEEK && text.equals("SUN") ? springMax() : value(text);
        if (value < min || value > springMax()) {
            throw new IllegalArgumentException(text + " is not in the range from " + min + " to " + springMax());
        }
        return value;
    }

    private int springMax() {
        return this == DAY_OF_WEEK ? max + 1 : max;
    }

    /** Below the minimum if the text is neither a number nor a name. */
    private int value(String text) {
        if (text.chars().allMatch(Character::isDigit)) {
            return Integer.parseInt(text);
        }
        return min + List.of(names.split(" ")).indexOf(text.toUpperCase(Locale.ROOT));
    }
}
