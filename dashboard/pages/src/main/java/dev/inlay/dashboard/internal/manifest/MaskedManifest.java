package dev.inlay.dashboard.internal.manifest;

import dev.inlay.internal.component.Resource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.DumperOptions;
import org.yaml.snakeyaml.Yaml;

/**
 * Writes manifests for people. Leaves out whatever could be a secret, by its name or by its form; a harmless value may be
 * left out, too.
 */
public final class MaskedManifest {

    static final String MASK = "••••••";

    private static final Pattern SECRET_NAME = Pattern.compile(
            "pass|pwd|secret|token|key|credential|private|connectionstring|dsn|auth|cert|signature|sas|header|cookie|webhook"
                    + "|license|salt|seed|jwks|^params$|^items$");

    /** Fields with names of secrets or stores, not with secrets; and one that would otherwise be left out for its name. */
    private static final Set<String> HARMLESS_NAMES =
            Set.of("auth", "secrets", "secretstore", "allowedsecrets", "deniedsecrets", "keyprefix");

    /** Addresses with a password, texts such as {@code password=x}, PEM, and what may be a random key. */
    private static final Pattern SECRET_VALUE = Pattern.compile("(?s::.*@)|-----BEGIN"
            + "|(?i:pass|pwd|secret|token|key|sig|auth)\\w*[\"']?\\s*[=:]"
            + "|(?=[A-Za-z+_=]*\\d)(?=[\\d+_=]*[A-Za-z])[A-Za-z0-9+_=]{20,}"
            + "|\\p{XDigit}{8}-\\p{XDigit}{4}-\\p{XDigit}{4}-");

    private static final Pattern FILE = Pattern.compile("(file:)?[\\w.~ -]*/[\\w./~ -]*");

    private MaskedManifest() {}

    /** The manifest in YAML. */
    public static String yaml(Resource resource) {
        Map<String, Object> body = new LinkedHashMap<>(resource.body());
        if (body.get("metadata") instanceof Map<?, ?> metadata) {
            // On Kubernetes, annotations can contain the whole manifest once more.
            Map<Object, Object> own = new LinkedHashMap<>(metadata);
            own.keySet().retainAll(Set.of("name", "namespace"));
            body.put("metadata", own);
        }
        DumperOptions options = new DumperOptions();
        options.setDefaultFlowStyle(DumperOptions.FlowStyle.BLOCK);
        options.setIndicatorIndent(2);
        options.setIndentWithIndicator(true);
        return new Yaml(options).dump(masked(body, false));
    }

    /** Whether values with this name are left out. */
    public static boolean isSecret(String name) {
        String letters = name.toLowerCase(Locale.ROOT).replaceAll("[^a-z]", "");
        return !HARMLESS_NAMES.contains(letters) && SECRET_NAME.matcher(letters).find();
    }

    private static @Nullable Object masked(@Nullable Object value, boolean isSecret) {
        if (value instanceof Map<?, ?> fields) {
            return maskedFields(fields, isSecret);
        } else if (value instanceof List<?> items) {
            return items.stream().map(item -> masked(item, isSecret)).toList();
        } else if (value == null || value instanceof Boolean) {
            return value;
        }
        boolean isPlain = value instanceof Number || value instanceof String;
        return isSecret || !isPlain || SECRET_VALUE.matcher(value.toString()).find() ? MASK : value;
    }

    private static Map<String, Object> maskedFields(Map<?, ?> fields, boolean isSecret) {
        Map<String, Object> masked = new LinkedHashMap<>();
        String item = String.valueOf(fields.get("name"));
        fields.forEach((key, value) -> {
            String name = String.valueOf(key);
            if (name.equals("secretKeyRef") && value instanceof Map<?, ?> reference) {
                masked.put(name, reference(reference));
            } else if (name.equals("value") && fields.containsKey("name")) {
                // Beside a reference, the operator writes the secret that it has found.
                boolean isReferred = fields.containsKey("secretKeyRef");
                masked.put(name, isFile(item, value) ? value : masked(value, isSecret || isReferred || isSecret(item)));
            } else {
                masked.put(name, masked(value, isSecret || isSecret(name)));
            }
        });
        return masked;
    }

    /** Whether this is a connection string that is only the path of a file, as that of SQLite. */
    private static boolean isFile(String item, @Nullable Object value) {
        return item.equalsIgnoreCase("connectionString")
                && value instanceof String text
                && FILE.matcher(text).matches();
    }

    /** Names the secret and its entry. */
    private static Map<String, String> reference(Map<?, ?> reference) {
        Map<String, String> names = new LinkedHashMap<>();
        for (String name : List.of("name", "key")) {
            if (reference.get(name) instanceof String text) {
                names.put(name, text);
            }
        }
        return names;
    }
}
