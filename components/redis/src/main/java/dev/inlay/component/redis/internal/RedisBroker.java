package dev.inlay.component.redis.internal;

import dev.inlay.component.ComponentContext;
import dev.inlay.internal.deadletter.DeadLetterMetadata;
import dev.inlay.internal.failure.BrokerException;
import dev.inlay.internal.pubsub.BacklogSource;
import dev.inlay.internal.pubsub.Subscription;
import dev.inlay.pubsub.BrokerMessage;
import dev.inlay.pubsub.MessageBroker;
import dev.inlay.pubsub.SubscribeRequest;
import io.lettuce.core.KeyScanArgs;
import io.lettuce.core.XAddArgs;
import io.lettuce.core.resource.ClientResources;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

/**
 * A broker on Redis Streams with Dapr's layout: a topic is a stream whose entries have the fields {@code data} and {@code
 * metadata}, a JSON object.
 *
 * <p>Unlike Dapr, a message whose handler failed stays pending, and each subscription has a consumer name of its own ({@link
 * StreamConsumer}).
 */
final class RedisBroker implements MessageBroker, BacklogSource {

    /** How long the end of the component waits for subscriptions to give their messages back. */
    private static final Duration LEAVE_LIMIT = Duration.ofSeconds(2);

    private final ComponentContext context;
    private final RedisConnectionSettings connection;
    private final StreamSettings settings;
    private final @Nullable ClientResources shared;
    private final RedisFailures failures;
    private final DurabilityCheck durability;
    private final MessageFormat format;
    private final StreamReaders readers;

    private final Sinks.Empty<Void> closing = Sinks.empty();

    /** The ends of the subscriptions. */
    private final Set<Mono<Void>> subscriptions = ConcurrentHashMap.newKeySet();

    /** Ordinary events in these topics must not trim them either. */
    private final Set<String> deadLetterTopics = ConcurrentHashMap.newKeySet();

    private volatile @Nullable RedisConnection link;

    /** @param shared client resources that stay open; null to make some */
    RedisBroker(
            ComponentContext context,
            RedisConnectionSettings connection,
            StreamSettings settings,
            @Nullable ClientResources shared) {
        this.context = context;
        this.connection = connection;
        this.settings = settings;
        this.shared = shared;
        this.failures = new RedisFailures(context.displayName(), connection);
        this.durability = new DurabilityCheck(context, connection);
        this.format = new MessageFormat(context.json());
        this.readers = new StreamReaders(connection, context.time());
    }

    @Override
    public Mono<Void> init() {
        return RedisConnection.open(connection, shared, context.time())
                .flatMap(opened -> opened.ping()
                        .then(durability.run(opened))
                        .onErrorResume(error -> opened.close().then(Mono.error(error)))
                        .thenReturn(opened))
                .doOnNext(opened -> link = opened)
                .onErrorMap(failures::ofBroker)
                .then();
    }

    @Override
    public Mono<Void> ping() {
        return Mono.defer(() -> link().probeWrites()).onErrorMap(failures::ofBroker);
    }

    @Override
    public String address() {
        return connection.address();
    }

    @Override
    public Mono<Void> close() {
        return Mono.defer(() -> {
            RedisConnection opened = link;
            link = null;
            closing.tryEmitEmpty();
            return opened == null
                    ? Mono.empty()
                    : Mono.whenDelayError(subscriptions)
                            .timeout(LEAVE_LIMIT, context.time().scheduler())
                            .onErrorComplete()
                            .then(opened.close());
        });
    }

    private RedisConnection link() {
        RedisConnection opened = link;
        if (opened == null) {
            throw new IllegalStateException("the component is not open");
        }
        return opened;
    }

    @Override
    public Mono<Void> publish(BrokerMessage message) {
        // Retryable, so that a committed event waits in the outbox for the cure.
        return durability.admit(append(message), text -> new BrokerException(text, null, true));
    }

