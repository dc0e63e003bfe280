package dev.inlay.internal.pubsub.sql;

import dev.inlay.codec.JsonCodec;
import dev.inlay.internal.concurrent.Batcher;
import dev.inlay.internal.concurrent.RolledBackException;
import dev.inlay.internal.deadletter.OwnDeadLetters;
import dev.inlay.internal.deadletter.Pages;
import dev.inlay.internal.delivery.Jitter;
import dev.inlay.internal.pubsub.BacklogSource;
import dev.inlay.internal.pubsub.Subscription;
import dev.inlay.internal.pubsub.sql.MessageStore.Waiting;
import dev.inlay.internal.sql.ExpiryCleanup;
import dev.inlay.internal.sql.SqlServer;
import dev.inlay.pubsub.BrokerMessage;
import dev.inlay.pubsub.MessageBroker;
import dev.inlay.pubsub.SubscribeRequest;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.util.retry.Retry;

/**
 * A broker whose messages are rows of a {@link MessageStore}. Members of a group take them with a lease. The store wakes the members; since
 * that can fail, members also look from time to time.
 */
public final class SqlBroker implements MessageBroker, OwnDeadLetters {

    private static final Logger LOG = LoggerFactory.getLogger(SqlBroker.class);

    /** The bytes that are written at a time. */
    private static final int MAX_BATCH = 4 << 20;

    private static final int MAX_RESERVED_TOPICS = 10_000;
    private static final long MAX_SETTLED_IDS = 500;

    private static final Duration FIRST_RECONNECT = Duration.ofMillis(200);
    private static final Duration MAX_RECONNECT = Duration.ofSeconds(1);
    private static final Duration CLOSE_LIMIT = Duration.ofSeconds(2);
    private static final Duration EXPIRY_INTERVAL = Duration.ofMinutes(1);

    private final SqlServer server;
    private final MessageStore store;
    private final JsonCodec json;
    private final BrokerSettings settings;
    private final Batcher<NewMessage> publications;
    private final Batcher<MessageOutcomes> settlements;

    private final Set<GroupReader> readers = ConcurrentHashMap.newKeySet();

    /** The topics that are known to keep their messages. */
    private final Set<String> reserved = ConcurrentHashMap.newKeySet();

    private final AtomicBoolean isInterrupted = new AtomicBoolean();
    private final Sinks.Empty<Void> closing = Sinks.empty();
    private final Disposable.Swap background = Disposables.swap();

    public SqlBroker(SqlServer server, MessageStore store, JsonCodec json, BrokerSettings settings) {
        this.server = server;
        this.store = store;
        this.json = json;
        this.settings = settings;
        this.publications = Batcher.<NewMessage>builder("the database", NewMessage::size, this::insert)
                .batchBytes(MAX_BATCH)
                .build();
        this.settlements = Batcher.<MessageOutcomes>builder(
                        "the database", settlement -> (settlement.done() + 1L) * Long.BYTES, this::settle)
                .batchBytes(MAX_SETTLED_IDS * Long.BYTES)
                .build();
    }

    @Override
    public String address() {
        return server.address();
    }

    @Override
    public boolean expiresMessages() {
        return true;
    }

    @Override
    public Mono<Void> init() {
        return store.migrate()
                .then(Mono.fromRunnable(() -> background.update(Disposables.composite(
                        store.watch(new LocalReaders(readers)),
                        every(settings.lease().dividedBy(3), Mono.fromRunnable(this::renewAndFetch), settings.time()),
                        ExpiryCleanup.repeat(EXPIRY_INTERVAL, store.expire(), settings.time())))));
    }

    private record LocalReaders(Set<GroupReader> all) implements MessageStore.Readers {

        @Override
        public Set<Integer> groups() {
            return all.stream().map(GroupReader::group).collect(Collectors.toSet());
        }

        @Override
        public void wake(IntPredicate groups) {
            for (GroupReader reader : all) {
                if (groups.test(reader.group())) {
                    reader.fetch();
                }
            }
        }
    }

    /**
     * Repeats work, also after a failure. With jitter: instances that poll in step would let the same one take a message that it has handed
     * back, again and again.
     */
    public static Disposable every(Duration interval, Mono<Void> work, TimeSource time) {
        return Mono.defer(() -> Mono.delay(Jitter.shorten(interval, 0.2), time.scheduler()))
                .then(work.onErrorComplete())
                .repeat()
                .subscribe();
    }

    private void renewAndFetch() {
        for (GroupReader reader : readers) {
            reader.renew();
            reader.fetch();
        }
    }

