package dev.inlay.component.local.internal.pubsub;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

import dev.inlay.RuntimeOptions;
import dev.inlay.codec.JsonCodec;
import dev.inlay.codec.TypeRef;
import dev.inlay.component.ComponentContext;
import dev.inlay.component.ComponentFactory;
import dev.inlay.component.MetadataField;
import dev.inlay.component.local.internal.secret.FileSecretStoreFactory;
import dev.inlay.component.local.internal.state.InMemoryStateStoreFactory;
import dev.inlay.error.InlayException;
import dev.inlay.error.PubsubError;
import dev.inlay.internal.app.AppChannel;
import dev.inlay.internal.app.AppHealth;
import dev.inlay.internal.boot.ManagedRuntime;
import dev.inlay.internal.boot.RuntimeBuilder;
import dev.inlay.internal.component.reload.ReloadListener;
import dev.inlay.internal.component.reload.ResourceChange;
import dev.inlay.internal.pubsub.RawPublishClient;
import dev.inlay.internal.state.RawStateClient;
import dev.inlay.message.InvokeRequest;
import dev.inlay.message.InvokeResponse;
import dev.inlay.message.MessageBody;
import dev.inlay.message.MessageHeaders;
import dev.inlay.pubsub.BrokerMessage;
import dev.inlay.pubsub.MessageBroker;
import dev.inlay.pubsub.PublishRequest;
import dev.inlay.pubsub.SubscribeRequest;
import dev.inlay.state.EtagMismatchException;
import dev.inlay.state.StateValue;
import dev.inlay.state.StoreDelete;
import dev.inlay.state.StoreGet;
import dev.inlay.state.StoreOperation;
import dev.inlay.state.StoreSet;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import reactor.core.publisher.Mono;

/** State transactions that publish events, in a whole runtime. The keys of the store have no prefix, so all can be seen. */
class OutboxTests implements AppChannel {

    private static final Duration LIMIT = Duration.ofSeconds(20);
    private static final String MANIFESTS = """
        apiVersion: dapr.io/v1alpha1
        kind: Component
        metadata: {name: statestore}
        spec:
          type: state.in-memory
          version: v1
          metadata:
          - {name: keyPrefix, value: none}
          - {name: outboxPublishPubsub, value: pubsub}
          - {name: outboxPublishTopic, value: orders}
          %s
        auth: {secretStore: secrets}
        ---
        apiVersion: dapr.io/v1alpha1
        kind: Component
        metadata: {name: secrets}
        spec:
          type: secretstores.local.file
          version: v1
          metadata:
          - {name: secretsFile, value: %s}
        ---
        apiVersion: dapr.io/v1alpha1
        kind: Component
        metadata: {name: pubsub}
        spec: {type: pubsub.in-memory, version: v1}
        ---
        apiVersion: dapr.io/v1alpha1
        kind: Component
        metadata: {name: unreachable}
        spec: {type: pubsub.unreachable, version: v1}
        ---
        apiVersion: dapr.io/v2alpha1
        kind: Subscription
        metadata: {name: orders}
        spec: {pubsubname: pubsub, topic: orders, routes: {default: /orders}}
        """;

    private final List<Map<String, Object>> events = new CopyOnWriteArrayList<>();
    private @Nullable ManagedRuntime runtime;

    @TempDir
    Path folder;

    @AfterEach
    void stop() {
        if (runtime != null) {
            runtime.stop().block(LIMIT);
        }
    }

    @Test
    void each_written_value_becomes_an_event() throws IOException {
        start("");
        transact(
                set("1", "\"new\"", Map.of("shop", "a", "id", "b", "data", "c")),
                set("2", "{\"number\":1.10}", Map.of()));

        await().atMost(LIMIT).until(() -> events.size() == 2);
        assertThat(events.get(0))
                .containsEntry("data", "new")
                .containsEntry("datacontenttype", "text/plain")
                .containsEntry("shop", "a")
                .containsEntry("source", "shop")
                .containsEntry("topic", "orders")
                .containsEntry("pubsubname", "pubsub");
        assertThat(String.valueOf(events.get(0).get("id"))).startsWith("outbox-");
        assertThat(events.get(1))
                .containsEntry("data", Map.of("number", 1.1))
                .containsEntry("datacontenttype", "application/json");
        awaitKeys("1", "2");
    }

