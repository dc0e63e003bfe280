package dev.inlay.component.sqlite.internal.pubsub;

import dev.inlay.codec.JsonCodec;
import dev.inlay.codec.TypeRef;
import dev.inlay.component.sqlite.internal.BatchedDatabase;
import dev.inlay.component.sqlite.internal.SqliteDatabase;
import dev.inlay.component.sqlite.internal.pubsub.MessageTables.Group;
import dev.inlay.component.sqlite.internal.pubsub.MessageTables.StoredMessage;
import dev.inlay.internal.deadletter.OwnDeadLetters;
import dev.inlay.internal.deadletter.Pages;
import dev.inlay.internal.pubsub.BacklogSource;
import dev.inlay.internal.pubsub.Subscription;
import dev.inlay.internal.support.Durations;
import dev.inlay.internal.support.ErrorMessages;
import dev.inlay.pubsub.BrokerMessage;
import dev.inlay.pubsub.MessageBroker;
import dev.inlay.pubsub.SubscribeRequest;
import dev.inlay.time.TimeSource;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

/**
 * A broker in a SQLite file, for the applications of one machine. Applications look for messages of others ten times a
 * second. A message is kept until every consumer group of its topic has handled it.
 */
final class SqliteBroker implements MessageBroker, OwnDeadLetters, BacklogSource {

    private static final Logger LOG = LoggerFactory.getLogger(SqliteBroker.class);

    private static final TypeRef<Map<String, String>> METADATA = new TypeRef<>() {};

    /** How long a message of another process may wait. */
    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

    private static final Duration CLEAN_UP_INTERVAL = Duration.ofHours(1);

    private final SqliteDatabase database;
    private final BatchedDatabase transactions;
    private final Mono<Void> opened;
    private final Settings settings;
    private final JsonCodec json;
    private final TimeSource time;

    /** The topic of each message that this process publishes. */
    private final Sinks.Many<String> published = Sinks.many().multicast().directBestEffort();

    private final Sinks.Empty<Void> closed = Sinks.empty();

    /**
     * @param group the consumer group of subscriptions that name none
     * @param lease how long a message stays with a process that has crashed
     * @param retryPause the time until a message whose handler failed is delivered again
     * @param retention how long a message without subscriber is kept
     */
    record Settings(String group, Duration lease, Duration retryPause, Duration retention) {}

    SqliteBroker(SqliteDatabase database, Settings settings, JsonCodec json, TimeSource time) {
        this.database = database;
        this.transactions = new BatchedDatabase(database, "inlay-topics", time);
        this.opened = transactions.open("publish/subscribe", session -> MessageTables.migrate(database, session));
        this.settings = settings;
        this.json = json;
        this.time = time;
    }

    @Override
    public Mono<Void> init() {
        return opened.doOnSuccess(done -> Flux.interval(Duration.ZERO, CLEAN_UP_INTERVAL, time.scheduler())
                .onBackpressureDrop()
                .takeUntilOther(closed.asMono())
                .concatMap(tick -> cleanUp())
                .subscribe());
    }

    private Mono<Void> cleanUp() {
        if (database.address().readOnly()) {
            return Mono.empty();
        }
        return transactions
                .run(session -> MessageTables.cleanUp(session, now(), settings.retention()))
                .filter(abandoned -> abandoned > 0)
                .doOnNext(abandoned -> LOG.warn(
                        "{} events in {} were deleted, because their subscribers have not come for them within the retention of {}",
                        abandoned,
                        address(),
                        Durations.format(settings.retention())))
                .then()
                .onErrorResume(error -> {
                    LOG.warn("Old messages in {} stay: {}", address(), ErrorMessages.of(error));
                    return Mono.empty();
                });
    }

    @Override
    public Place undeliverablePlace() {
        return Place.TOPIC;
    }

    @Override
    public Mono<Usage> deadLetterUsage(String topic) {
        return transactions.read(session -> MessageTables.usage(session, group(topic, Subscription.DEAD_LETTER_GROUP)));
    }

    @Override
    public Mono<Void> ping() {
        return transactions.run(session -> null);
    }

    @Override
    public String address() {
        return database.address().displayName();
    }

    @Override
    public boolean expiresMessages() {
        return true;
    }

    @Override
    public Mono<Void> publish(BrokerMessage message) {
        return Mono.defer(() -> {
            String metadata = new String(json.encode(message.metadata()), StandardCharsets.UTF_8);
            Duration limit = message.timeToLive();
            return transactions
                    .update((long) message.data().length + metadata.length(), session -> {
                        long now = now();
                        MessageTables.publish(
                                session,
                                message.topic(),
                                message.data(),
                                metadata,
                                message.key(),
                                now,
                                limit == null ? null : now + limit.toMillis());
                    })
                    .doOnSuccess(done -> wakeSubscribers(message.topic()));
        });
    }

    private synchronized void wakeSubscribers(String topic) {
        published.tryEmitNext(topic);
    }

    @Override
    public Mono<Void> createGroup(String topic, String group) {
        return transactions.update(session -> MessageTables.createGroup(session, group(topic, group)));
    }

    @Override
    public Mono<Long> countWaiting(String topic, String group) {
        return transactions.read(session -> MessageTables.countWaiting(session, group(topic, group), now()));
    }

    @Override
    public Flux<BrokerMessage> peek(String topic, String group, int limit) {
        return rows(topic, group, limit).map(row -> message(topic, row));
    }

    @Override
    public Flux<String> topics(String group) {
        return transactions
                .read(session -> MessageTables.topics(session, groupOrOwn(group)))
                .flatMapIterable(topics -> topics);
    }

    @Override
    public Flux<Waiting> waiting(String topic, String group) {
        return rows(topic, group, Integer.MAX_VALUE).map(row -> {
            Long expires = row.expires();
            return new Waiting(message(topic, row), expires == null ? null : Instant.ofEpochMilli(expires));
        });
    }

    private Flux<StoredMessage> rows(String topic, String group, int limit) {
        return Pages.read(
                limit,
                (@Nullable StoredMessage last) -> transactions.read(session -> MessageTables.waiting(
                        session, group(topic, group), now(), last == null ? 0 : last.id(), limit)));
    }

    private Group group(String topic, String name) {
        return new Group(topic, groupOrOwn(name));
    }

    private String groupOrOwn(String name) {
        return name.isEmpty() ? settings.group() : name;
    }

    private BrokerMessage message(String topic, StoredMessage row) {
        Map<String, String> metadata = json.decode(row.metadata().getBytes(StandardCharsets.UTF_8), METADATA.type());
        return new BrokerMessage(topic, row.data(), metadata == null ? Map.of() : metadata);
    }

    @Override
    public Mono<Void> subscribe(SubscribeRequest request, MessageHandler handler) {
        return Mono.defer(() -> {
            Group group = group(request.topic(), request.group());
            GroupMember member = new GroupMember(
                    transactions, settings, group, request, row -> handler.handle(message(group.topic(), row)), time);
            return createGroup(request.topic(), group.name())
                    .then(member.run(Mono.firstWithSignal(request.stop(), closed.asMono()), change(group.topic())));
        });
    }

    private Mono<Long> change(String topic) {
        return Mono.firstWithSignal(
                Mono.delay(POLL_INTERVAL, time.scheduler()),
                published.asFlux().filter(topic::equals).next().thenReturn(0L));
    }

    private long now() {
        return time.now().toEpochMilli();
    }

    @Override
    public Mono<Void> close() {
        return Mono.defer(() -> {
            closed.tryEmitEmpty();
            return transactions.close();
        });
    }
}
