package dev.inlay.internal.pubsub;

import static org.awaitility.Awaitility.await;

import dev.inlay.RuntimeOptions;
import dev.inlay.component.ComponentContext;
import dev.inlay.component.ComponentFactory;
import dev.inlay.component.MetadataField;
import dev.inlay.internal.app.AppChannel;
import dev.inlay.internal.app.AppHealth;
import dev.inlay.internal.boot.ManagedRuntime;
import dev.inlay.internal.boot.RuntimeBuilder;
import dev.inlay.internal.component.reload.ReloadListener;
import dev.inlay.internal.component.reload.ResourceChange;
import dev.inlay.internal.encryption.Keyring;
import dev.inlay.internal.job.store.local.JobStores;
import dev.inlay.internal.telemetry.Telemetry;
import dev.inlay.message.InvokeRequest;
import dev.inlay.message.InvokeResponse;
import dev.inlay.message.MessageBody;
import dev.inlay.message.MessageHeaders;
import dev.inlay.pubsub.BrokerMessage;
import dev.inlay.pubsub.MessageBroker;
import dev.inlay.pubsub.PublishClient;
import dev.inlay.pubsub.PublishOptions;
import dev.inlay.pubsub.SubscribeRequest;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

/** A whole runtime with a broker and an application, which speaks HTTP. */
abstract class PubsubFixture implements ComponentFactory, AppChannel {

    static final Duration LIMIT = Duration.ofSeconds(20);
    static final String COMPONENT = """
            apiVersion: dapr.io/v1alpha1
            kind: Component
            metadata: {name: pubsub}
            spec:
              type: pubsub.test
              version: v1
              metadata: [%s]
            """;
    static final String SUBSCRIPTION = """
            apiVersion: dapr.io/v2alpha1
            kind: Subscription
            metadata: {name: orders}
            spec:
              pubsubname: pubsub
              topic: orders
              deadLetterTopic: rejected
              routes:
                rules:
                  - {match: event.type == "cancelled", path: /cancelled}
                default: /placed
            """;

    final List<BrokerMessage> published = new CopyOnWriteArrayList<>();
    final Sinks.Many<BrokerMessage> messages = Sinks.many().multicast().directBestEffort();
    final List<String> requests = new CopyOnWriteArrayList<>();
    final Map<String, String> responses = new ConcurrentHashMap<>();
    final AtomicInteger questions = new AtomicInteger();
    volatile Mono<Void> delay = Mono.empty();
    volatile boolean cancelled;
    volatile boolean redelivers = true;
    volatile String full = "";
    Keyring keys = Keyring.NONE;

    /** For jobs. */
    boolean hasStore;

    volatile int status = 200;
    Telemetry telemetry = Telemetry.none();

    /** Of the response with the list of subscriptions. */
    volatile int listStatus = 200;

    /** What happens to the broker, in order. */
    final List<String> steps = new CopyOnWriteArrayList<>();

    private @Nullable ManagedRuntime runtime;

    @TempDir
    Path folder;

    @AfterEach
    final void stop() {
        if (runtime != null) {
            runtime.stop().block(LIMIT);
        }
    }

    final void start(String metadata, String subscription) throws IOException {
        Files.writeString(folder.resolve("pubsub.yaml"), COMPONENT.formatted(metadata));
        if (!subscription.isEmpty()) {
            Files.writeString(folder.resolve("subscription.yaml"), subscription);
        }
        start();
    }

    final void start() {
        RuntimeBuilder builder = new RuntimeBuilder(
                RuntimeOptions.of("app").withHostAddress("127.0.0.1").withResourcesPaths(List.of(folder)));
        ManagedRuntime started = (hasStore ? JobStores.withStore(builder, this) : builder.factories(List.of(this)))
                .encryption(keys, false)
                .telemetry(telemetry)
                .hotReload(new NoReloadListener(), Duration.ofMillis(100))
                .build();
        runtime = started;
        prepare(started);
        started.start().block(LIMIT);
        started.serve(this).block(LIMIT);
        started.startInbound(AppHealth.alwaysHealthy()).block(LIMIT);
    }

