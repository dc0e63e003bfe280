package dev.inlay.internal.pubsub;

import dev.inlay.error.CommonError;
import dev.inlay.error.InlayException;
import dev.inlay.internal.block.BlockContext;
import dev.inlay.internal.component.ComponentHandle;
import dev.inlay.internal.deadletter.OwnDeadLetters;
import dev.inlay.internal.memory.BulkLimits;
import dev.inlay.internal.support.ErrorMessages;
import dev.inlay.pubsub.BrokerMessage;
import dev.inlay.pubsub.MessageBroker;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

/** Counts what waits for the application's subscriptions, and reads and clears their dead letter topics. */
final class DeadLetterTopics implements RawTopicClient {

    private static final Logger LOG = LoggerFactory.getLogger(DeadLetterTopics.class);

    /** For answers of brokers, and to see the end of short changes. */
    private static final Duration PATIENCE = Duration.ofSeconds(1);

    private final BlockContext context;
    private final EventCipher cipher;
    private final Supplier<List<Subscription>> subscriptions;

    /** The end of the latest replay or discard, by component and dead letter topic. */
    private final Map<List<String>, Mono<Void>> changes = new HashMap<>();

    DeadLetterTopics(BlockContext context, EventCipher cipher, Supplier<List<Subscription>> subscriptions) {
        this.cipher = cipher;
        this.context = context;
        this.subscriptions = subscriptions;
    }

    @Override
    public Mono<List<SubscriptionStatus>> subscriptions() {
        return Mono.fromSupplier(subscriptions)
                .flatMapIterable(all -> all)
                .flatMapSequential(this::statusOf)
                .collectList();
    }

    private Mono<SubscriptionStatus> statusOf(Subscription subscription) {
        return Mono.zip(
                waiting(subscription).onErrorComplete().singleOptional(),
                deadLetterCount(subscription).materialize(),
                (waiting, deadLetters) -> new SubscriptionStatus(
                        subscription, waiting.orElse(null), deadLetters.get(), deadLetters.isOnError()));
    }

    private Mono<Long> waiting(Subscription subscription) {
        return handle(subscription)
                .flatMap(handle -> handle.whenReady()
                        .flatMap(broker ->
                                broker.countWaiting(TopicScopes.prefix(handle.context()) + subscription.topic(), "")))
                .timeout(PATIENCE, context.time().scheduler());
    }

    private Mono<Long> deadLetterCount(Subscription subscription) {
        return queue(withDeadLetters(subscription), false)
                .zipWhen(DeadLetterQueue::total)
                .timeout(PATIENCE, context.time().scheduler())
                .flatMap(found -> found.getT1().count(found.getT2()))
                .filter(count -> count > 0 || !subscription.deadLetterTopic().isEmpty());
    }

    /** The subscription with the topic that has its dead letters. */
    private static Subscription withDeadLetters(Subscription subscription) {
        return subscription.deadLetterTopic().isEmpty()
                ? subscription.withDeadLetterTopic(OwnDeadLetters.TOPIC)
                : subscription;
    }

    private Mono<ComponentHandle<MessageBroker>> handle(Subscription subscription) {
        return Mono.defer(() -> {
            String name = subscription.pubsub();
            ComponentHandle<MessageBroker> handle = context.components().find(MessageBroker.class, name);
            return handle == null
                    ? Mono.error(context.components().notFoundError(MessageBroker.class, name))
                    : Mono.just(handle);
        });
    }

    /** @param isShared whether the dead letters of other subscriptions count as its own */
    private Mono<DeadLetterQueue> queue(Subscription subscription, boolean isShared) {
        DeadLetterFormat format = new DeadLetterFormat(context.app().appId(), subscription);
        List<Subscription> all = subscriptions.get();
        return handle(subscription)
                .flatMap(handle -> handle.whenReady()
                        .map(broker -> new DeadLetterQueue(
                                broker,
                                handle.context(),
                                format,
                                letter -> isShared || format.isOwn(letter, all),
                                cipher,
                                context.time())));
    }

    @Override
    public Mono<List<BrokerMessage>> deadLetters(String pubsub, String topic, int limit) {
        return list(pubsub, topic, limit, false);
    }

    @Override
    public Mono<List<BrokerMessage>> allDeadLetters(String pubsub, String topic, int limit) {
        return list(pubsub, topic, limit, true);
    }

    private Mono<List<BrokerMessage>> list(String pubsub, String topic, int limit, boolean isShared) {
        return find(pubsub, topic)
                .flatMap(subscription -> queue(subscription, isShared))
                .flatMap(queue -> BulkLimits.collect(queue.first(limit), DeadLetterTopics::size));
    }

    private static long size(BrokerMessage letter) {
        return letter.data().length
                + letter.metadata().entrySet().stream()
                        .mapToLong(entry -> (long) entry.getKey().length()
                                + entry.getValue().length())
                        .sum();
    }

    private Mono<Subscription> find(String pubsub, String topic) {
        return Mono.fromSupplier(() -> subscriptions.get().stream()
                .filter(one -> one.pubsub().equals(pubsub) && one.topic().equals(topic))
                // A stream can subscribe to the same topic.
                .sorted(Comparator.comparing(one -> one.deadLetterTopic().isEmpty()))
                .map(DeadLetterTopics::withDeadLetters)
                .findFirst()
                .orElseThrow(() -> InlayException.of(
                        CommonError.BAD_REQUEST,
                        "topic '" + topic + "' of '" + pubsub + "' (expected: a subscription of this application)")));
    }

    @Override
    public Mono<Progress> replay(String pubsub, String topic) {
        return change(pubsub, topic, false, DeadLetterQueue::replay);
    }

    @Override
    public Mono<Progress> discard(String pubsub, String topic) {
        return change(pubsub, topic, false, DeadLetterQueue::discard);
    }

    @Override
    public Mono<Progress> discardAll(String pubsub, String topic) {
        return change(pubsub, topic, true, DeadLetterQueue::discard);
    }

    private Mono<Progress> change(
            String pubsub, String topic, boolean isShared, BiFunction<DeadLetterQueue, Runnable, Mono<Void>> action) {
        return find(pubsub, topic)
                .flatMap(subscription -> queue(subscription, isShared))
                .flatMap(queue -> {
                    AtomicInteger taken = new AtomicInteger();
                    Mono<Progress> end = inTurn(
                                    List.of(pubsub, queue.topic()),
                                    Mono.defer(() -> action.apply(queue, taken::incrementAndGet)))
                            .then(Mono.fromSupplier(() -> new Progress(taken.get(), true)));
                    end.subscribe(
                            done -> LOG.info("{} dead letters of topic {} were taken", done.messages(), topic),
                            error -> LOG.warn(
                                    "The dead letters of topic {} remain from the first that failed: {}",
                                    topic,
                                    ErrorMessages.of(error)));
                    return end.timeout(
                            PATIENCE,
                            Mono.fromSupplier(() -> new Progress(taken.get(), false)),
                            context.time().scheduler());
                });
    }

    /** Two changes at a time would requeue each other's dead letters, and both would miss some. */
    private synchronized Mono<Void> inTurn(List<String> topic, Mono<Void> change) {
        Sinks.Empty<Void> end = Sinks.empty();
        Mono<Void> before = changes.getOrDefault(topic, Mono.empty());
        changes.put(topic, end.asMono());
        return before.then(change).doFinally(signal -> end.tryEmitEmpty()).cache();
    }
}
