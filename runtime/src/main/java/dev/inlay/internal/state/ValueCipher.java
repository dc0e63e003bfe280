package dev.inlay.internal.state;

import dev.inlay.component.ComponentContext;
import dev.inlay.component.ComponentMetadata;
import dev.inlay.internal.encryption.AesKey;
import dev.inlay.internal.encryption.Ciphertext;
import dev.inlay.internal.encryption.Keyring;
import dev.inlay.internal.encryption.UndecryptableException;
import dev.inlay.state.StateValue;
import dev.inlay.state.StoreGetResult;
import dev.inlay.state.StoredValue;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Encrypts the values of one store, with the key of its manifest or else with that of the application. Values name a key of the manifest
 * by its secret, so that daprd can read them.
 */
final class ValueCipher {

    private static final Logger LOG = LoggerFactory.getLogger(ValueCipher.class);

    private static final String PRIMARY = "primaryEncryptionKey";
    private static final String SECONDARY = "secondaryEncryptionKey";
    private static final String MIGRATE = "encryptPlainValues";
    private static final String ACTORS = "encryptActorState";

    /** What the field {@code encryptActorState} says. */
    enum Actors {
        /** Daprd shares the actors and the jobs, so they stay plain. */
        PLAIN,
        /** The default: values are encrypted, and plain ones are read. */
        VALUES,
        /** The metadata of workflows are encrypted, too, and plain values are treated like those of state. */
        ALL;

        /** Works before the secrets have been read. */
        static Actors of(ComponentContext store) {
            if (store.metadata().find(ACTORS) == null) {
                return VALUES;
            }
            return store.metadata().flag(ACTORS) ? ALL : PLAIN;
        }
    }

    private record Secret(String name, AesKey key) {}

    /** The keys of the manifest, the primary one first. */
    private final List<Secret> secrets;

    private final Keyring ofApplication;
    private final boolean isMigrating;
    private final boolean acceptsPlainValues;

    private ValueCipher(List<Secret> secrets, Keyring ofApplication, boolean isMigrating, boolean acceptsPlainValues) {
        this.secrets = secrets;
        this.ofApplication = ofApplication;
        this.isMigrating = isMigrating;
        this.acceptsPlainValues = acceptsPlainValues;
    }

    /** The cipher for a store; null if neither the store nor the application has a key. */
    static @Nullable ValueCipher of(ComponentContext context) {
        ComponentMetadata metadata = context.metadata();
        List<Secret> secrets = Stream.of(PRIMARY, SECONDARY)
                .flatMap(field -> Stream.ofNullable(secret(metadata, field)))
                .toList();
        Keyring ofApplication = applicationKeys(metadata);
        boolean isMigrating = isMigrating(context);
        return secrets.isEmpty() && ofApplication.isEmpty()
                ? null
                : new ValueCipher(secrets, ofApplication, isMigrating, isMigrating || secrets.isEmpty());
    }

    private static @Nullable Secret secret(ComponentMetadata metadata, String field) {
        String text = metadata.find(field);
        String name = metadata.secretName(field);
        return text == null || name == null ? null : new Secret(name, AesKey.of(text));
    }

    /** Whether the manifest of a store has a key. Works before the secrets have been read. */
    static boolean hasOwnKey(ComponentContext context) {
        return context.metadata().secretName(PRIMARY) != null;
    }

    /** Whether a store encrypts its values. Works before the secrets have been read. */
    static boolean encrypts(ComponentContext context) {
        return hasOwnKey(context) || applicationKeys(context.metadata()).encrypts();
    }

    /** Whether the metadata ask for the encryption of plain values. Works before the secrets have been read. */
    static boolean isMigrating(ComponentContext context) {
        return encrypts(context) && context.metadata().flag(MIGRATE);
    }

    /** Logs what happens to plain values, which release 002a84f9 has saved even if the store had a key. */
    static void announce(ComponentContext context) {
        if (hasOwnKey(context) && !isMigrating(context)) {
            LOG.info(
                    "State store {} encrypts its values and rejects plain ones. If it has any, {} migrates them (see"
                            + " docs/reference/encryption.md)",
                    context.name(),
                    MIGRATE);
        }
    }