    @Test
    void a_projection_is_published_instead_of_the_value() throws IOException {
        start("");
        transact(
                set("1", "\"secret\"", Map.of("kind", "order")),
                set("1", "\"public\"", Map.of("outbox.projection", "true")));

        await().atMost(LIMIT).until(() -> events.size() == 1);
        assertThat(events.get(0)).containsEntry("data", "public").containsEntry("kind", "order");
        assertThat(state().get(new StoreGet("1")).block(LIMIT))
                .satisfies(
                        stored -> assertThat(stored.value().bytes()).asString().isEqualTo("\"secret\""));
    }

    @Test
    void a_rejected_transaction_publishes_nothing_and_leaves_nothing() throws IOException {
        start("");
        StoreSet outdated = set("1", "1", Map.of());
        assertThatExceptionOfType(EtagMismatchException.class)
                .isThrownBy(() -> transact(
                        set("2", "2", Map.of()),
                        new StoreSet(
                                outdated.key(),
                                outdated.value(),
                                "77",
                                outdated.concurrency(),
                                outdated.consistency(),
                                null,
                                Map.of())));

        transact(set("3", "3", Map.of()));
        await().atMost(LIMIT).until(() -> events.size() == 1);
        assertThat(events.get(0)).containsEntry("data", "3");
        awaitKeys("3");
    }

    @Test
    void deleting_publishes_nothing() throws IOException {
        start("");
        transact(new StoreDelete("1"));
        transact(set("2", "2", Map.of()));

        await().atMost(LIMIT).until(() -> events.size() == 1);
        assertThat(events.get(0)).containsEntry("data", "2");
    }

    @Test
    void without_the_broker_nothing_is_written() throws IOException {
        start("- {name: outboxPubsub, value: unreachable}");

        assertThatExceptionOfType(InlayException.class)
                .isThrownBy(() -> transact(set("1", "1", Map.of())))
                .withMessage("error while publishing outbox message: connection refused")
                .satisfies(error -> assertThat(error.code()).isEqualTo(PubsubError.OUTBOX));
        assertThat(state().get(new StoreGet("1")).block(LIMIT)).isNull();
    }

    @Test
    void encrypted_values_are_published_as_plain_text() throws IOException {
        start("- {name: primaryEncryptionKey, secretKeyRef: {name: key, key: key}}");
        transact(set("1", "\"new\"", Map.of()));

        await().atMost(LIMIT).until(() -> events.size() == 1);
        assertThat(events.get(0)).containsEntry("data", "new");
        awaitKeys("1");
    }

    @Test
    void events_of_an_instance_that_runs_dapr_are_published() throws IOException {
        start("");
        // What Dapr 1.18 sends to its internal topic; its transaction has written the id as a key.
        state().set(set("outbox-7", "0", Map.of())).block(LIMIT);
        String event = """
            {"data":"new","datacontenttype":"text/plain","id":"outbox-7","pubsubname":"pubsub","source":"shop",\
            "specversion":"1.0","time":"2026-01-02T03:04:05+01:00","topic":"","traceid":"","traceparent":"",\
            "tracestate":"","type":"com.dapr.event.sent"}\
            """;
        runtime()
                .client(RawPublishClient.class)
                .publish(new PublishRequest(
                        "pubsub",
                        "defaultshopordersoutbox",
                        event.getBytes(StandardCharsets.UTF_8),
                        "application/cloudevents+json",
                        Map.of(),
                        MessageHeaders.empty()))
                .block(LIMIT);

        await().atMost(LIMIT).until(() -> events.size() == 1);
        assertThat(events.get(0)).containsEntry("id", "outbox-7").containsEntry("topic", "orders");
        awaitKeys();
    }

