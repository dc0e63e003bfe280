package dev.inlay.component.local.internal.configuration;

import static dev.inlay.testkit.internal.component.Calls.await;
import static dev.inlay.testkit.internal.component.Calls.failureOf;
import static dev.inlay.testkit.internal.component.Calls.result;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inlay.RuntimeOptions;
import dev.inlay.component.ComponentContext;
import dev.inlay.component.ComponentFactory;
import dev.inlay.component.MetadataField;
import dev.inlay.configuration.ConfigurationClient;
import dev.inlay.configuration.ConfigurationItem;
import dev.inlay.configuration.ConfigurationStore;
import dev.inlay.internal.app.AppHealth;
import dev.inlay.internal.boot.ManagedRuntime;
import dev.inlay.internal.boot.RuntimeBuilder;
import dev.inlay.internal.component.reload.ReloadListener;
import dev.inlay.internal.component.reload.ResourceChange;
import dev.inlay.internal.configuration.ApiSubscriptions;
import dev.inlay.internal.telemetry.ComponentObservation;
import dev.inlay.internal.telemetry.Telemetry;
import dev.inlay.message.InvokeResponse;
import dev.inlay.message.MessageBody;
import dev.inlay.message.MessageHeaders;
import dev.inlay.testkit.internal.component.Calls;
import dev.inlay.time.TimeSource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.test.scheduler.VirtualTimeScheduler;
import reactor.test.subscriber.TestSubscriber;

/** The building block on a store whose connection a test can break, in virtual time. */
class ConfigurationClientTests {

    private static final ConfigurationItem ONE = ConfigurationItem.of("1");
    private static final ConfigurationItem TWO = ConfigurationItem.of("2");

    private final VirtualTimeScheduler time = VirtualTimeScheduler.create();
    private final InMemoryConfigurationStore server = new InMemoryConfigurationStore();
    private final Network network = new Network();
    private final List<String> observed = new CopyOnWriteArrayList<>();
    private final Path folder;
    private final ManagedRuntime runtime;
    private final ConfigurationClient client;

    ConfigurationClientTests(@TempDir Path folder) throws IOException {
        this.folder = folder;
        writeManifests("first");
        runtime = new RuntimeBuilder(
                        RuntimeOptions.of("shop").withHostAddress("127.0.0.1").withResourcesPaths(List.of(folder)))
                .time(TimeSource.of(time))
                .factories(List.of(network))
                .hotReload(network, Duration.ofMinutes(1))
                .telemetry(new Telemetry() {
                    @Override
                    public <T> Mono<T> observeComponent(
                            ComponentObservation observation, String name, String operation, Supplier<Mono<T>> call) {
                        observed.add(observation.metric().name() + " " + name + " " + operation);
                        return call.get();
                    }
                })
                .build();
        await(runtime.start());
        client = runtime.client(ConfigurationClient.class);
    }

    /** The init timeout is long, because a reload initializes the store on another thread while the test advances virtual time. */
    private void writeManifests(String address) throws IOException {
        Path draft = Files.writeString(folder.resolve("config.draft"), """
                apiVersion: dapr.io/v1alpha1
                kind: Component
                metadata: {name: config}
                spec: {type: configuration.test, version: v1, initTimeout: 24h, metadata: [{name: address, value: %s}]}
                ---
                apiVersion: dapr.io/v1alpha1
                kind: Component
                metadata: {name: retried}
                spec: {type: configuration.test, version: v1}
                ---
                apiVersion: dapr.io/v1alpha1
                kind: Resiliency
                metadata: {name: retries}
                spec:
                  policies: {retries: {twice: {policy: constant, duration: 1s, maxRetries: 2}}}
                  targets: {components: {retried: {outbound: {retry: twice}, inbound: {retry: twice}}}}
                """.formatted(address));
        Files.move(draft, folder.resolve("config.yaml"), StandardCopyOption.ATOMIC_MOVE);
    }

    @AfterEach
    void stop() {
        runtime.stop().block(Calls.TIMEOUT);
    }

    private static <T> TestSubscriber<T> all(Flux<T> subscription) {
        TestSubscriber<T> subscriber = TestSubscriber.create();
        subscription.subscribe(subscriber);
        return subscriber;
    }

    private void passUntil(Callable<Boolean> condition) {
        Awaitility.await()
                .atMost(Calls.TIMEOUT)
                .pollInterval(Duration.ofMillis(2))
                .until(() -> {
                    time.advanceTimeBy(Duration.ofSeconds(1));
                    return condition.call();
                });
    }

