package dev.inlay.component.kafka.internal;

import dev.inlay.component.kafka.internal.GroupOffsets.Place;
import dev.inlay.component.kafka.internal.KafkaSubscription.Ending;
import dev.inlay.component.kafka.internal.KafkaSubscription.Topic;
import dev.inlay.internal.pubsub.Subscription;
import dev.inlay.internal.support.DetachedThreads;
import dev.inlay.pubsub.BrokerMessage;
import dev.inlay.pubsub.MessageBroker;
import dev.inlay.pubsub.SubscribeRequest;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.KafkaException;
import org.jspecify.annotations.Nullable;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.MonoSink;
import reactor.core.publisher.Sinks;
import reactor.core.scheduler.Schedulers;

/** Publish/subscribe on Apache Kafka, compatible with Dapr's component. Thread-safe. */
final class KafkaBroker implements MessageBroker {

    private static final Duration CLOSE_LIMIT = Duration.ofSeconds(5);

    /** Much shorter than the days after which Kafka deletes the offsets of a group without members. */
    private static final Duration KEEP_INTERVAL = Duration.ofHours(1);

    private final TimeSource time;
    private final KafkaSettings settings;
    private final KafkaFailures failures;
    private final WaitingMessages waiting;

    /** When subscriptions were first attempted. One that fails before its first commit must not begin later the next time. */
    private final Map<List<String>, Instant> attempts = new ConcurrentHashMap<>();

    /** The running subscriptions, and their ends. */
    private final Map<Ending, Mono<Void>> subscriptions = new ConcurrentHashMap<>();

    /** The topics whose dead letters are kept until somebody takes them. */
    private final Set<String> deadLetterTopics = ConcurrentHashMap.newKeySet();

    private final Disposable.Swap keeping = Disposables.swap();
    private volatile @Nullable Clients clients;

    private record Clients(Admin admin, GroupOffsets offsets, KafkaPublisher publisher) {

        static Clients open(KafkaSettings settings, WaitingMessages waiting) {
            Admin admin = Admin.create(settings.admin());
            try {
                GroupOffsets.get(admin.describeCluster().nodes());
                return new Clients(
                        admin,
                        new GroupOffsets(admin, settings, waiting),
                        new KafkaPublisher(new KafkaProducer<>(settings.producer()), settings.format()));
            } catch (RuntimeException e) {
                admin.close(Duration.ZERO);
                throw e;
            }
        }

        void close() {
            publisher.close(CLOSE_LIMIT);
            admin.close(CLOSE_LIMIT);
        }
    }

    KafkaBroker(TimeSource time, KafkaSettings settings) {
        this.time = time;
        this.settings = settings;
        this.failures = new KafkaFailures(settings.brokers());
        this.waiting = new WaitingMessages(settings, time);
    }

    @Override
    public String address() {
        return settings.brokers();
    }

    @Override
    public Mono<Void> init() {
        return Mono.<Void>fromRunnable(() -> clients = Clients.open(settings, waiting))
                .subscribeOn(Schedulers.boundedElastic())
                .doOnSuccess(done -> keeping.update(Flux.interval(KEEP_INTERVAL, time.scheduler())
                        .onBackpressureDrop()
                        .concatMap(tick -> keepDeadLetters())
                        .subscribe()))
                .onErrorMap(failures::of);
    }

    private Mono<Void> keepDeadLetters() {
        return Flux.fromIterable(deadLetterTopics)
                .concatMap(topic ->
                        createGroup(topic, Subscription.DEAD_LETTER_GROUP).onErrorComplete())
                .then();
    }

    @Override
    public Mono<Void> ping() {
        return call(open -> GroupOffsets.get(open.admin().describeCluster().nodes()))
                .then();
    }

    /** Runs blocking work on another thread. */
    private <T> Mono<T> call(Function<Clients, @Nullable T> work) {
        return Mono.fromCallable(() -> work.apply(clients()))
                .subscribeOn(Schedulers.boundedElastic())
                .publishOn(Schedulers.parallel())
                .onErrorMap(failures::of);
    }

    private Clients clients() {
        Clients open = clients;
        if (open == null) {
            throw new KafkaException("the component is not open");
        }
        return open;
    }

    @Override
    public Mono<Void> publish(BrokerMessage message) {
        return Mono.defer(() -> clients().publisher().publish(message)).onErrorMap(failures::of);
    }

