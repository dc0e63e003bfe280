package dev.inlay.component.kafka.internal;

import dev.inlay.component.kafka.internal.GroupOffsets.Starts;
import dev.inlay.internal.support.ErrorMessages;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.LongFunction;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.errors.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A member of a consumer group. Its thread fetches messages and commits what is done; the handler works elsewhere, so a slow one
 * does not cost the membership.
 *
 * <p>To be used on one thread, except for {@link Ending}.
 */
final class KafkaSubscription implements ConsumerRebalanceListener {

    private static final Logger LOG = LoggerFactory.getLogger(KafkaSubscription.class);

    private static final Duration POLL = Duration.ofMillis(100);

    /** While a partition is paused: its handler may soon be ready for more. */
    private static final Duration SHORT_POLL = Duration.ofMillis(10);

    /** After a crash, what was done in this time is delivered again. */
    private static final Duration COMMIT_INTERVAL = Duration.ofMillis(200);

    private static final Duration COMMIT_LIMIT = Duration.ofSeconds(5);

    /** How long partitions that are taken away wait for their handlers. The whole group waits, too. */
    private static final Duration HANDOVER_LIMIT = Duration.ofSeconds(5);

    private final Topic topic;
    private final Consumer<byte[], byte[]> consumer;
    private final GroupOffsets offsets;
    private final LongFunction<PartitionWork> newWork;
    private final TimeSource time;

    private final Map<TopicPartition, PartitionWork> assigned = new HashMap<>();

    /** Taken away until partitions are assigned again. Most come back then. */
    private final Map<TopicPartition, PartitionWork> released = new HashMap<>();

    private final Map<TopicPartition, Long> committed = new HashMap<>();
    private final Set<TopicPartition> paused = new HashSet<>();

    /** Known once partitions are assigned. */
    private Beginning beginning = new Beginning(0, 0);

    private boolean isCommitting;
    private long lastCommit;

    /**
     * What the subscription is for.
     *
     * @param since a new group gets the messages that were published from then on
     */
    record Topic(String name, String group, Instant since) {}

    /** Tells a subscription to end. Thread-safe. */
    static final class Ending {

        private volatile boolean isStopped;
        private volatile boolean isCancelled;

        /** Fetches no more messages, and waits for the handler. */
        void stop() {
            isStopped = true;
        }

        /** Does not wait for the handler. */
        void cancel() {
            isCancelled = true;
        }
    }

    /** @param newWork makes the work of a partition that starts at this offset */
    KafkaSubscription(
            Topic topic,
            Consumer<byte[], byte[]> consumer,
            GroupOffsets offsets,
            LongFunction<PartitionWork> newWork,
            TimeSource time) {
        this.topic = topic;
        this.consumer = consumer;
        this.offsets = offsets;
        this.newWork = newWork;
        this.time = time;
    }

    /** Works until the ending. Throws what the client cannot repair by itself. */
    void run(Ending ending) {
        try {
            consumer.subscribe(List.of(topic.name()), this);
            while (!ending.isCancelled && !(ending.isStopped && isAtRest())) {
                ConsumerRecords<byte[], byte[]> records = consumer.poll(paused.isEmpty() ? POLL : SHORT_POLL);
                assigned.forEach((partition, work) -> {
                    work.add(records.records(partition));
                    steer(partition, work, ending.isStopped);
                });
                commitSometimes();
            }
        } finally {
            assigned.values().forEach(PartitionWork::cancel);
            released.values().forEach(PartitionWork::cancel);
            commitNow(assigned);
            assigned.clear();
        }
    }

    /** Begins no more messages. Says whether the handler has finished the others. */
    private boolean isAtRest() {
        assigned.values().forEach(PartitionWork::pause);
        return assigned.values().stream().noneMatch(PartitionWork::isRunning);
    }

    /** Pauses and resumes the fetching. */
    private void steer(TopicPartition partition, PartitionWork work, boolean isStopped) {
        if (isStopped || work.isFull()) {
            if (paused.add(partition)) {
                consumer.pause(Set.of(partition));
            }
        } else if (paused.contains(partition) && work.isLow()) {
            paused.remove(partition);
            consumer.resume(Set.of(partition));
        }
    }

