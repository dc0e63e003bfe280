package dev.inlay.component.kafka.internal;

import dev.inlay.component.kafka.internal.GroupOffsets.Place;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;

/** Reads what waits for a group, without being a member. */
final class WaitingMessages {

    private static final Duration LIMIT = Duration.ofSeconds(10);

    private static final int PAGE_BYTES = 4 << 20;

    private final KafkaSettings settings;
    private final TimeSource time;

    WaitingMessages(KafkaSettings settings, TimeSource time) {
        this.settings = settings;
        this.time = time;
    }

    /**
     * Some messages in the order of their timestamps.
     *
     * @param rest where the next page begins; empty if there is none
     */
    record Page(List<ConsumerRecord<byte[], byte[]>> records, Map<TopicPartition, Place> rest) {}

    /**
     * The oldest messages. Blocks.
     *
     * @param places where the group is
     */
    List<ConsumerRecord<byte[], byte[]>> read(Map<TopicPartition, Place> places, int limit) {
        return read(places, limit, Long.MAX_VALUE).records();
    }

    /** The same, but it reads no more after 4 MiB. */
    Page page(Map<TopicPartition, Place> places, int limit) {
        return read(places, limit, PAGE_BYTES);
    }

    private Page read(Map<TopicPartition, Place> places, int limit, long maxBytes) {
        Map<TopicPartition, Place> unread = new HashMap<>(places);
        unread.values().removeIf(place -> place.waiting() == 0);
        if (unread.isEmpty()) {
            return new Page(List.of(), Map.of());
        }
        try (Consumer<byte[], byte[]> consumer = new KafkaConsumer<>(settings.consumer())) {
            consumer.assign(unread.keySet());
            unread.forEach((partition, place) -> consumer.seek(partition, place.start()));
            return read(consumer, unread, limit, maxBytes);
        }
    }

    private Page read(Consumer<byte[], byte[]> consumer, Map<TopicPartition, Place> unread, int limit, long maxBytes) {
        List<ConsumerRecord<byte[], byte[]>> found = List.of();
        // Offsets have gaps, so they do not tell how many records were read.
        Map<TopicPartition, Integer> counts = new HashMap<>();
        long start = time.nanoTime();
        long bytes = 0;
        while (!unread.isEmpty() && bytes < maxBytes) {
            if (time.since(start).compareTo(LIMIT) >= 0) {
                throw new TimeoutException("the records of " + unread.keySet() + " could not be read");
            }
            ConsumerRecords<byte[], byte[]> records = consumer.poll(LIMIT);
            List<ConsumerRecord<byte[], byte[]>> all = new ArrayList<>(found);
            for (TopicPartition partition : records.partitions()) {
                List<ConsumerRecord<byte[], byte[]>> next = records.records(partition);
                int count = Math.min(next.size(), limit - counts.getOrDefault(partition, 0));
                all.addAll(next.subList(0, count));
                bytes += next.stream().mapToLong(RecordFormat::size).sum();
                counts.merge(partition, count, Integer::sum);
            }
            found = all.stream()
                    .sorted(Comparator.comparingLong(ConsumerRecord::timestamp))
                    .limit(limit)
                    .toList();
            unread.entrySet()
                    .removeIf(entry -> counts.getOrDefault(entry.getKey(), 0) >= limit
                            || consumer.position(entry.getKey())
                                    >= entry.getValue().end());
            consumer.assign(unread.keySet());
        }
        unread.replaceAll((partition, place) -> new Place(consumer.position(partition), place.end()));
        return new Page(found, found.size() < limit ? unread : Map.of());
    }
}