    @Test
    void a_topic_that_a_reload_sets_gets_the_events() throws IOException {
        // With a secret, the new version of the store is ready only after the reload has ended.
        String key = "- {name: primaryEncryptionKey, secretKeyRef: {name: key, key: key}}";
        write(MANIFESTS.replace("outboxPublishTopic, value: orders", "outboxPublishTopic, value: other"), key);
        start(builder -> builder.hotReload(new FailOnRestart(), Duration.ofMillis(50)));
        write(MANIFESTS, key);
        await().atMost(LIMIT).ignoreExceptions().until(() -> {
            transact(set("1", "1", Map.of()));
            return !events.isEmpty();
        });
        assertThat(events.get(0)).containsEntry("topic", "orders");
    }

    private static final class FailOnRestart implements ReloadListener {

        @Override
        public void restartNeeded(List<ResourceChange> changes) {
            throw new AssertionError(changes);
        }

        @Override
        public void componentFailed(Throwable failure) {
            throw new AssertionError(failure);
        }
    }

    private void start(String metadata) throws IOException {
        write(MANIFESTS, metadata);
        start(UnaryOperator.identity());
    }

    /** Atomically, because a reload may read the files at any time. */
    private void write(String manifests, String metadata) throws IOException {
        Path secrets = folder.resolve("secrets.json");
        if (!Files.exists(secrets)) {
            Files.writeString(secrets, "{\"key\":\"000102030405060708090a0b0c0d0e0f\"}");
        }
        Path draft = Files.writeString(folder.resolve("draft"), manifests.formatted(metadata, secrets));
        Files.move(draft, folder.resolve("manifests.yaml"), StandardCopyOption.ATOMIC_MOVE);
    }

    private void start(UnaryOperator<RuntimeBuilder> customizer) {
        ManagedRuntime started = customizer
                .apply(new RuntimeBuilder(
                        RuntimeOptions.of("shop").withHostAddress("127.0.0.1").withResourcesPaths(List.of(folder))))
                .factories(List.of(
                        new InMemoryStateStoreFactory(),
                        new InMemoryBrokerFactory(),
                        new UnreachableFactory(),
                        new FileSecretStoreFactory()))
                .build();
        runtime = started;
        started.start().block(LIMIT);
        started.serve(this).block(LIMIT);
        started.startInbound(AppHealth.alwaysHealthy()).block(LIMIT);
    }

    private ManagedRuntime runtime() {
        return Objects.requireNonNull(runtime);
    }

    private RawStateClient state() {
        return runtime().client(RawStateClient.class);
    }

    private void transact(StoreOperation... operations) {
        state().transact(List.of(operations), Map.of()).block(LIMIT);
    }

    private static StoreSet set(String key, String json, Map<String, String> metadata) {
        StoreSet plain = new StoreSet(key, StateValue.json(json.getBytes(StandardCharsets.UTF_8)));
        return new StoreSet(key, plain.value(), null, plain.concurrency(), plain.consistency(), null, metadata);
    }

    /** Waits until the store has no other keys. */
    private void awaitKeys(String... keys) {
        await().atMost(LIMIT)
                .until(() -> List.of(keys).equals(state().keys("", 100).block(LIMIT)));
    }

    @Override
    public Mono<InvokeResponse> invoke(InvokeRequest request) {
        if (!request.method().equals("orders")) {
            return Mono.just(new InvokeResponse(404, MessageHeaders.empty(), MessageBody.empty()));
        }
        return request.body().toBytes(1 << 20).map(body -> {
            events.add(Objects.requireNonNull(
                    JsonCodec.standard().decode(body, new TypeRef<Map<String, Object>>() {}.type())));
            return new InvokeResponse(200, MessageHeaders.empty(), MessageBody.empty());
        });
    }

    /** A broker that cannot be reached. */
    private static final class UnreachableFactory implements ComponentFactory {

        @Override
        public String type() {
            return "pubsub.unreachable";
        }

        @Override
        public List<MetadataField> fields() {
            return List.of();
        }

        @Override
        public MessageBroker create(ComponentContext context) {
            return new MessageBroker() {
                @Override
                public Mono<Void> publish(BrokerMessage message) {
                    return Mono.error(new IOException("connection refused"));
                }

                @Override
                public Mono<Void> subscribe(SubscribeRequest request, MessageHandler handler) {
                    return Mono.error(new IOException("connection refused"));
                }
            };
        }
    }
}
