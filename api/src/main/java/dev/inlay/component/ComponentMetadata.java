package dev.inlay.component;

import dev.inlay.internal.support.BooleanText;
import dev.inlay.internal.support.ComponentTexts;
import dev.inlay.internal.support.Durations;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The metadata of one component, validated against the fields of its type, so every accessor returns a valid value.
 * Names and aliases are case-insensitive. Immutable.
 */
public final class ComponentMetadata {

    private final Map<String, String> values;
    private final Map<String, String> secretNames;
    private final Set<String> defaulted;
    private final boolean isNamespaced;
    private final @Nullable Object attachment;

    private ComponentMetadata(
            Map<String, String> values,
            Map<String, String> secretNames,
            Set<String> defaulted,
            boolean isNamespaced,
            @Nullable Object attachment) {
        this.attachment = attachment;
        this.defaulted = defaulted;
        this.values = values;
        this.secretNames = secretNames;
        this.isNamespaced = isNamespaced;
    }

    /**
     * Validates values against fields.
     *
     * @throws InvalidComponentException with all faults, one per line
     */
    public static ComponentMetadata of(List<MetadataField> fields, Map<String, String> values) {
        Map<String, String> checked = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        checked.putAll(values);
        Set<String> defaulted = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
        List<FieldFault> faults = check(fields, checked, defaulted);
        if (!faults.isEmpty()) {
            throw new InvalidComponentException(faults.stream()
                    .map(fault -> "metadata field '" + fault.field() + "' " + fault.problem())
                    .collect(Collectors.joining("\n")));
        }
        return new ComponentMetadata(checked, Map.of(), defaulted, false, null);
    }

    /** The faults that {@link #of} would report. */
    public static List<FieldFault> faults(List<MetadataField> fields, Map<String, String> values) {
        Map<String, String> checked = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        checked.putAll(values);
        return check(fields, checked, new HashSet<>());
    }

    /** A fault in one field. */
    public record FieldFault(
            String field, String problem, @Nullable String daprMessage) {}

    /** The names in {@code values} that are not fields, in their order. */
    public static List<String> unknown(List<MetadataField> fields, Map<String, String> values) {
        Set<String> known = new HashSet<>();
        for (MetadataField field : fields) {
            known.add(field.name().toLowerCase(Locale.ROOT));
            field.aliases().forEach(alias -> known.add(alias.toLowerCase(Locale.ROOT)));
        }
        return values.keySet().stream()
                .filter(name -> !known.contains(name.toLowerCase(Locale.ROOT)))
                .toList();
    }

    /**
     * Adds the values of aliases and defaults, and returns the faults.
     *
     * @param defaulted receives the names of the fields that get their default
     */
    private static List<FieldFault> check(
            List<MetadataField> fields, Map<String, String> values, Set<String> defaulted) {
        List<FieldFault> faults = new ArrayList<>();
        for (MetadataField field : fields) {
            for (String alias : field.aliases()) {
                String value = values.get(alias);
                if (value != null) {
                    values.putIfAbsent(field.name(), value);
                }
            }
            String value = values.get(field.name());
            if (value == null || (value.isEmpty() && isAbsentIfEmpty(field))) {
                if (field.defaultValue() != null) {
                    values.put(field.name(), field.defaultValue());
                    defaulted.add(field.name());
                } else if (field.required()) {
                    faults.add(missing(field, "is missing"));
                }
                continue;
            }
            if (field.required() && value.isEmpty()) {
                faults.add(missing(field, "is empty"));
            } else if (!fits(field, value)) {
                String shown = value.isEmpty() ? "no value" : field.sensitive() ? "a hidden value" : "'" + value + "'";
                faults.add(new FieldFault(field.name(), "has " + shown + " (expected: " + expected(field) + ")", null));
            }
        }
        return faults;
    }

    /** Whether an empty value counts as absent. Not for keys: with an empty one, nothing would be encrypted. */
    private static boolean isAbsentIfEmpty(MetadataField field) {
        return field.kind() != MetadataField.Kind.STRING && field.kind() != MetadataField.Kind.AES_KEY;
    }

    private static FieldFault missing(MetadataField field, String problem) {
        return new FieldFault(
                field.name(), problem + " (expected: " + expected(field) + ")", field.daprMissingMessage());
    }

