package dev.inlay.internal.state;

import dev.inlay.component.AppIdentity;
import dev.inlay.component.ComponentContext;
import dev.inlay.error.CommonError;
import dev.inlay.error.ErrorDetail;
import dev.inlay.error.StateError;
import dev.inlay.internal.json.Unicode;
import dev.inlay.state.StateStoreException;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The prefix of all keys in one store, by its metadata {@code keyPrefix}: {@code appid} (the default),
 * {@code namespace}, {@code name}, {@code none}, or any other text as it is. Prefix and key are separated by
 * {@code ||}, which must not occur in either. These are Dapr's rules, so both find each other's values, except that Dapr
 * changes the text to lower case.
 */
final class KeyPrefix {

    static final String SEPARATOR = "||";

    private static final Set<String> STRATEGIES = Set.of("appid", "namespace", "name", "none");
    private static final Logger LOG = LoggerFactory.getLogger(KeyPrefix.class);

    private final String store;
    private final String text;

    private KeyPrefix(String store, String text) {
        this.store = store;
        this.text = text;
    }

    /** The prefix for a store. */
    static KeyPrefix of(ComponentContext context) {
        String owner = KeyOwner.of(context);
        if (owner != null && owner.contains(SEPARATOR)) {
            throw illegal(context.name(), owner);
        }
        return new KeyPrefix(context.name(), owner == null ? "" : owner + SEPARATOR);
    }

    /** A sidecar with mTLS of release 002a84f9 has used the namespace {@code default} in this case; Dapr uses none. */
    static void warnIfNamespaceIsMissing(ComponentContext context) {
        AppIdentity app = context.app();
        if (app.namespace().isEmpty()
                && "namespace".equalsIgnoreCase(context.metadata().find("keyPrefix"))) {
            LOG.warn(
                    "State store {} has keyPrefix: namespace, but NAMESPACE is not set, so its keys begin with '{}||'."
                            + " If they were saved under 'default.{}||', set NAMESPACE=default; otherwise set keyPrefix:"
                            + " appid (see docs/upgrading.md)",
                    context.name(),
                    app.appId(),
                    app.appId());
        }
    }

    /** Inlay cannot follow Dapr in this: it would no longer find the values that its earlier releases have saved. */
    static void warnIfDaprHasAnotherCase(ComponentContext context) {
        String strategy = context.metadata().find("keyPrefix");
        String lower = strategy == null ? null : strategy.toLowerCase(Locale.ROOT);
        if (lower != null && !lower.equals(strategy) && !STRATEGIES.contains(lower)) {
            LOG.warn(
                    "State store {} has keyPrefix: {}, which Dapr changes to lower case and Inlay does not. If Dapr has saved"
                            + " the values or shares them, set keyPrefix: {}",
                    context.name(),
                    strategy,
                    lower);
        }
    }

    /** Whether the application can read this key of the store. The keys of actors and jobs have further separators. */
    boolean isOfApplication(String storeKey) {
        return storeKey.startsWith(text) && storeKey.indexOf(SEPARATOR, text.length()) < 0;
    }

    /** The key in the store for a key of the application. */
    String add(String key) {
        if (key.contains(SEPARATOR)) {
            throw illegal(store, key);
        }
        if (key.isEmpty() || !Unicode.isValid(key)) {
            String problem =
                    key.isEmpty() ? "is empty (expected: text)" : "has an unpaired surrogate (expected: valid Unicode)";
            throw new StateStoreException(
                    CommonError.BAD_REQUEST, CommonError.BAD_REQUEST.text("the state key " + problem), null);
        }
        return text.isEmpty() ? key : text.concat(key);
    }

    /** What the keys in the store begin with, for keys of the application that begin with a text. */
    String addToBeginning(String beginning) {
        return text.concat(beginning);
    }

    /** The key of the application for a key in the store. A pluggable store may return keys without their prefix. */
    String remove(String storeKey) {
        return storeKey.startsWith(text) ? storeKey.substring(text.length()) : storeKey;
    }

    private static StateStoreException illegal(String store, String key) {
        String message = StateError.ILLEGAL_KEY.text(key);
        return new StateStoreException(
                StateError.ILLEGAL_KEY,
                message,
                null,
                List.of(new ErrorDetail.BadField(key, message), new ErrorDetail.Resource("state", store)));
    }
}
