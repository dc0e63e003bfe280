package dev.inlay.internal.network.identity;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.internal.identity.KeyAlgorithm;
import java.security.KeyPair;
import java.util.ArrayDeque;
import java.util.Queue;
import org.junit.jupiter.api.Test;

/** The first key pair can be generated in advance, and every pair is returned only once. */
class KeyPairsTests {

    private final Queue<Runnable> work = new ArrayDeque<>();

    @Test
    void theFirstPairIsGeneratedInAdvanceAndReturnedOnce() {
        KeyPairs pairs = KeyPairs.pregenerated(KeyAlgorithm.ECDSA, work::add);
        assertThat(work).hasSize(1);
        work.remove().run();

        KeyPair first = pairs.next();
        KeyPair second = pairs.next();

        assertThat(first.getPublic().getAlgorithm()).isEqualTo("EC");
        assertThat(second.getPublic()).isNotEqualTo(first.getPublic());
        assertThat(work).as("only the first is generated in advance").isEmpty();
    }

    @Test
    void withoutPregenerationEachPairIsNew() {
        KeyPairs pairs = KeyPairs.of(KeyAlgorithm.ED25519);

        assertThat(pairs.next().getPublic()).isNotEqualTo(pairs.next().getPublic());
        assertThat(pairs.algorithm()).isEqualTo(KeyAlgorithm.ED25519);
    }
}
