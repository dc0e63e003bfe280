package dev.inlay.component.postgres;

import dev.inlay.codec.JsonCodec;
import dev.inlay.internal.concurrent.Batcher;
import dev.inlay.internal.deadletter.OwnDeadLetters;
import dev.inlay.internal.delivery.Jitter;
import dev.inlay.internal.sql.Database;
import dev.inlay.internal.sql.ExpiryCleanup;
import dev.inlay.internal.sql.VacuumSettings;
import dev.inlay.internal.sql.VacuumWatch;
import dev.inlay.pubsub.BrokerMessage;
import dev.inlay.pubsub.MessageBroker;
import dev.inlay.pubsub.SubscribeRequest;
import dev.inlay.pubsub.Subscription;
import dev.inlay.time.Sessions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.util.retry.Retry;

/**
 * A broker whose messages are rows in PostgreSQL. Members of a group take them with a lease. Publishers wake the members by
 * notifications, which all subscriptions get on one connection; as a notification can be lost with its connection, members also look
 * from time to time.
 */
final class PostgresBroker implements MessageBroker, OwnDeadLetters {

    private static final Logger LOG = LoggerFactory.getLogger(PostgresBroker.class);

    /** The bytes that are written at a time. */
    private static final int MAX_BATCH = 4 << 20;

    private static final long MAX_SETTLED_IDS = 500;

    private static final Duration FIRST_RECONNECT = Duration.ofMillis(200);
    private static final Duration MAX_RECONNECT = Duration.ofSeconds(1);
    private static final Duration CLOSE_LIMIT = Duration.ofSeconds(2);
    private static final Duration EXPIRY_INTERVAL = Duration.ofMinutes(1);

    /**
     * The tables are empty most of the time, and then full: statistics say nothing about them, and the right plan always uses the
     * indexes.
     */
    private static final Map<String, String> PLANS = Map.of(
            "enable_seqscan", "off",
            "enable_bitmapscan", "off",
            "enable_hashjoin", "off",
            "enable_mergejoin", "off",
            "enable_sort", "off",
            "jit", "off");

    private final Server server;
    private final Schema schema;
    private final MessageTable table;
    private final MessageFloors floors;
    private final JsonCodec json;
    private final String ownGroup;
    private final GroupReader.Timing timing;
    private final Batcher<NewMessage> publications;
    private final Batcher<Settlement> settlements;

    private final Set<GroupReader> readers = ConcurrentHashMap.newKeySet();
    private final AtomicBoolean isInterrupted = new AtomicBoolean();
    private final Sinks.Empty<Void> closing = Sinks.empty();
    private final Disposable.Swap background = Disposables.swap();

    /** @param ownGroup the group of subscriptions that name none */
    PostgresBroker(Server server, Schema schema, JsonCodec json, String ownGroup, GroupReader.Timing timing) {
        this.server = server;
        this.schema = schema;
        Database database = server.database(PLANS);
        this.floors = new MessageFloors(database, schema.messages());
        this.table = new MessageTable(database, MessageStatements.of(schema), floors, json, timing.lease());
        this.json = json;
        this.ownGroup = ownGroup;
        this.timing = timing;
        this.publications = Batcher.<NewMessage>builder("the database", NewMessage::size, table::insert)
                .batchBytes(MAX_BATCH)
                .build();
        this.settlements = Batcher.<Settlement>builder(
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
        return server.migrate(schema.format(), List.of(), schema.tables())
                .then(VacuumSettings.apply(server.database(Map.of())::update, schema.messages()))
                .then(Mono.fromRunnable(() -> background.update(Disposables.composite(
                        Sessions.keepOpen(listen(), FIRST_RECONNECT, MAX_RECONNECT, timing.time())
                                .subscribe(),
                        every(timing.lease().dividedBy(3), Mono.fromRunnable(this::renewAndFetch)),
                        every(VacuumWatch.INTERVAL, Mono.defer(this::survey)),
                        ExpiryCleanup.repeat(EXPIRY_INTERVAL, table.expire(), timing.time())))));
    }

    private Mono<Void> survey() {
        return floors.survey(readers.stream().map(GroupReader::group).collect(Collectors.toSet()));
    }

    /** With jitter: instances that poll in step would let the same one take a message that it has handed back, again and again. */
    private Disposable every(Duration interval, Mono<Void> work) {
        return Mono.defer(() ->
                        Mono.delay(Jitter.shorten(interval, 0.2), timing.time().scheduler()))
                .then(work.onErrorComplete())
                .repeat()
                .subscribe();
    }

    /** Wakes the readers of the groups in each notification; all of them when one can have been lost. */
    private Mono<Void> listen() {
        return server.listen(schema.channel(), () -> readers.forEach(GroupReader::fetch))
                .doOnNext(this::notified)
                .then()
                .doOnTerminate(() -> readers.forEach(GroupReader::fetch));
    }

    private void notified(String groups) {
        List<String> numbers = List.of(groups.split(","));
        for (GroupReader reader : readers) {
            if (groups.isEmpty() || numbers.contains(Integer.toString(reader.group()))) {
                reader.fetch();
            }
        }
    }

    private void renewAndFetch() {
        for (GroupReader reader : readers) {
            reader.renew();
            reader.fetch();
        }
    }

    /** Tries again while the leases last, so that messages do not come twice because the connection was lost. */
    private Mono<Void> settle(List<Settlement> batch) {
        return table.settle(batch)
                .retryWhen(Retry.backoff(Long.MAX_VALUE, FIRST_RECONNECT)
                        .maxBackoff(Duration.ofSeconds(1))
                        .scheduler(timing.time().scheduler()))
                .timeout(timing.lease(), timing.time().scheduler());
    }

    @Override
    public Mono<Void> publish(BrokerMessage message) {
        return Mono.defer(() -> publications.add(NewMessage.of(message, json)));
    }

    @Override
    public Mono<Void> subscribe(SubscribeRequest request, MessageHandler handler) {
        return table.group(request.topic(), groupOrOwn(request.group()))
                .doOnNext(group -> isInterrupted.set(false))
                .flatMap(group -> Mono.using(
                        () -> {
                            GroupReader reader = new GroupReader(table, settlements, timing, group, request, handler);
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
            if (!(failure instanceof DatabaseException known && known.isUnavailable())) {
                return Mono.error(failure);
            }
            if (!isInterrupted.getAndSet(true)) {
                LOG.warn("Subscriptions are interrupted until the database is available: {}", failure.getMessage());
            }
            return Mono.delay(MAX_RECONNECT, timing.time().scheduler())
                    .takeUntilOther(request.stop())
                    .switchIfEmpty(Mono.error(failure));
        }));
    }

    @Override
    public Mono<Void> createGroup(String topic, String group) {
        return table.group(topic, groupOrOwn(group)).then();
    }

    @Override
    public Mono<Long> countWaiting(String topic, String group) {
        return table.count(topic, groupOrOwn(group));
    }

    @Override
    public Flux<BrokerMessage> peek(String topic, String group, int limit) {
        return table.peek(topic, groupOrOwn(group), limit);
    }

    private String groupOrOwn(String group) {
        return group.isEmpty() ? ownGroup : group;
    }

    @Override
    public Place undeliverablePlace() {
        return Place.TOPIC;
    }

    @Override
    public Mono<Usage> deadLetterUsage(String topic) {
        return table.usage(topic, Subscription.DEAD_LETTER_GROUP);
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
                    .timeout(CLOSE_LIMIT, Mono.empty(), timing.time().scheduler())
                    .then(server.close());
        });
    }
}