    private static boolean fits(MetadataField field, String value) {
        if (!field.allowed().isEmpty() && field.allowed().stream().noneMatch(value::equalsIgnoreCase)) {
            return value.isEmpty();
        }
        return switch (field.kind()) {
            case STRING -> true;
            case BOOL -> BooleanText.isTrue(value) || BooleanText.isFalse(value);
            case NUMBER -> isNumber(value);
            case DURATION -> isDuration(value);
            case BYTE_SIZE -> value.strip().matches("\\d+(\\.\\d+)?([KMGT]i?|k)?B?");
            case AES_KEY -> ComponentTexts.isAesKey(value);
        };
    }

    private static String expected(MetadataField field) {
        if (!field.allowed().isEmpty()) {
            return "one of "
                    + String.join(", ", field.allowed().stream().sorted().toList());
        }
        return switch (field.kind()) {
            case STRING -> "text";
            case BOOL -> "true or false";
            case NUMBER -> "a whole number";
            case DURATION -> "a duration, as 500ms or 5s";
            case BYTE_SIZE -> "a size, as 100Mi";
            case AES_KEY ->
                "32, 48 or 64 hexadecimal digits, a key for AES; a new one is made by: openssl rand -hex 32";
        };
    }

    private static boolean isNumber(String value) {
        try {
            Long.parseLong(value.strip());
            return true;
        } catch (NumberFormatException e) {
            return false;
        }
    }

    private static boolean isDuration(String value) {
        try {
            Durations.parseOrSeconds(value);
            return true;
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    /** The text of a field or its default; null if there is neither, or if it is empty. */
    public @Nullable String find(String name) {
        String value = values.get(name);
        return value == null || value.isEmpty() ? null : value;
    }

    /** The text of a field that is required or has a default. */
    public String get(String name) {
        String value = values.get(name);
        if (value == null) {
            throw new IllegalStateException("metadata field '" + name + "' is neither required nor has a default");
        }
        return value;
    }

    /**
     * Whether a field has its default because the manifest does not set it. A component can then warn of a default that loses data, and
     * leave alone a user who has chosen the same value.
     */
    public boolean isDefaulted(String name) {
        return defaulted.contains(name);
    }

    /** Whether a text means true for Dapr, as {@code yes} and {@code 1}. */
    public static boolean isTrue(String value) {
        return BooleanText.isTrue(value);
    }

    /** Whether a field is true; false if it is absent. */
    public boolean flag(String name) {
        String value = find(name);
        return value != null && isTrue(value);
    }

    /** The number in a field; null if it is absent. */
    public @Nullable Long number(String name) {
        String value = find(name);
        return value == null ? null : Long.valueOf(value.strip());
    }

    /** The number in a field, or the default if it is absent. */
    public int number(String name, int defaultValue) {
        Long value = number(name);
        return value == null ? defaultValue : Math.toIntExact(value);
    }

    /** The duration in a field; null if it is absent. */
    public @Nullable Duration duration(String name) {
        String value = find(name);
        return value == null ? null : Durations.parseOrSeconds(value);
    }

    /** The duration in a field, or the default if it is absent. */
    public Duration duration(String name, Duration defaultValue) {
        Duration value = duration(name);
        return value == null ? defaultValue : value;
    }

    /** Adds the names of the secrets that fields come from, by field. */
    public ComponentMetadata withSecretNames(Map<String, String> names) {
        Map<String, String> known = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        known.putAll(names);
        return new ComponentMetadata(values, known, defaulted, isNamespaced, attachment);
    }

    /** Says whether the manifest has the template {@code {namespace}}. */
    public ComponentMetadata withNamespaced(boolean namespaced) {
        return new ComponentMetadata(values, secretNames, defaulted, namespaced, attachment);
    }

    /** Adds an object of the runtime, which the runtime reads when it calls the component. */
    public ComponentMetadata withAttachment(Object value) {
        return new ComponentMetadata(values, secretNames, defaulted, isNamespaced, value);
    }

    /** The attached object, or a default if there is none of this type. */
    public <T> T attachment(Class<T> type, T defaultValue) {
        return type.isInstance(attachment) ? type.cast(attachment) : defaultValue;
    }

    /** Whether the manifest has the template {@code {namespace}}. The topics of such a broker belong to the namespace. */
    public boolean isNamespaced() {
        return isNamespaced;
    }

    /** The name of the secret that a field comes from; null if it does not come from one. */
    public @Nullable String secretName(String field) {
        return secretNames.get(field);
    }

    /** All values, including defaults. Contains secrets, so it must not be logged. */
    public Map<String, String> asMap() {
        return new HashMap<>(values);
    }

    /** The names only, because values may be secret. */
    @Override
    public String toString() {
        return values.keySet().toString();
    }
}
