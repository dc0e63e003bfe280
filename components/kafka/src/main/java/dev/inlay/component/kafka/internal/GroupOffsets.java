package dev.inlay.component.kafka.internal;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsResult;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsSpec;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.GroupIdNotFoundException;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.errors.UnknownMemberIdException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;

/** Reads and writes the offsets of consumer groups. Methods block. Thread-safe. */
final class GroupOffsets {

    /** From the refresh of a member's metadata until the group has an offset in an added partition. */
    private static final Duration REBALANCE_TIME = Duration.ofMinutes(1);

    private final Admin admin;
    private final KafkaSettings settings;
    private final WaitingMessages records;

    GroupOffsets(Admin admin, KafkaSettings settings, WaitingMessages records) {
        this.admin = admin;
        this.settings = settings;
        this.records = records;
    }

    /**
     * A consumer group in one partition.
     *
     * @param start the offset of the first message that it has to handle
     * @param end the offset of the next message that will be published
     */
    record Place(long start, long end) {

        /** @param first the offset of the first message that is still there */
        static Place of(long start, long first, long end) {
            return new Place(Math.max(first, start), end);
        }

        /** An upper bound: transaction markers, aborted records and compacted ones have offsets, too. */
        long waiting() {
            return Math.max(0, end - start);
        }
    }

    /**
     * A consumer group in a topic.
     *
     * @param offsets of the first message that it has to handle, for each partition
     * @param isNew whether the group has committed nothing yet, in no partition
     */
    record Starts(Beginning beginning, Map<TopicPartition, Long> offsets, boolean isNew) {

        Map<TopicPartition, OffsetAndMetadata> commits() {
            Map<TopicPartition, OffsetAndMetadata> commits = new HashMap<>();
            offsets.forEach((partition, offset) -> commits.put(partition, beginning.commit(offset)));
            return commits;
        }
    }

    /**
     * Where a group continues. Asks only the leaders of partitions without an offset, so one that is offline stops no others.
     *
     * @param since a new group gets the messages that were published from then on
     */
    Starts starts(String topic, String group, Instant since) {
        Set<TopicPartition> partitions = partitions(topic);
        return starts(group, partitions, committed(group, partitions), since);
    }

    private Starts starts(
            String group,
            Set<TopicPartition> partitions,
            Map<TopicPartition, OffsetAndMetadata> committed,
            Instant since) {
        Map<TopicPartition, Long> starts = new HashMap<>();
        committed.forEach((partition, offset) -> starts.put(partition, offset.offset()));
        Set<TopicPartition> others = new HashSet<>(partitions);
        others.removeAll(committed.keySet());
        Beginning beginning = committed.values().stream()
                .flatMap(offset -> Beginning.of(offset).stream())
                .reduce(Beginning::earliest)
                .orElseGet(() -> settings.startsWithOldest() || others.isEmpty()
                        ? new Beginning(partitions.size(), 0)
                        : committed.isEmpty()
                                ? new Beginning(
                                        partitions.size(), isFirstGroup(group, partitions) ? 0 : since.toEpochMilli())
                                : takenOver(partitions, starts));
        // The ends first: a message that is published between these calls must not be left out.
        Map<TopicPartition, Long> ends = offsets(others, OffsetSpec.latest());
        Map<TopicPartition, Long> firsts = offsets(others, OffsetSpec.earliest());
        Map<TopicPartition, Long> newest =
                settings.startsWithOldest() ? firsts : offsets(others, OffsetSpec.forTimestamp(beginning.millis()));
        ends.forEach((partition, end) -> starts.put(
                partition,
                beginning.start(
                        partition.partition(), firsts.getOrDefault(partition, 0L), end, newest.get(partition))));
        return new Starts(beginning, starts, committed.isEmpty());
    }

    /** A group that this user may not describe is not seen, so the new group gets too much rather than too little. */
    private boolean isFirstGroup(String own, Set<TopicPartition> partitions) {
        if (!settings.firstGroupStartsWithOldest()) {
            return false;
        }
        ListConsumerGroupOffsetsSpec ofTopic = new ListConsumerGroupOffsetsSpec().topicPartitions(partitions);
        Map<String, ListConsumerGroupOffsetsSpec> groups = new HashMap<>();
        // The client that Spring Boot 3.5 manages has no listGroups.
        get(admin.listConsumerGroups().valid()).forEach(group -> groups.put(group.groupId(), ofTopic));
        // Another member may just have committed the beginning.
        groups.remove(own);
        if (groups.isEmpty()) {
            return true;
        }
        ListConsumerGroupOffsetsResult offsets = admin.listConsumerGroupOffsets(groups);
        return groups.keySet().stream().noneMatch(group -> hasOffsets(offsets, group));
    }

    private static boolean hasOffsets(ListConsumerGroupOffsetsResult offsets, String group) {
        try {
            return get(offsets.partitionsToOffsetAndMetadata(group)).values().stream()
                    .anyMatch(Objects::nonNull);
        } catch (AuthorizationException | GroupIdNotFoundException notSeen) {
            return false;
        }
    }

