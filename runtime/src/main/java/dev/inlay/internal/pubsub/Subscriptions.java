package dev.inlay.internal.pubsub;

import dev.inlay.codec.TypeRef;
import dev.inlay.component.Fault;
import dev.inlay.internal.app.AppChannel;
import dev.inlay.internal.app.InitEndpoint;
import dev.inlay.internal.app.TopicCallbacks;
import dev.inlay.internal.block.BlockContext;
import dev.inlay.internal.component.ComponentHandle;
import dev.inlay.internal.contract.Contracts;
import dev.inlay.internal.deadletter.KeptEvents;
import dev.inlay.internal.deadletter.OwnDeadLetters;
import dev.inlay.internal.json.AppJson;
import dev.inlay.internal.support.ErrorMessages;
import dev.inlay.message.InvokeRequest;
import dev.inlay.message.InvokeResponse;
import dev.inlay.message.MessageBody;
import dev.inlay.message.MessageHeaders;
import dev.inlay.pubsub.BrokerMessage;
import dev.inlay.pubsub.EventHandler;
import dev.inlay.pubsub.MessageBroker;
import dev.inlay.pubsub.PublishClient;
import dev.inlay.pubsub.PublishRequest;
import java.lang.reflect.Type;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.Disposable;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.util.retry.Retry;

/**
 * The subscriptions of the application: those of Subscription resources, and those that the application lists at
 * {@code /dapr/subscribe}, which it is asked for once.
 *
 * <p>Invariant: {@link #active} is empty unless the runtime may call the application. Thread-safe.
 */
final class Subscriptions implements TopicRegistry, ListenerRegistry, KeptEvents.Receiver {

    private static final Logger LOG = LoggerFactory.getLogger(Subscriptions.class);

    private static final TypeRef<List<Object>> DOCUMENT = new TypeRef<>() {};
    private static final int MAX_DOCUMENT = 1 << 20;

    /** Dapr's retries of questions to the application at the start. */
    private static final int RETRIES = 3;

    private final BlockContext context;
    private final Publisher publisher;
    private final EventHandlers handlers;
    private final DeliveryFactory deliveries;
    private List<Subscription> declared;

    /** Those with {@link #handlers}. */
    private final List<Subscription> registered = new ArrayList<>();

    private @Nullable List<Subscription> programmatic;
    private List<ActiveSubscription> active = List.of();

    /** Those of streams, which do not depend on the application's health. */
    private final Set<ActiveSubscription> streams = ConcurrentHashMap.newKeySet();

    /** Subscriptions whose last deliveries are in progress. */
    private final Set<ActiveSubscription> stopping = ConcurrentHashMap.newKeySet();

    private final Sinks.Empty<Void> ended = Sinks.empty();
    private boolean isStarted;
    private volatile List<String> problems = List.of();

    /** Counts starts and stops, so that the end of a start has no effect after a stop. */
    private int changes;

    Subscriptions(BlockContext context, Publisher publisher, List<Subscription> declared) {
        this.context = context;
        this.publisher = publisher;
        this.handlers = new EventHandlers(context.json());
        this.deliveries = DeliveryFactory.ofApplication(context, publisher, handlers);
        this.declared = declared;
    }

    /** For the application's own subscriptions. */
    DeliveryFactory deliveries() {
        return deliveries;
    }

    @Override
    public synchronized void register(Subscription subscription, Map<String, EventHandler> added) {
        new RoutingRules(subscription.routes());
        registered.add(subscription);
        handlers.add(subscription, added);
    }

    @Override
    public void declare(Subscription subscription, Map<String, Type> dataTypes, Contracts contracts) {
        handlers.add(
                subscription,
                new ListenerContract(subscription, dataTypes, contracts, context.json(), deliveries.peers()));
    }

    @Override
    public PublishClient direct() {
        return new DefaultPublishClient(this::deliver, publisher.json(), publisher);
    }

