package dev.inlay.internal.pubsub.sql;

import dev.inlay.pubsub.BrokerMessage;
import java.util.List;
import java.util.Map;

/**
 * Messages that a member has taken and handles one after the other: a single one without key, or several with the same key. Only the first
 * one is marked in the table; no member takes the others as long as it is there.
 *
 * @param group the number of the consumer group
 * @param attempt how often the first message was taken. If it is another number in the table, another member has it.
 */
public record TakenMessages(int group, int attempt, List<Entry> entries) {

    /**
     * @param isExpired whether its time to live has passed
     * @param fingerprint tells it from a later message with its id: a standby that was promoted without the last commits gives their ids
     *     to new messages
     */
    public record Entry(long id, boolean isExpired, BrokerMessage message, long fingerprint) {

        long size() {
            long size = message.data().length;
            for (Map.Entry<String, String> field : message.metadata().entrySet()) {
                size += field.getKey().length() + field.getValue().length();
            }
            return size;
        }
    }

    public long id() {
        return entries.get(0).id();
    }

    /** Whether messages with the same key may have arrived in the meantime. */
    boolean hasKey() {
        return entries.get(0).message().key() != null;
    }

    /** The number of attempts that a message must still have in the table when it is changed. */
    public int attempt(int index) {
        return index == 0 ? attempt : 0;
    }
}
