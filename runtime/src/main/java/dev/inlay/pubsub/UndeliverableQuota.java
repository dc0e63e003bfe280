package dev.inlay.pubsub;

import dev.inlay.internal.deadletter.OwnDeadLetters;
import dev.inlay.internal.deadletter.OwnDeadLetters.Usage;

/**
 * How much one subscription may add to {@link OwnDeadLetters#TOPIC}. Brokers cannot count the messages of each subscription, so it counts
 * those that it has added in this process. Thread-safe.
 */
final class UndeliverableQuota {

    /** Nobody has asked for the topic, so a faulty producer must not fill the broker through it. */
    private static final Usage OF_TOPIC = new Usage(10_000, 256L << 20);

    /** A subscription may add this much in any case, so that the flood of another one costs it no message. */
    private static final Usage RESERVE = new Usage(1_000, 16L << 20);

    private Usage added = new Usage(0, 0);

    static boolean isFull(Usage topic) {
        return reaches(topic, OF_TOPIC);
    }

    private static boolean reaches(Usage usage, Usage limit) {
        return usage.messages() >= limit.messages() || usage.bytes() >= limit.bytes();
    }

    /** @param topic what all subscriptions have in it now */
    synchronized boolean hasRoom(Usage topic) {
        if (isFull(topic)) {
            return !reaches(added, RESERVE);
        }
        // Less is left after a replay or a discard.
        added = new Usage(Math.min(added.messages(), topic.messages()), Math.min(added.bytes(), topic.bytes()));
        return true;
    }

    synchronized void count(long bytes) {
        added = new Usage(added.messages() + 1, added.bytes() + bytes);
    }
}