    private Mono<Void> insert(List<NewMessage> batch) {
        List<String> unknown = batch.stream()
                .map(NewMessage::topic)
                .filter(topic -> !reserved.contains(topic))
                .distinct()
                .toList();
        if (unknown.isEmpty()) {
            return store.insert(batch);
        } else if (reserved.size() > MAX_RESERVED_TOPICS) {
            reserved.clear();
        }
        return Flux.fromIterable(unknown)
                .concatMap(topic -> store.reserve(topic).doOnSuccess(_ -> reserved.add(topic)))
                // The name of one topic may be invalid.
                .onErrorMap(
                        Exception.class, error -> store.isUnavailable(error) ? error : new RolledBackException(error))
                .then(Mono.defer(() -> store.insert(batch)));
    }

    /** Tries again while the leases last, so that messages do not come twice because the connection was lost. */
    private Mono<Void> settle(List<MessageOutcomes> batch) {
        return store.settle(batch)
                .retryWhen(Retry.backoff(Long.MAX_VALUE, FIRST_RECONNECT)
                        .maxBackoff(Duration.ofSeconds(1))
                        .scheduler(settings.time().scheduler()))
                .timeout(settings.lease(), settings.time().scheduler());
    }

    @Override
    public Mono<Void> publish(BrokerMessage message) {
        return Mono.defer(() -> publications.add(NewMessage.of(message, json)));
    }

    @Override
    public Mono<Void> subscribe(SubscribeRequest request, MessageHandler handler) {
        String name = groupOrOwn(request.group());
        return store.group(request.topic(), name)
                .doOnNext(group -> isInterrupted.set(false))
                .flatMap(group -> Mono.using(
                        () -> {
                            GroupReader reader =
                                    new GroupReader(store, settlements, settings, group, name, request, handler);
                            readers.add(reader);
                            return reader;
                        },
                        reader -> reader.read(request.stop()),
                        readers::remove))
                .retryWhen(whileUnavailable(request))
                .takeUntilOther(closing.asMono());
    }

    /** The runtime would subscribe again, too, but after a failover its backoff has grown to many seconds. */
    private Retry whileUnavailable(SubscribeRequest request) {
        return Retry.from(signals -> signals.map(Retry.RetrySignal::failure).concatMap(failure -> {
            if (failure instanceof GroupChangedException) {
                LOG.warn("A subscription begins again, as after a restore: {}", failure.getMessage());
            } else if (!store.isUnavailable(failure)) {
                return Mono.error(failure);
            } else if (!isInterrupted.getAndSet(true)) {
                LOG.warn("Subscriptions are interrupted until the database is available: {}", failure.getMessage());
            }
            return Mono.delay(MAX_RECONNECT, settings.time().scheduler())
                    .takeUntilOther(request.stop())
                    .switchIfEmpty(Mono.error(failure));
        }));
    }

    @Override
    public Mono<Void> createGroup(String topic, String group) {
        return store.group(topic, groupOrOwn(group)).then();
    }

    @Override
    public Mono<Long> countWaiting(String topic, String group) {
        return store.count(topic, groupOrOwn(group));
    }

    @Override
    public Flux<BrokerMessage> peek(String topic, String group, int limit) {
        return Pages.read(
                        limit,
                        (@Nullable Waiting last) ->
                                store.page(topic, groupOrOwn(group), last == null ? 0 : last.id(), limit))
                .map(Waiting::message);
    }

    /** Appends the messages of another broker to one group, in one transaction. */
    public Mono<Void> addToGroup(String topic, String group, List<BacklogSource.Waiting> messages) {
        return store.group(topic, groupOrOwn(group))
                .flatMap(
                        id -> store.insert(id, messages.stream().map(this::copy).toList()));
    }

    private NewMessage copy(BacklogSource.Waiting waiting) {
        Instant expiry = waiting.expiry();
        return NewMessage.of(waiting.message(), json)
                .livingFor(
                        expiry == null ? null : Duration.between(settings.time().now(), expiry));
    }

    private String groupOrOwn(String group) {
        return group.isEmpty() ? settings.ownGroup() : group;
    }

    @Override
    public Place undeliverablePlace() {
        return Place.TOPIC;
    }

    @Override
    public Mono<Usage> deadLetterUsage(String topic) {
        return store.usage(topic, Subscription.DEAD_LETTER_GROUP);
    }

    @Override
    public Mono<Void> ping() {
        return server.ping();
    }

    @Override
    public Mono<Void> close() {
        return Mono.defer(() -> {
            background.dispose();
            // Cancels the subscriptions, which release their messages.
            closing.tryEmitEmpty();
            return settlements
                    .flush()
                    .timeout(CLOSE_LIMIT, Mono.empty(), settings.time().scheduler())
                    .then(server.close());
        });
    }
}
