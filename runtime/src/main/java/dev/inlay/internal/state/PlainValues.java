package dev.inlay.internal.state;

import dev.inlay.state.Concurrency;
import dev.inlay.state.Consistency;
import dev.inlay.state.EtagMismatchException;
import dev.inlay.state.ExpectedValue;
import dev.inlay.state.StateStore;
import dev.inlay.state.StateValue;
import dev.inlay.state.StoreSet;
import dev.inlay.state.StoredValue;
import dev.inlay.state.UnexpectedValueException;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import reactor.core.publisher.Mono;

/** Replaces values that were saved without encryption, or with a former key, by their ciphertexts. */
record PlainValues(StateStore store, ValueCipher cipher, TimeSource time) {

    /** Without an ETag, a replacement could overwrite a concurrent write, or data of another program in the same database. */
    static boolean canReplace(StoredValue plain) {
        return plain.etag() != null;
    }

    static boolean isConflict(Throwable error) {
        return error instanceof EtagMismatchException || error instanceof UnexpectedValueException;
    }

    /**
     * Encrypts a value in one write and keeps its expiry. Fails with a {@linkplain #isConflict conflict} if it has changed.
     *
     * @param key the key with its prefix
     */
    Mono<Void> encrypt(String key, StoredValue outdated) {
        return Mono.defer(() -> replace(
                key, outdated, cipher.encrypt(cipher.acceptingPlainValues().decrypt(outdated.value()))));
    }

    /** As {@link #encrypt}, with any other form of the same value. */
    Mono<Void> replace(String key, StoredValue stored, StateValue replacement) {
        return Mono.defer(() -> {
            Instant expiry = stored.expiresAt();
            Duration remaining = expiry == null ? null : Duration.between(time.now(), expiry);
            if (remaining != null && (remaining.isNegative() || remaining.isZero())) {
                return Mono.empty();
            }
            StoreSet write = new StoreSet(
                    key,
                    replacement,
                    stored.etag(),
                    Concurrency.UNSPECIFIED,
                    Consistency.UNSPECIFIED,
                    TtlMetadata.of(remaining, Map.of()),
                    Map.of(StoreSet.KEEP_EXPIRY, "true"));
            // Redis accepts any ETag for an absent key, so the ETag alone would bring back a value that was just
            // deleted.
            return store.checksValues()
                    ? store.transact(List.of(write), List.of(new ExpectedValue(key, stored.value())))
                    : store.set(write);
        });
    }
}
