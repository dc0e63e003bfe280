package dev.inlay.process.internal.flag;

import org.jspecify.annotations.Nullable;

/**
 * A command line flag.
 *
 * @param name the name without dashes
 * @param defaultText the default value, as on a command line
 * @param usage the description for {@code --help}
 * @param deprecation what to use instead; null if the flag is not deprecated. Deprecated flags are hidden in {@code --help}.
 */
public record Flag(
        String name,
        ValueType type,
        String defaultText,
        String usage,
        @Nullable String deprecation) {

    public static Flag text(String name, String defaultText, String usage) {
        return new Flag(name, ValueType.TEXT, defaultText, usage, null);
    }

    public static Flag texts(String name, String usage) {
        return new Flag(name, ValueType.TEXTS, "", usage, null);
    }

    public static Flag toggle(String name, boolean on, String usage) {
        return new Flag(name, ValueType.SWITCH, String.valueOf(on), usage, null);
    }

    public static Flag number(String name, int defaultNumber, String usage) {
        return new Flag(name, ValueType.NUMBER, String.valueOf(defaultNumber), usage, null);
    }

    public static Flag count(String name, int defaultNumber, String usage) {
        return new Flag(name, ValueType.COUNT, String.valueOf(defaultNumber), usage, null);
    }

    public static Flag duration(String name, String defaultText, String usage) {
        return new Flag(name, ValueType.DURATION, defaultText, usage, null);
    }

    public Flag deprecated(String instead) {
        return new Flag(name, type, defaultText, usage, instead);
    }
}
