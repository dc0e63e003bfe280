package dev.inlay.component.rabbitmq.internal;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.ShutdownSignalException;
import dev.inlay.pubsub.BrokerMessage;
import dev.inlay.time.TimeSource;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The messages that a channel has received and not settled. Its methods are for tasks of the connection.
 *
 * <p>The server closes a channel that holds a message for longer than its {@code consumer_timeout}, and an auto-delete queue
 * goes with its consumer. AMQP cannot extend that time, so a message is <em>renewed</em>: it is requeued, and when it comes back,
 * its new delivery takes the place of the old one. The handler does not notice. If another instance gets it, both handle it.
 */
final class Unsettled {

    private static final Logger LOG = LoggerFactory.getLogger(Unsettled.class);

    /** A message with its current delivery. */
    static final class Entry {

        private final BrokerMessage message;
        private final boolean isRedelivered;
        private final long firstReceivedAt;
        private String consumer = "";
        private long tag;
        private long receivedAt;
        private volatile boolean hasFailed;
        private volatile boolean isHandedBack;
        private volatile boolean isPinned;

        private Entry(BrokerMessage message, boolean isRedelivered, long now) {
            this.message = message;
            this.isRedelivered = isRedelivered;
            this.firstReceivedAt = now;
        }

        boolean isRedelivered() {
            return isRedelivered;
        }

        /** Keeps it from being requeued, because its quorum queue would soon drop it. */
        void pin() {
            isPinned = true;
        }

        boolean isPinned() {
            return isPinned;
        }

        void failed() {
            hasFailed = true;
        }

        void handedBack() {
            isHandedBack = true;
        }

        boolean isHandedBack() {
            return isHandedBack;
        }

        /** Whether it has failed here, and was received at least this long ago. */
        boolean isFailingFor(Duration duration, TimeSource time) {
            return hasFailed && time.since(firstReceivedAt).compareTo(duration) >= 0;
        }

        BrokerMessage message() {
            return message;
        }
    }

    /** Messages have no identity in AMQP. Those with the same content can stand for each other. */
    private record Content(ByteBuffer body, Map<String, String> metadata) {
        Content(BrokerMessage message) {
            this(ByteBuffer.wrap(message.data()), message.metadata());
        }
    }

    private final Channel channel;
    private final TimeSource time;

    /** The oldest delivery first. */
    private final Set<Entry> held = new LinkedHashSet<>();

    private final Map<Content, Queue<Entry>> requeued = new HashMap<>();

    /** How many deliveries each consumer holds. */
    private final Map<String, Integer> counts = new HashMap<>();

    Unsettled(Channel channel, TimeSource time) {
        this.channel = channel;
        this.time = time;
    }

    /** Null for a message that has been renewed, and so is being handled already. */
    @Nullable Entry add(String consumer, long tag, boolean isRedelivered, BrokerMessage message) {
        Entry renewed = isRedelivered && !requeued.isEmpty() ? takeRequeued(message) : null;
        Entry entry = renewed == null ? new Entry(message, isRedelivered, time.nanoTime()) : renewed;
        entry.consumer = consumer;
        entry.tag = tag;
        entry.receivedAt = time.nanoTime();
        held.add(entry);
        counts.merge(consumer, 1, Integer::sum);
        return renewed == null ? entry : null;
    }

    private @Nullable Entry takeRequeued(BrokerMessage message) {
        Queue<Entry> same = requeued.get(new Content(message));
        Entry first = same == null ? null : same.peek();
        if (first != null) {
            forgetRequeued(first);
        }
        return first;
    }

    private void forgetRequeued(Entry entry) {
        requeued.computeIfPresent(new Content(entry.message), (content, same) -> {
            same.remove(entry);
            return same.isEmpty() ? null : same;
        });
    }

    /** How much of its prefetch a consumer has used. */
    int count(String consumer) {
        return counts.getOrDefault(consumer, 0);
    }

    /** Has no effect on a message that is settled already. */
    void settle(Entry entry, Settlement settlement) {
        if (held.remove(entry)) {
            tell(entry, settlement);
        } else {
            forgetRequeued(entry);
        }
    }

    /** Renews the messages that have been held for this time. */
    void renew(Duration age) {
        List<Entry> old = held.stream()
                .takeWhile(entry -> time.since(entry.receivedAt).compareTo(age) >= 0)
                .toList();
        for (Entry entry : old) {
            held.remove(entry);
            requeued.computeIfAbsent(new Content(entry.message), content -> new ArrayDeque<>())
                    .add(entry);
            tell(entry, Settlement.REQUEUE);
        }
    }

    private void tell(Entry entry, Settlement settlement) {
        counts.computeIfPresent(entry.consumer, (consumer, count) -> count == 1 ? null : count - 1);
        try {
            settlement.tell(channel, entry.tag);
        } catch (IOException | ShutdownSignalException e) {
            LOG.debug("The message will be delivered again", e);
        }
    }
}
