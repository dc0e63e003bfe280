package dev.inlay.spring.internal.imports;

import dev.inlay.configuration.ConfigurationItem;
import dev.inlay.internal.support.PercentEncoding;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.util.StringUtils;

/**
 * A location of {@code spring.config.import}: {@code [optional:]inlay:KIND:STORE[/KEY][?OPTION=VALUE&…]}.
 *
 * @param keys none for all
 * @param isSingle whether the path names the key, so that the entries of that secret have no other name before theirs
 * @param keyPrefix only keys that begin with it are imported, without it
 * @param prefix is put before the name of each property
 */
record StoreImport(
        String location,
        boolean isOptional,
        boolean isSecrets,
        String store,
        List<String> keys,
        boolean isSingle,
        String keyPrefix,
        String prefix,
        boolean watches,
        Map<String, String> metadata) {

    private static final Pattern SYNTAX =
            Pattern.compile("(optional:)?inlay:(configuration|secrets):([^/?:]+)(?:/([^?]+))?(?:\\?(.*))?");

    private static final String METADATA = "metadata.";

    /** @throws ImportException if the location is invalid, even if it is optional */
    static StoreImport parse(String location) {
        Matcher parts = SYNTAX.matcher(location);
        if (!parts.matches()) {
            throw new ImportException(
                    location,
                    "it names no kind of store, or no store",
                    "write inlay:configuration:STORE or inlay:secrets:STORE, with /KEY for a single key",
                    null);
        }
        boolean isSecrets = parts.group(2).equals("secrets");
        List<String> keys = new ArrayList<>();
        if (parts.group(4) != null) {
            keys.add(decode(parts.group(4)));
        }
        Map<String, String> options = new HashMap<>();
        Map<String, String> metadata = new HashMap<>();
        for (String option : StringUtils.tokenizeToStringArray(parts.group(5), "&")) {
            String[] pair = option.split("=", 2);
            String value = pair.length == 2 ? decode(pair[1]) : "";
            if (pair[0].equals("key") && !value.isEmpty() && parts.group(4) == null) {
                keys.add(value);
            } else if (pair[0].startsWith(METADATA)) {
                metadata.put(pair[0].substring(METADATA.length()), value);
            } else if (pair[0].matches("prefix|keyPrefix") || (!isSecrets && option.matches("watch=(true|false)"))) {
                options.put(pair[0], value);
            } else {
                throw new ImportException(
                        location,
                        "the option '" + option + "' is invalid",
                        "use key=KEY (instead of /KEY), keyPrefix=TEXT, prefix=TEXT or metadata.NAME=VALUE"
                                + (isSecrets ? "" : ", or watch=false"),
                        null);
            }
        }
        if (!isSecrets && keys.isEmpty() && !options.containsKey("prefix")) {
            throw new ImportException(
                    location,
                    "whoever can write to the store could set any property of the application",
                    "add prefix=TEXT or key=KEY; an empty prefix= allows all properties",
                    null);
        }
        return new StoreImport(
                location,
                parts.group(1) != null,
                isSecrets,
                parts.group(3),
                keys,
                parts.group(4) != null,
                options.getOrDefault("keyPrefix", ""),
                options.getOrDefault("prefix", ""),
                !isSecrets && !"false".equals(options.get("watch")),
                metadata);
    }

    private static String decode(String text) {
        return PercentEncoding.decodePath(text, StandardCharsets.UTF_8);
    }

    /** The name of the property for a key; null if the key is not imported. */
    @Nullable String propertyName(String key) {
        return key.startsWith(keyPrefix) && key.length() > keyPrefix.length()
                ? prefix + key.substring(keyPrefix.length())
                : null;
    }

    /** Applies items to properties. */
    void apply(Map<String, ConfigurationItem> items, Map<String, Object> properties) {
        items.forEach((key, item) -> {
            String name = propertyName(key);
            if (name != null) {
                properties.compute(name, (same, old) -> item.isDeleted() ? null : item.value());
            }
        });
    }

    /** Adds the entries of a secret to properties. */
    void addSecret(String secret, Map<String, String> entries, Map<String, Object> properties) {
        entries.forEach((entry, value) -> {
            String name = propertyName(isSingle || entry.equals(secret) ? entry : secret + "." + entry);
            if (name != null) {
                properties.put(name, value);
            }
        });
    }
}
