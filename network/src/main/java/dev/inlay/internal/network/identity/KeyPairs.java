package dev.inlay.internal.network.identity;

import dev.inlay.internal.identity.KeyAlgorithm;
import java.security.KeyPair;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Provides new key pairs of one algorithm. The first can be generated in advance: an RSA pair takes one to two seconds
 * in a JVM that has just started, which can then overlap with the rest of the startup. Thread-safe.
 */
public final class KeyPairs {

    private final KeyAlgorithm algorithm;
    private final AtomicReference<@Nullable CompletableFuture<KeyPair>> pregenerated;

    private KeyPairs(KeyAlgorithm algorithm, @Nullable CompletableFuture<KeyPair> pregenerated) {
        this.algorithm = algorithm;
        this.pregenerated = new AtomicReference<>(pregenerated);
    }

    /** Generates each pair on request. */
    public static KeyPairs of(KeyAlgorithm algorithm) {
        return new KeyPairs(algorithm, null);
    }

    /** Generates the first pair in the background, starting now. */
    public static KeyPairs pregenerated(KeyAlgorithm algorithm, Executor executor) {
        return new KeyPairs(algorithm, CompletableFuture.supplyAsync(algorithm::generate, executor));
    }

    public KeyAlgorithm algorithm() {
        return algorithm;
    }

    /** A new pair, different for each call. Blocks as long as {@link KeyAlgorithm#generate}. */
    public KeyPair next() {
        CompletableFuture<KeyPair> first = pregenerated.getAndSet(null);
        return first == null ? algorithm.generate() : first.join();
    }
}
