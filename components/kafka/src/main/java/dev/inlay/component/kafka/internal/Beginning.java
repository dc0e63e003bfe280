package dev.inlay.component.kafka.internal;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.jspecify.annotations.Nullable;

/**
 * When a consumer group began with a topic. It is the metadata of each committed offset, because a partition without an offset
 * does not show whether its records are older than the group or whether it was added later.
 *
 * @param partitions how many partitions the topic had then
 * @param millis the time since the epoch; 0 if the group gets all records
 */
record Beginning(int partitions, long millis) {

    private static final Pattern TEXT = Pattern.compile("inlay partitions=(\\d{1,9}) since=(\\d{1,18})");

    /** Empty for the offsets of other clients. */
    static Optional<Beginning> of(OffsetAndMetadata committed) {
        Matcher text = TEXT.matcher(committed.metadata());
        return text.matches()
                ? Optional.of(new Beginning(Integer.parseInt(text.group(1)), Long.parseLong(text.group(2))))
                : Optional.empty();
    }

    OffsetAndMetadata commit(long offset) {
        return new OffsetAndMetadata(offset, "inlay partitions=" + partitions + " since=" + millis);
    }

    /** Members that began at the same moment may disagree. This loses the events of neither. */
    Beginning earliest(Beginning other) {
        return new Beginning(Math.min(partitions, other.partitions), Math.min(millis, other.millis));
    }

    /**
     * Where the group starts in a partition without a committed offset.
     *
     * @param first the offset of the first record that is still there
     * @param end the offset of the next record that will be published
     * @param newest the first record whose timestamp is not before the beginning; null if there is none
     */
    long start(int partition, long first, long end, @Nullable Long newest) {
        if (millis == 0 || partition >= partitions) {
            return first;
        }
        return newest == null ? end : newest;
    }
}
