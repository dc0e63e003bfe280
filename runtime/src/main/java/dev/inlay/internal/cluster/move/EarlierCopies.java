package dev.inlay.internal.cluster.move;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.inlay.internal.text.Sha256;
import dev.inlay.pubsub.BrokerMessage;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.TreeMap;
import java.util.stream.LongStream;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * The messages that wait in one group of the cluster, as a hash of eight bytes each. Copies cannot be found by their position, because the
 * group may also have messages of another source, or of a publisher that has moved earlier. Not thread-safe.
 */
final class EarlierCopies {

    /** Sorted. */
    private final long[] hashes;

    /** For each hash, how many messages with it no original has claimed. */
    private final int[] unclaimed;

    private EarlierCopies(long[] all) {
        Arrays.sort(all);
        unclaimed = new int[all.length];
        hashes = all;
        // The search for equal hashes always ends at the same index.
        for (long hash : all) {
            unclaimed[Arrays.binarySearch(all, hash)]++;
        }
    }

    static Mono<EarlierCopies> among(Flux<BrokerMessage> waiting) {
        return waiting.collect(LongStream::builder, (all, message) -> all.add(hash(message)))
                .map(all -> new EarlierCopies(all.build().toArray()));
    }

    /** Whether a message has a copy. Each copy stands for one original, because equal messages may have been published. */
    boolean claim(BrokerMessage original) {
        int index = hashes.length == 0 ? -1 : Arrays.binarySearch(hashes, hash(original));
        if (index < 0 || unclaimed[index] == 0) {
            return false;
        }
        unclaimed[index]--;
        return true;
    }

    /** The id of an event is in its data or its metadata. */
    private static long hash(BrokerMessage message) {
        MessageDigest digest = Sha256.digest();
        digest.update(new TreeMap<>(message.metadata()).toString().getBytes(UTF_8));
        return ByteBuffer.wrap(digest.digest(message.data())).getLong();
    }
}