    @Test
    void aSubscriberGetsTheCurrentItemsAndThenOnlyRealChangesOfItsKeys() {
        server.set("a", ONE);
        var subscriber = all(client.subscribe("config", "a", "b"));

        server.set("a", ONE);
        server.set("other", ONE);
        server.set("b", TWO);
        server.set("a", ConfigurationItem.DELETED);

        assertThat(subscriber.getReceivedOnNext())
                .containsExactly(Map.of("a", ONE), Map.of("b", TWO), Map.of("a", ConfigurationItem.DELETED));
        assertThat(result(client.get("config"))).containsOnlyKeys("b", "other");
        assertThat(observed).containsExactly("configuration config subscribe", "configuration config get");
    }

    @Test
    void nothingIsReadForASlowSubscriberWhoThenGetsTheLastValues() {
        server.set("deleted", ONE);
        TestSubscriber<Map<String, ConfigurationItem>> slow =
                TestSubscriber.builder().initialRequest(1).build();
        client.subscribe("config").subscribe(slow);
        int reads = network.reads.get();

        // More keys than may wait.
        for (int i = 0; i < 6_000; i++) {
            server.set("key" + i % 3_000, i < 3_000 ? ONE : TWO);
        }
        server.set("deleted", ConfigurationItem.DELETED);
        assertThat(network.reads).hasValue(reads);
        slow.request(10);

        assertThat(slow.getReceivedOnNext())
                .hasSize(2)
                .last()
                .satisfies(changed -> assertThat(changed)
                        .hasSize(3_001)
                        .doesNotContainValue(ONE)
                        .containsEntry("deleted", ConfigurationItem.DELETED));
    }

    @Test
    void changesDuringALostConnectionOrAFailedReadArriveAfterIt() {
        server.set("same", ONE);
        var subscriber = all(client.subscribe("config"));

        network.failures.set(5);
        network.cuts.tryEmitNext(true);
        server.set("a", ONE);
        passUntil(() -> subscriber.getReceivedOnNext().size() == 2);
        network.failures.set(1);
        server.set("a", TWO);
        passUntil(() -> subscriber.getReceivedOnNext().size() == 3);

        assertThat(subscriber.getReceivedOnNext())
                .containsExactly(Map.of("same", ONE), Map.of("a", ONE), Map.of("a", TWO));
        assertThat(network.watches).hasValue(1);
    }

    @Test
    void aSubscriptionSurvivesTheReloadOfItsStore() throws IOException {
        server.set("a", ONE);
        var subscriber = all(client.subscribe("config"));
        network.second.set("b", TWO);

        writeManifests("second");
        passUntil(() -> subscriber.getReceivedOnNext().size() == 2);
        network.second.set("b", ONE);

        passUntil(() -> subscriber.getReceivedOnNext().size() == 3);
        assertThat(subscriber.getReceivedOnNext())
                .containsExactly(Map.of("a", ONE), Map.of("a", ConfigurationItem.DELETED, "b", TWO), Map.of("b", ONE));
        assertThat(network.watches).hasValue(1);
    }

    @Test
    void aStartThatFailsIsAnErrorUnlessThePolicyRetriesIt() {
        network.failures.set(1);
        assertThat(failureOf(client.subscribe("config", "a", "b").next()))
                .hasMessage("could not subscribe to the configuration store 'config': unreachable");
        network.failures.set(1);
        assertThat(failureOf(client.get("config")))
                .hasMessage("could not read from the configuration store 'config': unreachable");

        network.failures.set(2);
        var subscriber = all(client.subscribe("retried"));
        passUntil(() -> subscriber.getReceivedOnNext().size() == 1);
        assertThat(network.watches).hasValue(1);

        subscriber.cancel();
        time.advanceTimeBy(Duration.ofSeconds(10));
        assertThat(network.watches).hasValue(0);
    }

    @Test
    void subscriptionsAreLimitedAndCompleteWhenTheRuntimeStops() {
        var subscribers = Stream.generate(() -> all(client.subscribe("config")))
                .limit(1_000)
                .toList();
        assertThat(failureOf(client.subscribe("config").next())).hasMessageContaining("1000 subscriptions already");

        subscribers.get(0).cancel();
        assertThat(result(client.subscribe("config").next())).isEmpty();

        runtime.stop().block(Calls.TIMEOUT);
        assertThat(subscribers.subList(1, 1_000)).allMatch(TestSubscriber::isTerminatedComplete);
        assertThat(network.watches).hasValue(0);
    }

