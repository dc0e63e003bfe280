package dev.inlay.internal.lock;

import dev.inlay.component.ComponentContext;
import dev.inlay.error.InlayException;
import dev.inlay.error.LockError;
import dev.inlay.internal.json.Unicode;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Objects;

/** Checks the names in a request, and makes the key of a lock as Dapr does, so that both exclude each other. */
final class LockKeys {

    /** With its prefix, a key must fit into an index entry of PostgreSQL. */
    static final int MAX_BYTES = 1024;

    private static final String SEPARATOR = "||";

    private LockKeys() {}

    /** @throws InlayException if a store could not keep the resource or the owner unchanged */
    static void check(String store, String resource, String owner) {
        check(store, "ResourceId", resource, LockError.RESOURCE_EMPTY);
        check(store, "LockOwner", owner, LockError.OWNER_EMPTY);
    }

    private static void check(String store, String field, String text, LockError empty) {
        if (text.isEmpty()) {
            throw InlayException.of(empty, store);
        }
        if (text.getBytes(StandardCharsets.UTF_8).length > MAX_BYTES
                || text.indexOf(0) >= 0
                || !Unicode.isValid(text)) {
            throw InlayException.of(LockError.NAME_INVALID, field, store, MAX_BYTES);
        }
    }

    /**
     * Unlike the prefix of state, that of locks is converted to lower case, and has no strategy {@code namespace}.
     *
     * @param failure the code of the operation
     */
    static String of(ComponentContext store, String resource, LockError failure) {
        String strategy = Objects.requireNonNullElse(store.metadata().find("keyPrefix"), "appid")
                .toLowerCase(Locale.ROOT);
        for (String part : List.of(strategy, resource)) {
            if (part.contains(SEPARATOR)) {
                throw InlayException.of(
                        failure, "input key/keyPrefix '" + part + "' can't contain '" + SEPARATOR + "'");
            }
        }
        String prefix = switch (strategy) {
            case "appid" -> store.app().appId();
            case "name" -> store.name();
            case "none" -> "";
            default -> strategy;
        };
        return "lock" + SEPARATOR + (prefix.isEmpty() ? "" : prefix + SEPARATOR) + resource;
    }
}