    private void commitSometimes() {
        if (isCommitting || time.since(lastCommit).compareTo(COMMIT_INTERVAL) < 0) {
            return;
        }
        lastCommit = time.nanoTime();
        assigned.forEach(this::skipGap);
        Map<TopicPartition, OffsetAndMetadata> done = uncommitted(assigned);
        if (!done.isEmpty()) {
            isCommitting = true;
            consumer.commitAsync(done, (sent, error) -> {
                isCommitting = false;
                if (error == null) {
                    remember(sent);
                } else {
                    // The next commit contains the same and more.
                    LOG.debug("Offsets of {} are not committed: {}", topic, ErrorMessages.of(error));
                }
            });
        }
    }

    /** Transaction markers and aborted records have offsets, which would stay as the group's lag. */
    private void skipGap(TopicPartition partition, PartitionWork work) {
        try {
            work.skipTo(consumer.position(partition, Duration.ZERO));
        } catch (TimeoutException hasNewLeader) {
            // The client checks its position first. A later commit includes the gap.
        }
    }

    private void commitNow(Map<TopicPartition, PartitionWork> works) {
        Map<TopicPartition, OffsetAndMetadata> done = uncommitted(works);
        if (done.isEmpty()) {
            return;
        }
        try {
            consumer.commitSync(done, COMMIT_LIMIT);
            remember(done);
        } catch (KafkaException e) {
            LOG.warn(
                    "Some messages of topic {} will be delivered to group {} again, because their offsets are not committed: {}",
                    topic.name(),
                    topic.group(),
                    ErrorMessages.of(e));
        }
    }

    private Map<TopicPartition, OffsetAndMetadata> uncommitted(Map<TopicPartition, PartitionWork> works) {
        Map<TopicPartition, OffsetAndMetadata> done = new HashMap<>();
        works.forEach((partition, work) -> {
            Long position = work.position();
            if (!position.equals(committed.get(partition))) {
                done.put(partition, beginning.commit(position));
            }
        });
        return done;
    }

    private void remember(Map<TopicPartition, OffsetAndMetadata> sent) {
        sent.forEach((partition, offset) -> committed.put(partition, offset.offset()));
    }

    @Override
    public void onPartitionsRevoked(Collection<TopicPartition> partitions) {
        Map<TopicPartition, PartitionWork> revoked = release(partitions);
        CountDownLatch idle = new CountDownLatch(revoked.size());
        revoked.values().forEach(work -> work.whenIdle(idle::countDown));
        try {
            // The client hands the partitions over when this method returns.
            if (!idle.await(HANDOVER_LIMIT.toMillis(), TimeUnit.MILLISECONDS)) {
                LOG.debug("Partitions of {} are released while their handlers are at work", topic);
            }
        } catch (InterruptedException e) {
            throw new InterruptException(e);
        }
        commitNow(revoked);
    }

    /** The group did without this member for a while, so others may have these partitions already. */
    @Override
    public void onPartitionsLost(Collection<TopicPartition> partitions) {
        release(partitions);
    }

    private Map<TopicPartition, PartitionWork> release(Collection<TopicPartition> partitions) {
        Map<TopicPartition, PartitionWork> works = new HashMap<>();
        for (TopicPartition partition : partitions) {
            PartitionWork work = assigned.remove(partition);
            if (work != null) {
                work.pause();
                works.put(partition, work);
            }
            paused.remove(partition);
        }
        released.putAll(works);
        return works;
    }

    @Override
    public void onPartitionsAssigned(Collection<TopicPartition> partitions) {
        Starts starts = partitions.isEmpty()
                ? new Starts(beginning, Map.of(), false)
                : offsets.starts(topic.name(), topic.group(), topic.since());
        beginning = starts.beginning();
        for (TopicPartition partition : partitions) {
            long start = Objects.requireNonNull(starts.offsets().get(partition), "an assigned partition exists");
            PartitionWork former = released.get(partition);
            if (former != null && Long.valueOf(start).equals(committed.get(partition))) {
                // Nobody else has worked on it. Its handler may still be busy with a message.
                released.remove(partition);
                consumer.seek(partition, former.end());
                assigned.put(partition, former);
                former.resume();
            } else {
                committed.remove(partition);
                consumer.seek(partition, start);
                assigned.put(partition, newWork.apply(start));
            }
        }
        released.values().forEach(PartitionWork::cancel);
        released.clear();
        if (starts.isNew()) {
            commitBeginning(starts);
        }
    }

    /** Commits where a new group starts, also in the partitions of other members: those that run Dapr commit nothing yet. */
    private void commitBeginning(Starts starts) {
        consumer.commitAsync(
                starts.commits(),
                (sent, error) ->
                        LOG.debug("Group {} begins with topic {} at {}", topic.group(), topic.name(), sent, error));
    }
}