    boolean isMigrating() {
        return isMigrating;
    }

    boolean acceptsPlainValues() {
        return acceptsPlainValues;
    }

    ValueCipher acceptingPlainValues() {
        return acceptsPlainValues ? this : new ValueCipher(secrets, ofApplication, isMigrating, true);
    }

    /** The keys for what is stored outside of the state store. */
    Keyring keys() {
        List<AesKey> own = secrets.stream().map(Secret::key).toList();
        return ofApplication.and(new Keyring(own.isEmpty() ? null : own.getFirst(), own));
    }

    /** Returns the value itself if the application has keys only for reading. */
    StateValue encrypt(StateValue value) {
        if (secrets.isEmpty()) {
            return ofApplication.encrypts() ? StateValue.raw(ofApplication.encrypt(value.bytes())) : value;
        }
        Secret primary = secrets.getFirst();
        return StateValue.raw(
                primary.key().encrypt(value.bytes(), primary.name()).stored());
    }

    /**
     * Decrypts a value of {@link #encrypt}.
     *
     * @throws UndecryptableException if the key is unknown, or if the value is plain and plain values are not accepted
     */
    StateValue decrypt(StateValue value) {
        if (value.bytes().length == 0) {
            return value;
        }
        Ciphertext encrypted = Ciphertext.parse(value.bytes());
        if (encrypted == null) {
            if (acceptsPlainValues) {
                return value;
            }
            throw new UndecryptableException(
                    "it is not encrypted (cure: if it was saved before the store had a key, set " + MIGRATE
                            + ": \"true\" in the metadata of the store until all values are encrypted)");
        }
        byte[] plain = decryptOrNull(encrypted);
        if (plain != null) {
            return StateValue.raw(plain);
        } else if (Ciphertext.withFingerprint(value.bytes()) != null) {
            return StateValue.raw(keys().decrypt(value.bytes()));
        }
        throw new UndecryptableException(
                "it names the secret '" + encrypted.keyName() + "', and no key fits (known here: "
                        + Stream.concat(secrets.stream().map(Secret::name), ofApplication.all().stream())
                                .toList()
                        + ")");
    }

    private byte @Nullable [] decryptOrNull(Ciphertext encrypted) {
        for (Secret secret : secrets) {
            if (secret.name().equals(encrypted.keyName())) {
                return secret.key().decrypt(encrypted);
            }
        }
        return ofApplication.decryptOrNull(encrypted);
    }

    /** Whether a value has content, and not the form of an encrypted one. One with an unknown key is not plain. */
    static boolean isPlain(StateValue value) {
        return value.bytes().length > 0 && Ciphertext.parse(value.bytes()) == null;
    }

    /** Whether a migration has to encrypt a value: it is plain, or the application has given up its key. */
    boolean isOutdated(StateValue value) {
        AesKey primary = secrets.isEmpty() ? ofApplication.primary() : null;
        Ciphertext encrypted = Ciphertext.parse(value.bytes());
        return encrypted == null
                ? value.bytes().length > 0
                : primary != null && !encrypted.keyName().equals(primary.fingerprint());
    }

    /**
     * For an instance without a key, which must not take a ciphertext for the value.
     *
     * @throws UndecryptableException if the key of an application has encrypted the value
     */
    static StoredValue requirePlain(StoredValue stored) {
        Keyring.NONE.decrypt(stored.value().bytes());
        return stored;
    }

    /** The same for one of several values. */
    static StoreGetResult requirePlain(StoreGetResult result) {
        try {
            if (result.value() != null) {
                requirePlain(result.value());
            }
            return result;
        } catch (UndecryptableException e) {
            return StoreGetResult.failed(result.key(), e);
        }
    }

    /** The keys for the values of a store whose manifest has none. */
    static Keyring applicationKeys(ComponentMetadata metadata) {
        return metadata.attachment(Keyring.class, Keyring.NONE);
    }
}
