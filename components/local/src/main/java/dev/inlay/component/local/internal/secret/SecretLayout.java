package dev.inlay.component.local.internal.secret;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Converts a JSON document to secrets. The name of a nested value is its path: {@code {"redis":{"password":"x"}}} is
 * the secret {@code redis:password}. Items of a list are numbered from 0.
 *
 * @param separator the separator between the parts of a path
 * @param isMultiValued whether each top-level field is one secret with its nested values as entries
 */
record SecretLayout(String separator, boolean isMultiValued) {

    /**
     * The entries of all secrets by name.
     *
     * @throws IllegalArgumentException if the document contains a secret twice; the message names it
     */
    Map<String, Map<String, String>> read(Map<String, Object> document) {
        Map<String, Map<String, String>> secrets = new LinkedHashMap<>();
        if (isMultiValued) {
            document.forEach((name, value) -> {
                if (value != null) {
                    secrets.put(name, entries(name, value));
                }
            });
        } else {
            Map<String, String> flat = new LinkedHashMap<>();
            flatten("", document, flat);
            flat.forEach((name, value) -> secrets.put(name, Map.of(name, value)));
        }
        return secrets;
    }

    private Map<String, String> entries(String name, Object value) {
        Map<String, String> entries = new LinkedHashMap<>();
        boolean isNested = value instanceof Map || value instanceof List;
        flatten(isNested ? "" : name, value, entries);
        return entries;
    }

    private void flatten(String path, @Nullable Object value, Map<String, String> into) {
        if (value instanceof Map<?, ?> map) {
            map.forEach((key, item) -> flatten(join(path, String.valueOf(key)), item, into));
        } else if (value instanceof List<?> list) {
            for (int i = 0; i < list.size(); i++) {
                flatten(join(path, String.valueOf(i)), list.get(i), into);
            }
        } else if (value != null && into.put(path, String.valueOf(value)) != null) {
            throw new IllegalArgumentException(
                    "the secret '" + path + "' is there twice, nested and by its full name (expected: once)");
        }
    }

    private String join(String path, String part) {
        return path.isEmpty() ? part : path + separator + part;
    }
}