    /** Called before the runtime starts. */
    void prepare(ManagedRuntime created) {}

    /** Sends the events of a subscription to {@code /new} instead of {@code /placed}. */
    final void changeRoute(String subscription) throws IOException {
        Files.writeString(folder.resolve("subscription.yaml"), subscription.replace("/placed", "/new"));
        await().atMost(LIMIT)
                .until(() -> runtime().client(RawPublishClient.class).subscriptions().stream()
                        .anyMatch(changed -> changed.routes().get(1).path().equals("/new")));
    }

    final ManagedRuntime runtime() {
        return Objects.requireNonNull(runtime);
    }

    final void publish(String topic, Object event, PublishOptions options) {
        runtime().client(PublishClient.class).blocking().publish("pubsub", topic, event, options);
    }

    final List<String> topics() {
        return published.stream().map(BrokerMessage::topic).toList();
    }

    @Override
    public Mono<InvokeResponse> invoke(InvokeRequest request) {
        if (request.method().equals("dapr/config")) {
            return Mono.just(response(404, ""));
        }
        if (request.verb().equals("GET")) {
            return Mono.fromSupplier(() -> {
                questions.incrementAndGet();
                String answer = responses.get(request.method());
                return response(answer == null ? 404 : listStatus, answer == null ? "" : answer);
            });
        }
        return request.body().toBytes(1 << 20).flatMap(body -> {
            String text = new String(body, StandardCharsets.UTF_8);
            requests.add(request.method() + " " + text);
            return delay.thenReturn(response(status, respond(request.method(), text)))
                    .doOnCancel(() -> cancelled = true);
        });
    }

    /** The body of the response to an event. */
    String respond(String path, String request) {
        return responses.getOrDefault(path, "");
    }

    private static final class NoReloadListener implements ReloadListener {

        @Override
        public void restartNeeded(List<ResourceChange> changes) {}

        @Override
        public void componentFailed(Throwable failure) {}
    }

    private static InvokeResponse response(int status, String text) {
        String type = text.startsWith("<") ? "text/html;charset=UTF-8" : "application/json";
        return new InvokeResponse(
                status, MessageHeaders.of("content-type", type), MessageBody.of(text.getBytes(StandardCharsets.UTF_8)));
    }

    @Override
    public String type() {
        return "pubsub.test";
    }

    @Override
    public List<MetadataField> fields() {
        return List.of(MetadataField.string("consumerID"));
    }

    @Override
    public MessageBroker create(ComponentContext context) {
        return new MessageBroker() {
            @Override
            public boolean redelivers() {
                return redelivers;
            }

            @Override
            public Mono<Void> publish(BrokerMessage message) {
                return Mono.fromRunnable(() -> {
                    published.add(message);
                    if (message.topic().equals(full)) {
                        throw new IllegalStateException("the topic is full");
                    }
                    messages.tryEmitNext(message);
                });
            }

            @Override
            public Mono<Void> createGroup(String topic, String group) {
                return Mono.fromRunnable(() -> steps.add("group " + group + " of " + topic));
            }

            @Override
            public Mono<Void> subscribe(SubscribeRequest request, MessageHandler handler) {
                Flux<BrokerMessage> ofTopic = messages.asFlux()
                        .filter(message ->
                                request.topic().equals("#") || message.topic().equals(request.topic()));
                return ofTopic.takeUntilOther(request.stop())
                        .flatMap(message -> handler.handle(message).onErrorComplete())
                        .then()
                        .doFirst(() -> steps.add("subscribed"))
                        .doOnTerminate(() -> steps.add("unsubscribed"));
            }

            @Override
            public Mono<Void> close() {
                return Mono.fromRunnable(() -> steps.add("closed"));
            }
        };
    }
}