    /**
     * The beginning of a group whose offsets do not state it, and are missing in some partitions. Those may have been added just
     * now: members notice that only when they refresh their metadata, and go on in the others meanwhile.
     */
    private Beginning takenOver(Set<TopicPartition> partitions, Map<TopicPartition, Long> committed) {
        long handled = oldestHandled(committed);
        long unnoticed =
                handled - settings.metadataMaxAge().plus(REBALANCE_TIME).toMillis();
        boolean wereAdded = unnoticed > 0
                && committed.keySet().stream().allMatch(partition -> partition.partition() < committed.size())
                && onlySomeAreOlder(partitions, committed.keySet(), unnoticed);
        return new Beginning(wereAdded ? committed.size() : partitions.size(), handled);
    }

    /** Whether the topic had records before this time, and in no other partitions than {@code some}. */
    private boolean onlySomeAreOlder(Set<TopicPartition> partitions, Set<TopicPartition> some, long millis) {
        Map<TopicPartition, Long> before = offsets(partitions, OffsetSpec.latest());
        before.putAll(offsets(partitions, OffsetSpec.forTimestamp(millis)));
        before.values().removeIf(count -> count == 0);
        return !before.isEmpty() && some.containsAll(before.keySet());
    }

    /**
     * The earliest time at which the group of another client is known to have existed: that of the records before its offsets.
     * Dapr commits only in partitions where it has handled a record. In the others, later records are still owed to the group, as
     * those that were published while it was being taken over.
     *
     * @return 0 if those records have expired: what is left is newer
     */
    private long oldestHandled(Map<TopicPartition, Long> committed) {
        Map<TopicPartition, Long> firsts = offsets(committed.keySet(), OffsetSpec.earliest());
        Map<TopicPartition, Place> handled = new HashMap<>();
        offsets(committed.keySet(), OffsetSpec.latest()).forEach((partition, end) -> {
            long last = committed.getOrDefault(partition, 0L) - 1;
            if (last >= firsts.getOrDefault(partition, 0L)) {
                handled.put(partition, new Place(last, end));
            }
        });
        return records.read(handled, 1).stream()
                .mapToLong(record -> Math.max(0, record.timestamp()))
                .min()
                .orElse(0);
    }

    /** The group's places in a topic. A topic that does not exist, or that Kafka is still creating, has none. */
    Map<TopicPartition, Place> places(String topic, String group, Instant now) {
        try {
            return placesInExistingTopic(topic, group, now);
        } catch (UnknownTopicOrPartitionException absent) {
            return Map.of();
        }
    }

    private Map<TopicPartition, Place> placesInExistingTopic(String topic, String group, Instant now) {
        Map<TopicPartition, Long> starts = starts(topic, group, now).offsets();
        Map<TopicPartition, Long> firsts = offsets(starts.keySet(), OffsetSpec.earliest());
        Map<TopicPartition, Place> places = new HashMap<>();
        offsets(starts.keySet(), OffsetSpec.latest())
                .forEach((partition, end) -> places.put(
                        partition,
                        Place.of(starts.getOrDefault(partition, end), firsts.getOrDefault(partition, 0L), end)));
        return places;
    }

    /**
     * Lets a group that has no offsets start with the messages that are published from now on. Commits those of another one again,
     * because Kafka deletes them after a while.
     */
    void keep(String topic, String group, Instant now) {
        Set<TopicPartition> partitions = partitions(topic);
        Map<TopicPartition, OffsetAndMetadata> committed = committed(group, partitions);
        Starts starts = committed.isEmpty()
                ? new Starts(
                        new Beginning(partitions.size(), now.toEpochMilli()),
                        offsets(partitions, OffsetSpec.latest()),
                        true)
                : starts(group, partitions, committed, now);
        try {
            get(admin.alterConsumerGroupOffsets(group, starts.commits()).all());
        } catch (UnknownMemberIdException hasSubscribers) {
            // They commit its offsets themselves.
        }
    }

    private Set<TopicPartition> partitions(String topic) {
        return get(admin.describeTopics(List.of(topic)).allTopicNames()).values().stream()
                .flatMap(found -> found.partitions().stream())
                .map(partition -> new TopicPartition(topic, partition.partition()))
                .collect(Collectors.toSet());
    }

    private Map<TopicPartition, OffsetAndMetadata> committed(String group, Set<TopicPartition> partitions) {
        Map<TopicPartition, OffsetAndMetadata> committed = new HashMap<>();
        get(admin.listConsumerGroupOffsets(group).partitionsToOffsetAndMetadata())
                .forEach((partition, offset) -> {
                    if (offset != null && partitions.contains(partition)) {
                        committed.put(partition, offset);
                    }
                });
        return committed;
    }

    /** Without the partitions that have no such message. */
    private Map<TopicPartition, Long> offsets(Set<TopicPartition> partitions, OffsetSpec which) {
        Map<TopicPartition, Long> offsets = new HashMap<>();
        if (partitions.isEmpty()) {
            return offsets;
        }
        get(admin.listOffsets(
                                partitions.stream().collect(Collectors.toMap(Function.identity(), partition -> which)),
                                new ListOffsetsOptions(settings.isolation()))
                        .all())
                .forEach((partition, found) -> {
                    if (found.offset() >= 0) {
                        offsets.put(partition, found.offset());
                    }
                });
        return offsets;
    }

    /** The result, or the exception of the client itself. */
    static <T> T get(KafkaFuture<T> future) {
        try {
            return future.get();
        } catch (ExecutionException e) {
            throw e.getCause() instanceof KafkaException cause ? cause : new KafkaException(e.getCause());
        } catch (InterruptedException e) {
            throw new InterruptException(e);
        }
    }
}
