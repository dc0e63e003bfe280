package dev.inlay.internal.secret;

import dev.inlay.component.Fault;
import dev.inlay.internal.component.ConfigurationManifest;
import dev.inlay.internal.component.ManifestFields;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/**
 * The secrets that an application may read: {@code spec.secrets.scopes} of its Configuration. Applies to requests of
 * the application, not to references in manifests. Immutable.
 */
public final class SecretScopes {

    private static final String ALLOW = "allow";
    private static final String DENY = "deny";

    private static final SecretScopes NONE = new SecretScopes(Map.of());

    private final Map<String, Scope> byStore;

    /**
     * The scope of one store.
     *
     * @param allowed the only secrets that may be read; if it is not empty, the other two have no effect
     * @param denied secrets that must not be read
     * @param allowsOthers whether all other secrets may be read
     */
    private record Scope(Set<String> allowed, Set<String> denied, boolean allowsOthers) {
        boolean allows(String name) {
            return allowed.isEmpty() ? allowsOthers && !denied.contains(name) : allowed.contains(name);
        }
    }

    private SecretScopes(Map<String, Scope> byStore) {
        this.byStore = Map.copyOf(byStore);
    }

    /** All secrets may be read. */
    public static SecretScopes none() {
        return NONE;
    }

    /**
     * Reads the scopes of a Configuration.
     *
     * @param faults faults are added here
     */
    public static SecretScopes of(ConfigurationManifest configuration, List<Fault> faults) {
        Map<String, Scope> byStore = new HashMap<>();
        Set<String> named = new HashSet<>();
        for (ManifestFields fields :
                configuration.fields(faults).child("secrets").items("scopes")) {
            String store = fields.requiredText("storeName", "vault");
            if (!store.isBlank() && !named.add(store)) {
                fields.fault("storeName", "'" + store + "' is repeated (expected: one scope for each store)");
            }
            byStore.put(store, scope(fields));
        }
        return byStore.isEmpty() ? NONE : new SecretScopes(byStore);
    }

    private static Scope scope(ManifestFields fields) {
        String access = fields.text("defaultAccess").toLowerCase(Locale.ROOT);
        if (!access.isEmpty() && !access.equals(ALLOW) && !access.equals(DENY)) {
            fields.fault(
                    "defaultAccess", "is '" + fields.text("defaultAccess") + "' (expected: allow, deny, or nothing)");
        }
        return new Scope(
                Set.copyOf(fields.texts("allowedSecrets")),
                Set.copyOf(fields.texts("deniedSecrets")),
                !access.equals(DENY));
    }

    /** Whether the application may read this secret. */
    boolean allows(String store, String name) {
        Scope scope = byStore.get(store);
        return scope == null || scope.allows(name);
    }
}