    @Test
    void aBlockingListenerStartsOnTheCallersThreadAndOutlivesItsOwnFailure() {
        Thread caller = Thread.currentThread();
        List<Boolean> onCaller = new CopyOnWriteArrayList<>();
        try (var unused = client.blocking().subscribe("config", List.of("a"), items -> {
            onCaller.add(Thread.currentThread().equals(caller));
            if (ONE.equals(items.get("a"))) {
                throw new IllegalStateException("of the listener");
            }
        })) {
            server.set("a", ONE);
            passUntil(() -> onCaller.size() == 2);
            server.set("a", TWO);
            passUntil(() -> onCaller.size() == 3);
        }

        assertThat(onCaller).containsExactly(true, false, false);
        assertThat(network.watches).hasValue(0);
        assertThatThrownBy(() -> client.blocking().subscribe("other", List.of(), items -> {}))
                .hasMessage(
                        "could not subscribe to the configuration store 'other': there is no such component as 'other' (there are: config, retried)");
    }

    @Test
    void theApplicationGetsEachKeyAtItsRouteOnceItIsHealthyAndRetriesFollowThePolicy() {
        ApiSubscriptions api = runtime.client(ApiSubscriptions.class);
        assertThat(failureOf(api.deliver("retried", List.of(), Map.of(), false)))
                .hasMessage("app channel is not initialized. cannot subscribe to configuration updates");
        String id = result(api.deliver("retried", List.of(), Map.of(), true));
        List<String> calls = new CopyOnWriteArrayList<>();
        await(runtime.serve(request -> {
            if (!request.method().startsWith("configuration/")) {
                return Mono.just(new InvokeResponse(404, MessageHeaders.empty(), MessageBody.empty()));
            }
            return request.body().toBytes(1024).map(body -> {
                calls.add(request.method() + " "
                        + new String(body, UTF_8).replace(id, "ID").replace('"', '\''));
                return new InvokeResponse(calls.size() == 1 ? 503 : 200, MessageHeaders.empty(), MessageBody.empty());
            });
        }));
        server.set("a/b c", new ConfigurationItem("1", "7", Map.of()));
        assertThat(calls).isEmpty();

        await(runtime.startInbound(AppHealth.alwaysHealthy()));
        server.set("../../admin", ONE);
        passUntil(() -> calls.size() == 3);
        server.set("a/b c", ConfigurationItem.DELETED);
        await(api.endDelivery("retried", id));
        server.set("late", ONE);

        String first = "configuration/retried/a/b%20c {'id':'ID','items':{'a/b c':{'value':'1','version':'7'}}}";
        assertThat(calls)
                .containsExactly(
                        first,
                        first,
                        "configuration/retried/%2E%2E%2F%2E%2E%2Fadmin {'id':'ID','items':{'../../admin':{'value':'1'}}}",
                        "configuration/retried/a/b%20c {'id':'ID','items':{'a/b c':{}}}");
        assertThat(observed).contains("configuration retried unsubscribe");
    }

    /** Leads to one of two servers. */
    private final class Network implements ComponentFactory, ReloadListener {

        final InMemoryConfigurationStore second = new InMemoryConfigurationStore();
        final AtomicInteger failures = new AtomicInteger();
        final AtomicInteger reads = new AtomicInteger();
        final AtomicInteger watches = new AtomicInteger();
        final Sinks.Many<Boolean> cuts = Sinks.many().multicast().directBestEffort();

        @Override
        public String type() {
            return "configuration.test";
        }

        @Override
        public List<MetadataField> fields() {
            return List.of(MetadataField.string("address"));
        }

        private Mono<Void> reach() {
            return Mono.defer(() -> failures.getAndUpdate(left -> Math.max(0, left - 1)) > 0
                    ? Mono.error(new IOException("unreachable"))
                    : Mono.empty());
        }

        @Override
        public ConfigurationStore create(ComponentContext context) {
            ConfigurationStore target = "second".equals(context.metadata().find("address")) ? second : server;
            return new ConfigurationStore() {
                @Override
                public Mono<Map<String, ConfigurationItem>> get(Set<String> keys, Map<String, String> metadata) {
                    return reach().doFirst(reads::incrementAndGet).then(target.get(keys, metadata));
                }

                @Override
                public Flux<Set<String>> watch(Set<String> keys, Map<String, String> metadata) {
                    return Flux.using(
                            watches::incrementAndGet,
                            count -> reach().thenMany(target.watch(keys, metadata))
                                    .takeUntilOther(cuts.asFlux()),
                            count -> watches.decrementAndGet());
                }
            };
        }

        @Override
        public void restartNeeded(List<ResourceChange> changes) {
            throw new AssertionError(changes);
        }

        @Override
        public void componentFailed(Throwable failure) {
            throw new AssertionError(failure);
        }
    }
}
