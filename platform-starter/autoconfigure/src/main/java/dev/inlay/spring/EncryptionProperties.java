package dev.inlay.spring;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Settings of the encryption of stored data.
 *
 * @param key Key with which state, actors, workflows, jobs, the outbox, events and dead letters are encrypted: 64 hexadecimal digits, as from
 *     openssl rand -hex 32. By default, nothing is encrypted.
 * @param otherKeys Keys that only decrypt: the next key before a rotation, and former keys after one.
 * @param lostKeys Fingerprints of keys that are gone, as a refused start names them. The application then starts, although it cannot read
 *     the data of those keys.
 * @param events Whether the key applies to the events of the default broker. All applications that subscribe to them then need the key.
 */
public record EncryptionProperties(
        @Nullable String key,
        @DefaultValue List<String> otherKeys,
        @DefaultValue List<String> lostKeys,
        @DefaultValue("true") boolean events) {

    /** Without the keys, which are secret. */
    @Override
    public String toString() {
        return "EncryptionProperties[events=" + events + "]";
    }
}
