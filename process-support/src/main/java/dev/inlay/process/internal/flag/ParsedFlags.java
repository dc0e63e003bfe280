package dev.inlay.process.internal.flag;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The values of all flags after parsing. Flags that are not on the command line have their default. Immutable. */
public final class ParsedFlags {

    private final Map<String, Object> values;
    private final Set<String> given;
    private final List<String> warnings;
    private final boolean isHelpRequested;

    ParsedFlags(Map<String, Object> values, Set<String> given, List<String> warnings, boolean helpWanted) {
        this.values = Map.copyOf(values);
        this.given = Set.copyOf(given);
        this.warnings = List.copyOf(warnings);
        this.isHelpRequested = helpWanted;
    }

    public String text(String flag) {
        return value(flag, String.class);
    }

    public List<String> texts(String flag) {
        return ((List<?>) value(flag, List.class)).stream().map(String::valueOf).toList();
    }

    public boolean isEnabled(String flag) {
        return value(flag, Boolean.class);
    }

    public int number(String flag) {
        return value(flag, Integer.class);
    }

    public Duration duration(String flag) {
        return value(flag, Duration.class);
    }

    /** Whether the flag is on the command line. */
    public boolean isSet(String flag) {
        return given.contains(flag);
    }

    /** A warning for each deprecated flag on the command line. */
    public List<String> warnings() {
        return warnings;
    }

    /** Whether the command line contains {@code --help}. The arguments after it are not parsed. */
    public boolean isHelpRequested() {
        return isHelpRequested;
    }

    private <T> T value(String flag, Class<T> type) {
        Object value = values.get(flag);
        if (value == null) {
            throw new IllegalArgumentException("there is no flag --" + flag);
        }
        return type.cast(value);
    }
}
