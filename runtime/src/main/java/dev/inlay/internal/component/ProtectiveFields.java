package dev.inlay.internal.component;

import dev.inlay.component.ComponentManifest;
import dev.inlay.component.MetadataItem;
import dev.inlay.internal.support.ComponentTexts;
import java.util.List;
import java.util.Locale;

/**
 * The metadata fields without which a component would work, but protect less. If the secret for one of them is missing, the start
 * fails. A missing password is different: the server refuses the login.
 */
final class ProtectiveFields {

    /** A middleware may be a guard, and a crypto provider is nothing but its keys. */
    private static final List<String> CATEGORIES = List.of("middleware", "crypto");

    /** Parts of the names of fields for encryption, for TLS and for the restriction of topics. */
    private static final List<String> NAME_PARTS = List.of(
            "encrypt",
            "tls",
            "ssl",
            "cacert",
            "capem",
            "capath",
            "rootca",
            "rootcert",
            "publishingscopes",
            "subscriptionscopes",
            "allowedtopics",
            "protectedtopics");

    private static final List<String> LOGIN_SUFFIXES = List.of("username", "password", "token");

    private ProtectiveFields() {}

    static boolean contains(ComponentManifest manifest, String field) {
        String name = field.toLowerCase(Locale.ROOT);
        return CATEGORIES.contains(ComponentTexts.category(manifest.type()))
                || NAME_PARTS.stream().anyMatch(name::contains)
                // Without its prefix, a store gives access to more secrets.
                || (manifest.isSecretStore() && name.endsWith("prefix"));
    }

    /** Whether a component may start without the secret for this field. Without any other, it could use another server, table or key. */
    static boolean isOptional(ComponentManifest manifest, String field) {
        return !contains(manifest, field) && LOGIN_SUFFIXES.stream().anyMatch(field.toLowerCase(Locale.ROOT)::endsWith);
    }

    /** Whether a component may start without all its secrets. */
    static boolean areAllOptional(ComponentManifest manifest) {
        return manifest.metadata().stream()
                .allMatch(item -> !(item instanceof MetadataItem.SecretKeyRef) || isOptional(manifest, item.name()));
    }

    /** Whether one of the protective fields refers to a secret. */
    static boolean needSecrets(ComponentManifest manifest) {
        return manifest.metadata().stream()
                .anyMatch(item -> item instanceof MetadataItem.SecretKeyRef && contains(manifest, item.name()));
    }
}
