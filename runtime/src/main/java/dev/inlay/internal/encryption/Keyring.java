package dev.inlay.internal.encryption;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/**
 * The keys of an application. Each value shows whether it is encrypted and with which key, so values from before the first key and from
 * before a rotation stay readable. Thread-safe.
 *
 * @param primary encrypts; null to write plain values
 * @param all decrypt, and include the primary key
 */
public record Keyring(@Nullable AesKey primary, List<AesKey> all) implements KeySource {

    public static final Keyring NONE = new Keyring(null, List.of());

    public static Keyring of(@Nullable AesKey primary, List<AesKey> others) {
        return new Keyring(
                primary,
                Stream.concat(Stream.ofNullable(primary), others.stream()).toList());
    }

    @Override
    public Keyring ifKnown() {
        return this;
    }

    @Override
    public Mono<Keyring> whenKnown() {
        return Mono.just(this);
    }

    public boolean encrypts() {
        return primary != null;
    }

    public boolean isEmpty() {
        return all.isEmpty();
    }

    /** Has the keys of both, and encrypts with the other's key only if this keyring does not encrypt. */
    public Keyring and(Keyring other) {
        return new Keyring(
                primary == null ? other.primary : primary,
                Stream.concat(all.stream(), other.all.stream()).toList());
    }

    /** Decrypts, but writes plain values. */
    public Keyring forReading() {
        return new Keyring(null, all);
    }

    /** Returns the value itself if it is empty, or if there is no primary key. */
    public byte[] encrypt(byte[] value) {
        return primary == null || value.length == 0
                ? value
                : primary.encrypt(value, primary.fingerprint()).stored();
    }

    public String encrypt(String text) {
        return primary == null
                ? text
                : new String(encrypt(text.getBytes(StandardCharsets.UTF_8)), StandardCharsets.US_ASCII);
    }

    /** As {@link #encrypt}, but equal values of one subject give equal bytes, so that a store without the key can compare them. */
    public byte[] encryptRepeatably(String subject, byte[] value) {
        return primary == null || value.length == 0
                ? value
                : primary.encryptRepeatably(subject, value).stored();
    }

    /**
     * Returns a plain value itself.
     *
     * @throws UndecryptableException if no key fits
     */
    public byte[] decrypt(byte[] stored) {
        Ciphertext encrypted = Ciphertext.withFingerprint(stored);
        if (encrypted == null) {
            return stored;
        }
        byte[] plain = decryptOrNull(encrypted);
        if (plain != null) {
            return plain;
        }
        throw new UndecryptableException(
                all.stream().anyMatch(key -> key.fingerprint().equals(encrypted.keyName()))
                        ? "it was changed after the key " + encrypted.keyName() + " had encrypted it"
                        : "it was encrypted with the key " + encrypted.keyName() + ", and this instance has "
                                + (isEmpty() ? "no key" : "only " + all)
                                + " (cure: give every instance that key, in inlay.encryption.key or inlay.encryption.other-keys;"
                                + " in a manifest, as primaryEncryptionKey or secondaryEncryptionKey)");
    }

    public String decrypt(String stored) {
        return new String(decrypt(stored.getBytes(StandardCharsets.UTF_8)), StandardCharsets.UTF_8);
    }

    /** For what people read: the stored value itself if no key fits. */
    public byte[] decryptIfPossible(byte[] stored) {
        Ciphertext encrypted = isEmpty() ? null : Ciphertext.withFingerprint(stored);
        byte[] plain = encrypted == null ? null : decryptOrNull(encrypted);
        return plain == null ? stored : plain;
    }

    public String decryptIfPossible(String stored) {
        return isEmpty()
                ? stored
                : new String(decryptIfPossible(stored.getBytes(StandardCharsets.UTF_8)), StandardCharsets.UTF_8);
    }

    /** Tries each key, because the value may name a secret that had one of them. Null if none fits. */
    public byte @Nullable [] decryptOrNull(Ciphertext encrypted) {
        for (AesKey key : all) {
            boolean mayFit = !encrypted.keyName().startsWith(AesKey.FINGERPRINT_PREFIX)
                    || encrypted.keyName().equals(key.fingerprint());
            byte[] plain = mayFit ? key.decrypt(encrypted) : null;
            if (plain != null) {
                return plain;
            }
        }
        return null;
    }
}
