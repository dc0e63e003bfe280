package dev.inlay.internal.contract;

import dev.inlay.internal.json.JsonText;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Entries as maps, lists and texts. The history in the store and the file in a project have the same form. */
public final class ContractDocuments {

    private static final String FORMER_NAMES = "former-names";

    private ContractDocuments() {}

    /** By the keys of the entries, in their order. */
    public static Map<String, Object> write(List<ContractEntry> entries) {
        Map<String, Object> document = new TreeMap<>();
        entries.forEach(entry -> document.put(entry.key(), write(entry)));
        return document;
    }

    /** @throws IllegalArgumentException if a key names no kind of work */
    public static List<ContractEntry> read(Map<?, ?> document) {
        return document.entrySet().stream()
                .map(each -> {
                    ContractEntry entry = read(String.valueOf(each.getKey()), each.getValue());
                    if (entry == null) {
                        throw new IllegalArgumentException(
                                "'" + each.getKey() + "' is no kind of work with a name, as 'task Mails.send' is");
                    }
                    return entry;
                })
                .toList();
    }

    static Map<String, Object> write(ContractEntry entry) {
        Map<String, Object> document = new LinkedHashMap<>();
        ShapeDocuments.putUnlessEmpty(document, FORMER_NAMES, entry.formerNames());
        document.putAll(ShapeDocuments.write(entry.parameters(), entry.value()));
        return document;
    }

    /** Null for a kind that this release does not know. */
    static @Nullable ContractEntry read(String key, @Nullable Object node) {
        Map<?, ?> document = ShapeDocuments.map(node);
        return Stream.of(WorkKind.values())
                .filter(kind -> key.startsWith(kind.label() + " "))
                .findFirst()
                .map(kind -> new ContractEntry(
                        kind,
                        key.substring(kind.label().length() + 1),
                        ShapeDocuments.texts(document.get(FORMER_NAMES)),
                        ShapeDocuments.parametersOf(document),
                        ShapeDocuments.valueOf(document)))
                .orElse(null);
    }

    /** Compact, and in the order of each map. */
    static String json(Object document) {
        return new String(bytes(document), StandardCharsets.UTF_8);
    }

    private static byte[] bytes(@Nullable Object node) {
        if (node instanceof Map<?, ?> map) {
            Map<String, byte[]> fields = new LinkedHashMap<>();
            map.forEach((name, value) -> fields.put(name.toString(), bytes(value)));
            return JsonText.object(fields);
        } else if (node instanceof List<?> list) {
            return JsonText.list(list.stream().map(ContractDocuments::bytes).toList());
        }
        return node instanceof String text
                ? JsonText.string(text)
                : String.valueOf(node).getBytes(StandardCharsets.UTF_8);
    }
}
