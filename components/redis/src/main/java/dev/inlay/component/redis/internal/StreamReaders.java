package dev.inlay.component.redis.internal;

import dev.inlay.component.redis.internal.RedisConnectionSettings.Cluster;
import dev.inlay.internal.json.Unicode;
import dev.inlay.internal.message.RandomIds;
import dev.inlay.time.TimeSource;
import io.lettuce.core.Consumer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import reactor.core.publisher.Mono;

/**
 * Decides on which connection each subscription of a broker reads. The first ones get a connection of their own, which needs the
 * fewest commands for an event. Further ones share connections, except in a cluster, where a command cannot read keys of different
 * slots. Thread-safe.
 */
final class StreamReaders {

    static final int MAX_EXCLUSIVE = 8;

    /** Each event that ends a wait costs the server time for all topics of its connection. */
    static final int TOPICS_PER_CONNECTION = 64;

    /** Dapr's longest blocking read. */
    private static final Duration MAX_BLOCK = Duration.ofSeconds(3);

    private final RedisConnectionSettings settings;
    private final Duration block;
    private final TimeSource time;

    private final List<SharedConnection> shared = new ArrayList<>();
    private int exclusive;

    StreamReaders(RedisConnectionSettings settings, TimeSource time) {
        this.settings = settings;
        this.block = blockingTime(settings.timing().command());
        this.time = time.uncontrolled();
    }

    /** A read must end well before the connection counts as broken. */
    private static Duration blockingTime(Duration replyLimit) {
        Duration half = replyLimit.dividedBy(2);
        return half.toMillis() > 0 && half.compareTo(MAX_BLOCK) < 0 ? half : MAX_BLOCK;
    }

    /** Opens a reader for a new consumer of the group. */
    Mono<StreamReader> open(ConsumerGroup group) {
        return Mono.defer(() -> choose(group));
    }

    private synchronized Mono<StreamReader> choose(ConsumerGroup group) {
        // A reply would name a topic with an unpaired surrogate differently.
        boolean canShare = !(settings.topology() instanceof Cluster) && Unicode.isValid(group.topic());
        if (exclusive < MAX_EXCLUSIVE || !canShare) {
            exclusive++;
            return withRelease(
                    Mono.fromRunnable(this::releaseExclusive),
                    release -> openExclusive(group, newConsumer(group), release));
        }
        for (SharedConnection connection : shared) {
            if (connection.accepts(group)) {
                return connection.join(group);
            }
        }
        SharedConnection added = new SharedConnection(group);
        shared.add(added);
        return added.join(group);
    }

    private synchronized void releaseExclusive() {
        exclusive--;
    }

    private Mono<StreamReader> openExclusive(ConsumerGroup group, String consumer, Mono<Void> release) {
        return group.link()
                .openAnother(settings)
                .map(connection -> new ExclusiveReader(group, consumer, connection, block, release));
    }

    /** Releases once: when the reader is closed, or when nobody gets it. */
    private static Mono<StreamReader> withRelease(Mono<Void> release, Function<Mono<Void>, Mono<StreamReader>> open) {
        Mono<Void> once = release.cache();
        AtomicBoolean isOpen = new AtomicBoolean();
        return open.apply(once).doOnNext(reader -> isOpen.set(true)).doFinally(signal -> {
            if (!isOpen.get()) {
                once.subscribe();
            }
        });
    }

    private static String newConsumer(ConsumerGroup group) {
        return group.name() + "-" + RandomIds.uuid();
    }

    /** A command names one group and one consumer, so the topics of a connection have these in common. */
    private final class SharedConnection {

        private final RedisConnection link;
        private final Consumer<String> consumer;
        private final Mono<RedisConnection> connection;
        private final Mono<JointRead> joint;

        /** Also those that have left: a later subscription to the topic must not have the name and the messages of an earlier one. */
        private final Set<String> topics = new HashSet<>();

        private int readers;

        SharedConnection(ConsumerGroup first) {
            this.link = first.link();
            this.consumer = Consumer.from(first.name(), newConsumer(first));
            this.connection = link.openAnother(settings).cache();
            this.joint = connection
                    .map(opened -> new JointRead(opened, link, consumer, block, time))
                    .delayUntil(JointRead::probe)
                    .cache();
        }

        boolean accepts(ConsumerGroup group) {
            return topics.size() < TOPICS_PER_CONNECTION
                    && group.link().equals(link)
                    && group.name().equals(consumer.getGroup())
                    && !topics.contains(group.topic());
        }

        Mono<StreamReader> join(ConsumerGroup group) {
            topics.add(group.topic());
            readers++;
            String name = consumer.getName();
            return withRelease(
                    Mono.defer(this::leave),
                    release -> joint.map(opened -> new SharedReader(
                            opened, group.topic(), name, openExclusive(group, name, Mono.empty()), release)));
        }

        private Mono<Void> leave() {
            synchronized (StreamReaders.this) {
                if (--readers > 0) {
                    return Mono.empty();
                }
                shared.remove(this);
            }
            return connection.flatMap(RedisConnection::close).onErrorComplete();
        }
    }
}