    private Mono<Void> append(BrokerMessage message) {
        return Mono.defer(() -> {
                    RedisConnection opened = link();
                    Object[] fields = format.write(message);
                    if (DeadLetterMetadata.isDeadLetter(message.metadata())
                            || deadLetterTopics.contains(message.topic())) {
                        return trimDeadLetters(message.topic())
                                .onErrorComplete(RedisFailures::isDenied)
                                .then(opened.run(commands -> commands.xadd(message.topic(), new XAddArgs(), fields)));
                    }
                    return opened.run(commands -> commands.xadd(message.topic(), trimming(), fields));
                })
                .onErrorMap(failures::ofBroker);
    }

    /** As in Dapr, the length counts if both limits are set. */
    private XAddArgs trimming() {
        XAddArgs arguments = new XAddArgs();
        if (settings.maxLength() > 0) {
            arguments.maxlen(settings.maxLength()).approximateTrimming();
        } else if (!settings.retention().isZero()) {
            arguments.minId(oldestId()).approximateTrimming();
        }
        return arguments;
    }

    /** The limits must not delete dead letters that wait. */
    private Mono<Void> trimDeadLetters(String topic) {
        ConsumerGroup keeper = group(topic, Subscription.DEAD_LETTER_GROUP);
        if (settings.maxLength() > 0) {
            return keeper.trimIfDone("MAXLEN", Long.toString(settings.maxLength()));
        }
        return settings.retention().isZero() ? Mono.empty() : keeper.trimIfDone("MINID", oldestId());
    }

    private String oldestId() {
        return context.time().now().minus(settings.retention()).toEpochMilli() + "-1";
    }

    @Override
    public Mono<Void> subscribe(SubscribeRequest request, MessageHandler handler) {
        return Mono.defer(() -> {
                    ConsumerGroup group = group(request.topic(), request.group());
                    Sinks.Empty<Void> end = Sinks.empty();
                    Mono<Void> ended = end.asMono();
                    return Mono.usingWhen(
                            readers.open(group).map(reader -> {
                                subscriptions.add(ended);
                                return new StreamConsumer(group, reader, settings, context.time());
                            }),
                            consumer ->
                                    consume(group, consumer, request, handler).takeUntilOther(closing.asMono()),
                            consumer -> consumer.leave().doFinally(left -> {
                                subscriptions.remove(ended);
                                end.tryEmitEmpty();
                            }));
                })
                .onErrorMap(failures::ofBroker);
    }

    private Mono<Void> consume(
            ConsumerGroup group, StreamConsumer consumer, SubscribeRequest request, MessageHandler handler) {
        Mono<Void> work = Mono.defer(
                () -> new TopicSubscription(group, consumer, settings, request, handler, context.time(), format).run());
        return settings.isSingleActive(request) ? consumer.whileActive(request.stop(), work) : work;
    }

    @Override
    public Mono<Void> createGroup(String topic, String group) {
        if (group.equals(Subscription.DEAD_LETTER_GROUP)) {
            deadLetterTopics.add(topic);
        }
        return Mono.defer(() -> group(topic, group).create()).onErrorMap(failures::ofBroker);
    }

    @Override
    public Mono<Long> countWaiting(String topic, String group) {
        return Mono.defer(() -> group(topic, group).countWaiting()).onErrorMap(failures::ofBroker);
    }

    @Override
    public Flux<BrokerMessage> peek(String topic, String group, int limit) {
        return Flux.defer(() -> group(topic, group).peek(limit))
                .map(format::read)
                .onErrorMap(failures::ofBroker);
    }

    @Override
    public Flux<String> topics(String group) {
        return topicsOnServer()
                .filterWhen(topic -> countWaiting(topic, group).hasElement().onErrorMap(failures::ofBroker));
    }

    @Override
    public Flux<String> topicsOnServer() {
        return Flux.defer(() -> link().scan(KeyScanArgs.Builder.type("stream").limit(KeyPattern.STEP)))
                .distinct()
                .onErrorMap(failures::ofBroker);
    }

    @Override
    public Flux<Waiting> waiting(String topic, String group) {
        return peek(topic, group, Integer.MAX_VALUE).map(message -> new Waiting(message, null));
    }

    private ConsumerGroup group(String topic, String name) {
        return new ConsumerGroup(link(), topic, name.isEmpty() ? settings.group() : name);
    }
}
