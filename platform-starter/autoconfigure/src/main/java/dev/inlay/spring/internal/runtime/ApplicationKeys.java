package dev.inlay.spring.internal.runtime;

import dev.inlay.internal.cluster.move.DataLocationException;
import dev.inlay.internal.encryption.AesKey;
import dev.inlay.internal.encryption.Keyring;
import dev.inlay.internal.support.ComponentTexts;
import dev.inlay.spring.EncryptionProperties;

/** Reads the keys in the properties. */
public final class ApplicationKeys {

    private ApplicationKeys() {}

    public static Keyring of(EncryptionProperties properties) {
        String key = properties.key();
        return Keyring.of(
                key == null ? null : read("key", key),
                properties.otherKeys().stream()
                        .map(other -> read("other-keys", other))
                        .toList());
    }

    /** Spring's exception for an invalid property would print the value. An empty key is refused, because nothing would be encrypted. */
    private static AesKey read(String property, String text) {
        if (ComponentTexts.isAesKey(text)) {
            return AesKey.of(text);
        }
        String problem = text.isBlank()
                ? "is empty"
                : text.startsWith("${") ? "refers to a variable that is not set" : "has no valid key";
        throw new DataLocationException(
                "The property inlay.encryption." + property + " " + problem + ".",
                "Give it 64 hexadecimal digits, as from openssl rand -hex 32. In YAML, put the key in quotes.");
    }
}
