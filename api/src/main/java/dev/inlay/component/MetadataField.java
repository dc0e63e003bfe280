package dev.inlay.component;

import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A metadata field of a component type.
 *
 * @param name its name, case-insensitive in manifests
 * @param kind the format of its value
 * @param required whether manifests must have it
 * @param defaultValue the value if it is absent
 * @param allowed the only allowed values; empty for any
 * @param sensitive whether its value must not appear in messages
 * @param aliases other names of the field
 * @param daprMissingMessage what Dapr logs if a required field is missing; null if that is not known
 */
public record MetadataField(
        String name,
        Kind kind,
        boolean required,
        @Nullable String defaultValue,
        Set<String> allowed,
        boolean sensitive,
        List<String> aliases,
        @Nullable String daprMissingMessage) {

    /** The formats of values. */
    public enum Kind {
        /** Any text. */
        STRING,
        /** One of true, false, t, f, 1, 0, y, n, yes, no, on, off; in any case. */
        BOOL,
        /** A whole number. */
        NUMBER,
        /** A Go duration, as {@code 1h30m} or {@code 500ms}; a number without a unit means seconds. */
        DURATION,
        /** A size, as {@code 100Mi}. */
        BYTE_SIZE,
        /** An AES key of 128, 192 or 256 bits, in hexadecimal digits. */
        AES_KEY
    }

    /** An optional field with any text. */
    public static MetadataField string(String name) {
        return of(name, Kind.STRING);
    }

    /** An optional field that is true or false. */
    public static MetadataField bool(String name) {
        return of(name, Kind.BOOL);
    }

    /** An optional field with a whole number. */
    public static MetadataField number(String name) {
        return of(name, Kind.NUMBER);
    }

    /** An optional field with a duration. */
    public static MetadataField duration(String name) {
        return of(name, Kind.DURATION);
    }

    /** An optional field with a key for AES in hexadecimal digits. */
    public static MetadataField aesKey(String name) {
        return of(name, Kind.AES_KEY);
    }

    private static MetadataField of(String name, Kind kind) {
        return new MetadataField(name, kind, false, null, Set.of(), false, List.of(), null);
    }

    /** This field, which a manifest must set. */
    public MetadataField asRequired() {
        return new MetadataField(name, kind, true, defaultValue, allowed, sensitive, aliases, daprMissingMessage);
    }

    /** Makes the field required, and sets what Dapr logs if it is missing. */
    public MetadataField asRequired(String missing) {
        return new MetadataField(name, kind, true, defaultValue, allowed, sensitive, aliases, missing);
    }

    /** This field with the value that applies if a manifest sets none. */
    public MetadataField withDefault(String value) {
        return new MetadataField(name, kind, required, value, allowed, sensitive, aliases, daprMissingMessage);
    }

    /** This field with its only valid values, in any case. */
    public MetadataField oneOf(String... values) {
        return new MetadataField(
                name, kind, required, defaultValue, Set.of(values), sensitive, aliases, daprMissingMessage);
    }

    /** This field, whose value no message shows. */
    public MetadataField asSensitive() {
        return new MetadataField(name, kind, required, defaultValue, allowed, true, aliases, daprMissingMessage);
    }

    /** This field with other names that a manifest may use. */
    public MetadataField withAliases(String... names) {
        return new MetadataField(
                name, kind, required, defaultValue, allowed, sensitive, List.of(names), daprMissingMessage);
    }
}