    @Override
    public Mono<Void> subscribe(SubscribeRequest request, MessageHandler handler) {
        return Mono.<Void>create(result -> {
                    RecordFormat.checkSchema(request.metadata());
                    Clients open = clients();
                    Ending ending = new Ending();
                    Sinks.Empty<Void> end = Sinks.empty();
                    subscriptions.put(ending, end.asMono());
                    Disposable stop = request.stop().subscribe(done -> {}, error -> {}, ending::stop);
                    result.onDispose(Disposables.composite(stop, ending::cancel));
                    String group = groupOf(request.topic(), request.group());
                    Instant since = attempts.computeIfAbsent(List.of(request.topic(), group), first -> time.now());
                    Topic topic = new Topic(request.topic(), group, since);
                    Thread thread = DetachedThreads.create(
                            () -> {
                                run(open, topic, request, handler, ending, result);
                                subscriptions.remove(ending);
                                end.tryEmitEmpty();
                            },
                            "inlay-kafka-" + request.topic());
                    thread.start();
                })
                .onErrorMap(failures::of);
    }

    private void run(
            Clients open,
            Topic topic,
            SubscribeRequest request,
            MessageHandler handler,
            Ending ending,
            MonoSink<Void> result) {
        try {
            PartitionWork.Rules rules = settings.rules(request, isForDeadLetters(request.group()));
            open.publisher().findTopic(topic.name());
            Consumer<byte[], byte[]> consumer = new KafkaConsumer<>(settings.member(topic.group()));
            try {
                new KafkaSubscription(
                                topic,
                                consumer,
                                open.offsets(),
                                start -> new PartitionWork(
                                        start,
                                        rules,
                                        message ->
                                                handler.handle(settings.format().read(message)),
                                        time),
                                time)
                        .run(ending);
            } finally {
                consumer.close(CLOSE_LIMIT);
            }
            attempts.remove(List.of(topic.name(), topic.group()));
            result.success();
        } catch (RuntimeException | LinkageError e) {
            result.error(e);
        }
    }

    @Override
    public Mono<Void> createGroup(String topic, String group) {
        return call(open -> {
                    open.publisher().findTopic(topic);
                    open.offsets().keep(topic, groupOf(topic, group), time.now());
                    if (isForDeadLetters(group)) {
                        deadLetterTopics.add(topic);
                    }
                    return null;
                })
                .then();
    }

    /** A new group that starts with the oldest message misses nothing, and offsets would make it skip the older ones. */
    @Override
    public Mono<Void> createGroup(SubscribeRequest subscription) {
        return settings.startsWithOldest() ? Mono.empty() : createGroup(subscription.topic(), subscription.group());
    }

    /**
     * The name of a group in Kafka, where it is for all topics. While it has members, only they can commit offsets, so each
     * dead letter topic needs a group of its own.
     */
    private String groupOf(String topic, String group) {
        return group.isEmpty() ? settings.group() : isForDeadLetters(group) ? group + "-" + topic : group;
    }

    private static boolean isForDeadLetters(String group) {
        return group.equals(Subscription.DEAD_LETTER_GROUP);
    }

    @Override
    public Mono<Long> countWaiting(String topic, String group) {
        return call(open -> open.offsets().places(topic, groupOf(topic, group), time.now()).values().stream()
                .mapToLong(Place::waiting)
                .sum());
    }

    @Override
    public Flux<BrokerMessage> peek(String topic, String group, int limit) {
        return call(open -> waiting.page(open.offsets().places(topic, groupOf(topic, group), time.now()), limit))
                .expand(page -> page.rest().isEmpty() ? Mono.empty() : call(open -> waiting.page(page.rest(), limit)))
                .concatMapIterable(WaitingMessages.Page::records, 1)
                .take(limit)
                .map(settings.format()::read);
    }

    /** Ends the subscriptions first: what their handlers have finished is committed. */
    @Override
    public Mono<Void> close() {
        return Mono.defer(() -> {
            Clients open = clients;
            clients = null;
            keeping.dispose();
            subscriptions.keySet().forEach(Ending::cancel);
            return Mono.when(subscriptions.values())
                    .then(
                            open == null
                                    ? Mono.empty()
                                    : Mono.<Void>fromRunnable(open::close).subscribeOn(Schedulers.boundedElastic()));
        });
    }
}