    private Mono<Void> deliver(PublishRequest request) {
        Subscription subscription = ofApplication().stream()
                .filter(each -> topic(each).equals(List.of(request.pubsub(), request.topic())))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("the application is not subscribed to the topic '"
                        + request.topic() + "' in '" + request.pubsub() + "' (cure: a method with @Topic)"));
        return deliveries
                .handlers(subscription, () -> false, Mono.never())
                .apply(subscription)
                .handle(publisher.message(request, MessageHeaders.empty(), false));
    }

    /** A database keeps its dead letters itself. */
    @Override
    public boolean mayKeepEvents() {
        for (Subscription each : handlers.subscriptions()) {
            ComponentHandle<MessageBroker> broker = context.components().find(MessageBroker.class, each.pubsub());
            if (broker != null
                    && !DeadLetters.isInMemory(broker)
                    && OwnDeadLetters.placeOf(broker.ifReady()) != OwnDeadLetters.Place.TOPIC) {
                return true;
            }
        }
        return false;
    }

    @Override
    public synchronized Mono<Void> deliverAgain(KeptEvents.Event event) {
        String topic = Objects.requireNonNull(event.topic());
        return Stream.concat(active.stream(), streams.stream())
                .filter(each -> each.subscription().pubsub().equals(event.component()))
                .filter(each -> each.subscription().topic().equals(event.subscription()))
                .findFirst()
                .map(each -> each.deliver(new BrokerMessage(topic, event.data(), event.metadata())))
                .orElseGet(() -> Mono.error(new IllegalStateException(
                        "this instance has no subscription to topic " + topic + " in " + event.component())));
    }

    /** Why subscriptions that the application lists are not in effect. */
    List<String> problems() {
        return problems;
    }

    /** All subscriptions, including those of streams. */
    List<Subscription> all() {
        List<Subscription> all = ofApplication();
        streams.forEach(stream -> all.add(stream.subscription()));
        return all;
    }

    /** One for each topic, as with Dapr: the application's own, else that of the first resource. */
    private synchronized List<Subscription> ofApplication() {
        Map<List<String>, Subscription> byTopic = new LinkedHashMap<>();
        declared.forEach(subscription -> byTopic.putIfAbsent(topic(subscription), subscription));
        if (programmatic != null) {
            programmatic.forEach(subscription -> byTopic.put(topic(subscription), subscription));
        }
        registered.forEach(subscription -> byTopic.put(topic(subscription), subscription));
        return new ArrayList<>(byTopic.values());
    }

    private static List<String> topic(Subscription subscription) {
        return List.of(subscription.pubsub(), subscription.topic());
    }

    /** Also asks the application if it has not been asked, because there was no broker. */
    void reload(List<Subscription> changed) {
        int current;
        synchronized (this) {
            declared = changedLast(declared, changed);
            if (!isStarted) {
                return;
            }
            update();
            current = changes;
        }
        askApplication().then(Mono.defer(() -> started(current))).subscribe();
    }

    /** As in Dapr, subscriptions that have changed come after the others. */
    private static List<Subscription> changedLast(List<Subscription> before, List<Subscription> now) {
        List<Subscription> ordered = new ArrayList<>(before);
        ordered.retainAll(now);
        now.stream().filter(subscription -> !ordered.contains(subscription)).forEach(ordered::add);
        return ordered;
    }

    Mono<Void> start() {
        return Mono.defer(() -> {
            int current;
            synchronized (this) {
                if (!hasSubscriber()) {
                    return Mono.empty();
                }
                current = ++changes;
            }
            return askApplication().then(Mono.defer(() -> started(current))).doOnSuccess(done -> log());
        });
    }

    private boolean hasSubscriber() {
        return context.application().get() != null || !registered.isEmpty();
    }

    /** Completes when other instances know the rules. They stay advertised during a stop, so that events wait for the next start. */
    private synchronized Mono<Void> started(int change) {
        if (change != changes || !hasSubscriber()) {
            return Mono.empty();
        }
        isStarted = true;
        // Before the first delivery, which may need the rules of the others.
        Mono<Void> advertised = deliveries.peers().advertise(wanted());
        update();
        return advertised;
    }

    /** Also waits for subscriptions that were stopped before. */
    Mono<Void> stop() {
        return Mono.defer(() -> {
            synchronized (this) {
                changes++;
                isStarted = false;
                active.forEach(this::stop);
                active = List.of();
            }
            return Mono.when(stopping.stream().map(ActiveSubscription::stop).toList());
        });
    }

    /** Also stops the streams, for good. */
    Mono<Void> end() {
        return Mono.defer(() -> Mono.when(
                        stop(),
                        Mono.when(streams.stream().map(ActiveSubscription::stop).toList())))
                .doOnTerminate(ended::tryEmitEmpty);
    }

    /** Completes after {@link #end()}. */
    Mono<Void> ended() {
        return ended.asMono();
    }

    /**
     * Subscribes for a stream until the result is disposed of.
     *
     * @throws dev.inlay.error.InlayException if the component does not exist or the application may not use the topic
     */
    Disposable subscribe(Subscription subscription, EventReceiver receiver) {
        publisher.checkSubscription(subscription);
        ActiveSubscription stream = new ActiveSubscription(
                subscription, context, new DeliveryFactory(context, publisher, receiver), Mono.empty());
        streams.add(stream);
        stream.start();
        return () -> {
            streams.remove(stream);
            stream.cancel();
        };
    }

    private void stop(ActiveSubscription subscription) {
        stopping.add(subscription);
        subscription.stop().doOnTerminate(() -> stopping.remove(subscription)).subscribe();
    }

    private List<Subscription> wanted() {
        List<Subscription> wanted = ofApplication();
        if (context.application().get() == null) {
            wanted.removeIf(subscription -> !handlers.containsAll(subscription));
        }
        return wanted;
    }

    /** Starts what is new and stops what is gone; the others go on, possibly with other routes. */
    private void update() {
        List<Subscription> wanted = wanted();
        List<ActiveSubscription> next = new ArrayList<>();
        for (ActiveSubscription present : active) {
            Subscription same = wanted.stream()
                    .filter(present.subscription()::hasSameSource)
                    .findFirst()
                    .orElse(null);
            if (same == null) {
                stop(present);
                continue;
            }
            if (!same.equals(present.subscription())) {
                present.reroute(same);
            }
            wanted.remove(same);
            next.add(present);
        }
        for (Subscription added : wanted) {
            ActiveSubscription started =
                    new ActiveSubscription(added, context, deliveries, endOfPrevious(topic(added)));
            started.start();
            next.add(started);
        }
        active = next;
    }

    /** Completes when no earlier subscription to the topic has deliveries in progress. */
    private Mono<Void> endOfPrevious(List<String> topic) {
        return Mono.when(stopping.stream()
                .filter(previous -> topic(previous.subscription()).equals(topic))
                .map(ActiveSubscription::stop)
                .toList());
    }

    private void log() {
        ofApplication().stream()
                .collect(Collectors.groupingBy(
                        Subscription::pubsub, Collectors.mapping(Subscription::topic, Collectors.joining(" "))))
                .forEach((pubsub, topics) -> LOG.info(
                        "app is subscribed to the following topics: [[{}]] through pubsub={}", topics, pubsub));
    }

    /** Never fails: an application without an answer has no subscriptions. */
    private Mono<Void> askApplication() {
        return Mono.defer(() -> {
            AppChannel application = context.application().get();
            synchronized (this) {
                if (programmatic != null || application == null || !isAsked()) {
                    return Mono.empty();
                }
            }
            return question(application)
                    .onErrorResume(error -> {
                        LOG.error("The subscriptions of the application are unknown: {}", ErrorMessages.of(error));
                        problems = List.of("the application's /dapr/subscribe: " + ErrorMessages.of(error));
                        return Mono.just(List.of());
                    })
                    .doOnNext(read -> {
                        synchronized (this) {
                            programmatic = read;
                        }
                    })
                    .then();
        });
    }

    private boolean isAsked() {
        if (context.components().all(MessageBroker.class).isEmpty()) {
            return false;
        }
        boolean isDisabled = context.disabledInitEndpoints().contains(InitEndpoint.SUBSCRIBE);
        if (isDisabled) {
            LOG.warn("Skipping programmatic subscription loading (see 'disable-init-endpoints' flag/annotation)");
            programmatic = List.of();
        }
        return !isDisabled;
    }

    private Mono<List<Subscription>> question(AppChannel application) {
        TopicCallbacks callbacks = TopicCallbacks.of(application);
        if (callbacks != null) {
            return retried(callbacks.subscriptions()).map(document -> read(document, false));
        }
        MessageHeaders headers = MessageHeaders.builder()
                .add("content-type", "application/json")
                .add("dapr-app-id", context.app().appId())
                .build();
        return retried(application.invokeRoute(new InvokeRequest(
                        context.app().appId(), "GET", "dapr/subscribe", "", headers, MessageBody.empty())))
                .flatMap(this::read)
                .defaultIfEmpty(List.of());
    }

    /** Repeats calls without a response. An invalid response, such as a login page, would be the same again. */
    private <T> Mono<T> retried(Mono<T> call) {
        return call.retryWhen(Retry.backoff(RETRIES, Duration.ofMillis(500))
                .maxBackoff(Duration.ofSeconds(1))
                .scheduler(context.time().scheduler()));
    }

    /** Most applications have no list: they respond with status 404, or with the login or another page for all paths. */
    private Mono<List<Subscription>> read(InvokeResponse response) {
        int status = response.status();
        boolean isPage =
                String.valueOf(response.headers().first("content-type")).startsWith("text/html");
        if (status != 200 || isPage) {
            response.body().release();
            if (status >= 500) {
                LOG.error("app returned http status code {} from subscription endpoint", status);
            } else if (status != 404) {
                LOG.info(
                        "The application lists no subscriptions: GET /dapr/subscribe responded with {}",
                        isPage ? "an HTML page" : "status " + status);
            }
            return Mono.just(List.of());
        }
        return response.body().toBytes(MAX_DOCUMENT).map(bytes -> {
            // Some applications report an unknown path or a missing login with status 200 and an object.
            if (beginsWithObject(bytes)) {
                LOG.info(
                        "The application lists no subscriptions: GET /dapr/subscribe responded with a JSON object, not an array");
                return List.of();
            }
            List<Object> document = AppJson.decode(bytes, DOCUMENT.type());
            return document == null ? List.of() : read(document, true);
        });
    }

    private static boolean beginsWithObject(byte[] json) {
        for (byte each : json) {
            if (!Character.isWhitespace(each)) {
                return each == '{';
            }
        }
        return false;
    }

    private List<Subscription> read(List<Object> document, boolean needsPath) {
        List<Fault> faults = new ArrayList<>();
        List<Subscription> subscriptions = SubscriptionReader.read(document, needsPath, faults);
        faults.forEach(
                fault -> LOG.error("A subscription of the application is invalid and gets no events: {}", fault));
        problems = faults.stream().map(Fault::toString).toList();
        return subscriptions;
    }
}
