package dev.inlay.spring.internal.store;

import dev.inlay.internal.cluster.move.DataLocationException;
import dev.inlay.internal.encryption.AesKey;
import dev.inlay.internal.encryption.Keyring;
import dev.inlay.spring.EncryptionProperties;
import dev.inlay.spring.internal.runtime.ApplicationKeys;
import java.util.List;

/**
 * Keeps an instance from starting without the key that its application has last written with. The instance could not read the data, and
 * without any key it would store plain values beside them.
 */
final class KeyCheck {

    private KeyCheck() {}

    /** @param keys include those of the store's manifest */
    static void check(StoreRecords records, Keyring keys, EncryptionProperties properties) {
        String name = "key/" + records.app().appId();
        List<String> last = records.read(name);
        for (String fingerprint : last) {
            if (!properties.lostKeys().contains(fingerprint)
                    && keys.all().stream().map(AesKey::fingerprint).noneMatch(fingerprint::equals)) {
                throw new DataLocationException(
                        "This application has encrypted its data with the key " + fingerprint
                                + ", and this instance has "
                                + (keys.isEmpty() ? "no key." : "only " + keys.all() + "."),
                        "Put that key into inlay.encryption.key, or into inlay.encryption.other-keys if it is only to be read with."
                                + "\nIf the key is gone for good, set inlay.encryption.lost-keys=" + fingerprint
                                + ". The data that it has encrypted then stays unreadable.");
            }
        }
        AesKey primary = ApplicationKeys.of(properties).primary();
        List<String> current = primary == null ? List.of() : List.of(primary.fingerprint());
        if (!current.equals(last)) {
            records.write(name, current);
        }
    }
}
