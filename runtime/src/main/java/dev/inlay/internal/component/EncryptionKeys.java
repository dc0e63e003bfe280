package dev.inlay.internal.component;

import dev.inlay.component.ComponentManifest;
import dev.inlay.component.ComponentMetadata;
import dev.inlay.component.Fault;
import dev.inlay.component.MetadataItem;
import dev.inlay.internal.encryption.Keyring;
import dev.inlay.internal.support.ComponentTexts;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Validates the encryption keys in the manifests of state stores. */
final class EncryptionKeys {

    private static final String PRIMARY = "primaryencryptionkey";
    private static final String SECONDARY = "secondaryencryptionkey";
    private static final List<String> FLAGS = List.of("encryptplainvalues", "encryptactorstate");

    private EncryptionKeys() {}

    /** Adds a fault for each key that is not in a secret, and for a secondary key or an option without a primary one. */
    static void check(ComponentManifest manifest, Keyring ofApplication, List<Fault> faults) {
        if (!ComponentTexts.category(manifest.type()).equals("state")) {
            return;
        }
        Map<String, MetadataItem> keys = new HashMap<>();
        manifest.metadata().forEach(item -> keys.put(item.name().toLowerCase(Locale.ROOT), item));
        for (String name : FLAGS) {
            if (keys.get(name) instanceof MetadataItem.Value flag
                    && ComponentMetadata.isTrue(flag.value())
                    && !keys.containsKey(PRIMARY)
                    && !ofApplication.encrypts()) {
                faults.add(withoutPrimary(manifest, flag));
            }
        }
        keys.keySet().retainAll(List.of(PRIMARY, SECONDARY));
        for (MetadataItem key : keys.values()) {
            if (!(key instanceof MetadataItem.SecretKeyRef || key instanceof MetadataItem.Secret)) {
                faults.add(
                        new Fault(
                                manifest.source(),
                                manifest.fieldPath(key.name()),
                                "has a value of its own (expected: secretKeyRef, because the secret's name is kept beside each"
                                        + " value and tells which key reads it; or, with the starter, the property inlay.encryption.key)"));
            }
        }
        MetadataItem secondary = keys.get(SECONDARY);
        if (secondary != null && !keys.containsKey(PRIMARY)) {
            faults.add(withoutPrimary(manifest, secondary));
        }
    }

    private static Fault withoutPrimary(ComponentManifest manifest, MetadataItem item) {
        return new Fault(
                manifest.source(),
                manifest.fieldPath(item.name()),
                "stands alone, so nothing would be encrypted (expected: primaryEncryptionKey beside it)");
    }

    /** The names of the secrets that metadata comes from, by field. */
    static Map<String, String> secretNames(ComponentManifest manifest) {
        Map<String, String> names = new HashMap<>();
        for (MetadataItem item : manifest.metadata()) {
            if (item instanceof MetadataItem.SecretKeyRef reference) {
                names.put(reference.name(), reference.secretName());
            } else if (item instanceof MetadataItem.Secret secret) {
                names.put(secret.name(), secret.secretName());
            }
        }
        return names;
    }
}
