package dev.inlay.internal.pubsub;

import dev.inlay.component.ComponentContext;
import dev.inlay.component.ComponentManifest;
import dev.inlay.internal.concurrent.RateLimit;
import dev.inlay.internal.deadletter.DeadLetterMetadata;
import dev.inlay.internal.delivery.HandBackException;
import dev.inlay.internal.encryption.Ciphertext;
import dev.inlay.internal.encryption.KeySource;
import dev.inlay.internal.encryption.Keyring;
import dev.inlay.internal.encryption.UndecryptableException;
import dev.inlay.pubsub.BrokerMessage;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Mono;

/**
 * Encrypts the data of messages on their way to a broker, and the reasons of dead letters. Other metadata stay plain, because brokers read
 * them. Thread-safe.
 */
public final class EventCipher {

    /** The field of a broker whose events are all encrypted. */
    public static final String FIELD = "encryptEvents";

    private static final Logger LOG = LoggerFactory.getLogger(EventCipher.class);

    /** Without it, a raw payload that only looks encrypted would hold up a subscriber that has no key. */
    private static final String MARK = "inlay-encrypted";

    private final KeySource keys;
    private final RateLimit warnings;

    public EventCipher(KeySource keys, TimeSource time) {
        this.keys = keys;
        this.warnings = new RateLimit(Duration.ofMinutes(1), time);
    }

    /** Sets the {@link #FIELD} of a broker that stores its events, and returns any other component as it is. */
    public static ComponentManifest enabledFor(ComponentManifest component) {
        return component.type().startsWith("pubsub.") && !component.type().equals("pubsub.in-memory")
                ? component.withValue(FIELD, "true")
                : component;
    }

    /** @param publish gets the message as the broker is to store it */
    public Mono<Void> send(
            BrokerMessage message, ComponentContext broker, Function<BrokerMessage, Mono<Void>> publish) {
        if (!broker.metadata().flag(FIELD)) {
            return publish.apply(message);
        }
        return keys.use(keyring -> keyring.isEmpty()
                ? Mono.error(
                        new IllegalArgumentException(
                                broker.displayName() + " has " + FIELD
                                        + ", but the application has no key (cure: inlay.encryption.key, or the primaryEncryptionKey of the store for actors)"))
                : publish.apply(encrypt(message, keyring)));
    }

    /** Emits the message itself if the application has no key. */
    public Mono<BrokerMessage> encrypt(BrokerMessage message) {
        return keys.use(keyring -> Mono.just(encrypt(message, keyring)));
    }

    private static BrokerMessage encrypt(BrokerMessage message, Keyring keyring) {
        if (!keyring.encrypts()) {
            return message;
        }
        BrokerMessage encrypted = with(message, keyring.encrypt(message.data()), keyring::encrypt);
        encrypted.metadata().put(MARK, "true");
        return encrypted;
    }

    /** Without its key, a message goes back to the broker: another instance may have the key, and this one may get it. */
    public Mono<Void> receive(
            BrokerMessage message, ComponentContext broker, Function<BrokerMessage, Mono<Void>> handler) {
        boolean isEncrypted = message.metadata().containsKey(MARK)
                || (Ciphertext.withFingerprint(message.data()) != null
                        && (broker.metadata().flag(FIELD) || DeadLetterMetadata.isDeadLetter(message.metadata())));
        if (!isEncrypted || DeadLetterMetadata.isRequeued(message.metadata())) {
            return handler.apply(message);
        }
        return decrypt(message)
                .onErrorMap(UndecryptableException.class, error -> {
                    if (warnings.tryAcquire()) {
                        LOG.warn(
                                "Events of topic {} in {} wait, because {}",
                                message.topic(),
                                broker.name(),
                                error.getMessage());
                    }
                    return new HandBackException("this instance cannot decrypt the event");
                })
                .flatMap(handler);
    }

    /** Fails with an {@link UndecryptableException} if no key fits. */
    public Mono<BrokerMessage> decrypt(BrokerMessage message) {
        return keys.use(
                keyring -> Mono.just(with(message, keyring.decrypt(message.data()), keyring::decryptIfPossible)));
    }

    /** For a list of dead letters, which shows one that no key fits as it is stored. */
    public Mono<BrokerMessage> readable(BrokerMessage letter) {
        return decrypt(letter).onErrorReturn(UndecryptableException.class, letter);
    }

    private static BrokerMessage with(BrokerMessage message, byte[] data, UnaryOperator<String> reason) {
        // The names that an application has given ignore their case.
        Map<String, String> metadata = message.metadata() instanceof SortedMap<String, String> sorted
                ? new TreeMap<>(sorted)
                : new HashMap<>(message.metadata());
        metadata.remove(MARK);
        metadata.computeIfPresent(DeadLetterMetadata.REASON, (_, text) -> reason.apply(text));
        return new BrokerMessage(message.topic(), data, metadata);
    }
}
