package dev.inlay.internal.actor.typed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.inlay.RuntimeOptions;
import dev.inlay.actor.ActorKey;
import dev.inlay.component.ComponentManifest;
import dev.inlay.component.ResourceSource;
import dev.inlay.error.ActorError;
import dev.inlay.error.InlayException;
import dev.inlay.internal.actor.ActorRuntimeStatus;
import dev.inlay.internal.actor.ActorTimer;
import dev.inlay.internal.actor.RawActorClient;
import dev.inlay.internal.actor.RawActorClient.StateChange;
import dev.inlay.internal.actor.SharedStateStore;
import dev.inlay.internal.app.AppChannel;
import dev.inlay.internal.app.AppHealth;
import dev.inlay.internal.app.ReminderData;
import dev.inlay.internal.boot.ManagedRuntime;
import dev.inlay.internal.boot.RuntimeBuilder;
import dev.inlay.internal.peer.ActorReminder;
import dev.inlay.internal.peer.IncomingActorCalls;
import dev.inlay.internal.schedule.FailedTrigger;
import dev.inlay.internal.schedule.FailedTriggers;
import dev.inlay.internal.schedule.JobData;
import dev.inlay.internal.schedule.JobKey;
import dev.inlay.internal.schedule.JobSpec;
import dev.inlay.internal.schedule.JobTarget;
import dev.inlay.internal.telemetry.ActorListener;
import dev.inlay.internal.telemetry.ObservedTelemetry;
import dev.inlay.internal.telemetry.Telemetry;
import dev.inlay.message.InvokeRequest;
import dev.inlay.message.InvokeResponse;
import dev.inlay.message.MessageBody;
import dev.inlay.message.MessageHeaders;
import dev.inlay.scheduler.FailurePolicy;
import dev.inlay.state.StateValue;
import io.micrometer.observation.tck.TestObservationRegistry;
import io.micrometer.observation.tck.TestObservationRegistryAssert;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

/** Whole runtimes whose applications host actors by HTTP. All actors are in the same process as their caller. */
class ActorBlockTests {

    private static final Duration LIMIT = Duration.ofSeconds(20);
    private static final ActorKey ACTOR = new ActorKey("Cart", "42");
    private static final String CONFIGURATION = "{\"entities\":[\"Cart\"],\"drainOngoingCallTimeout\":\"100ms\"}";

    @TempDir
    private Path resources;

    private final SharedStateStore store = new SharedStateStore();
    private final List<ManagedRuntime> runtimes = new ArrayList<>();
    private final List<String> requests = new CopyOnWriteArrayList<>();
    private final Map<String, Function<InvokeRequest, Mono<InvokeResponse>>> methods = new ConcurrentHashMap<>();

    @AfterEach
    void stop() {
        runtimes.forEach(runtime -> runtime.stop().block(LIMIT));
    }

    private ManagedRuntime start(String configuration) {
        return start(configuration, Telemetry.none());
    }

    private ManagedRuntime start(String configuration, Telemetry telemetry) {
        return start(configuration, telemetry, AppHealth.alwaysHealthy());
    }

    private ManagedRuntime start(String configuration, Telemetry telemetry, AppHealth health) {
        AppChannel application = request -> {
            if (request.method().equals("dapr/config")) {
                return Mono.just(response(200, configuration));
            }
            requests.add(request.verb() + " " + request.method());
            String method = request.method().substring(request.method().lastIndexOf('/') + 1);
            return methods.getOrDefault(method, any -> Mono.just(response(200, "\"done\"")))
                    .apply(request);
        };
        ManagedRuntime runtime = new RuntimeBuilder(
                        RuntimeOptions.of("shop").withHostAddress("127.0.0.1").withResourcesPaths(List.of(resources)))
                .withoutSecondInstanceProbe()
                .factories(List.of(store))
                .telemetry(telemetry)
                .component(ComponentManifest.of(
                        "statestore",
                        "state.shared",
                        "v1",
                        Map.of("actorStateStore", "true"),
                        ResourceSource.of("the test")))
                .build();
        runtimes.add(runtime);
        runtime.start()
                .then(runtime.serve(application))
                .then(runtime.startInbound(health))
                .block(LIMIT);
        return runtime;
    }

    private static InvokeResponse response(int status, String body) {
        return new InvokeResponse(
                status, MessageHeaders.empty(), MessageBody.of(body.getBytes(StandardCharsets.UTF_8)));
    }

    private static Mono<String> invoke(ManagedRuntime runtime, ActorKey actor, String method) {
        return runtime.client(RawActorClient.class)
                .invoke(actor, new InvokeRequest("", "POST", method))
                .flatMap(response -> response.body().toBytes(1 << 20))
                .map(bytes -> new String(bytes, StandardCharsets.UTF_8));
    }

    private static StateChange set(String key, String value) {
        return set(key, value, null);
    }

    private static StateChange set(String key, String value, @Nullable String etag) {
        return new StateChange(key, StateValue.json(value.getBytes(StandardCharsets.UTF_8)), etag, Map.of());
    }

    private static void assertFails(ActorError code, ThrowingCallable call) {
        assertThatExceptionOfType(InlayException.class)
                .isThrownBy(call)
                .satisfies(error -> assertThat(error.code()).isEqualTo(code));
    }

    @Test
    void actorsAreInitializingUntilTheApplicationIsHealthy() {
        Sinks.Many<Boolean> states = Sinks.many().replay().latestOrDefault(false);
        AppHealth health = new AppHealth() {
            @Override
            public boolean isHealthy() {
                return false;
            }

            @Override
            public Flux<Boolean> states() {
                return states.asFlux();
            }
        };
        ManagedRuntime runtime = start(CONFIGURATION, Telemetry.none(), health);
        RawActorClient actors = runtime.client(RawActorClient.class);
        assertThat(actors.status().phase()).isEqualTo(ActorRuntimeStatus.Phase.INITIALIZING);
        states.tryEmitNext(true);
        await().atMost(LIMIT).until(() -> actors.status().phase() == ActorRuntimeStatus.Phase.RUNNING);
    }

    @Test
    void anActorEndsIfASaveWasCancelledThatTheStoreMayStillExecute() {
        ManagedRuntime runtime = start(CONFIGURATION);
        RawActorClient actors = runtime.client(RawActorClient.class);
        invoke(runtime, ACTOR, "add").block(LIMIT);
        actors.changeState(ACTOR, List.of(set("a", "1"), set("b", "1"))).block(LIMIT);
        Runnable transaction = store.delayNext();
        actors.changeState(ACTOR, List.of(set("a", "2"), set("b", "2")))
                .subscribe()
                .dispose();
        await().atMost(LIMIT).until(() -> requests.stream().anyMatch(request -> request.startsWith("DELETE")));
        invoke(runtime, ACTOR, "add").block(LIMIT);
        actors.changeState(ACTOR, List.of(set("a", "3"))).block(LIMIT);
        assertThatThrownBy(transaction::run).hasMessageContaining("");
        assertThat(store.text("shop||Cart||42||b")).isEqualTo("1");
    }

    @Test
    void aCallReachesTheActorAtItsRoute() {
        ManagedRuntime runtime = start(CONFIGURATION);
        assertThat(invoke(runtime, ACTOR, "add").block(LIMIT)).isEqualTo("\"done\"");
        assertThat(requests).containsExactly("PUT actors/Cart/42/method/add");
        assertThat(runtime.client(RawActorClient.class).status().activeActors()).isEqualTo(Map.of("Cart", 1));
    }

    @Test
    void callsOfOneActorWaitForEachOtherAndThoseOfOthersDoNot() {
        ManagedRuntime runtime = start(CONFIGURATION);
        Sinks.One<InvokeResponse> pending = Sinks.one();
        methods.put("slow", request -> pending.asMono());
        Mono<String> slow = invoke(runtime, ACTOR, "slow").cache();
        slow.subscribe();
        Mono<String> next = invoke(runtime, ACTOR, "next").cache();
        next.subscribe();
        invoke(runtime, new ActorKey("Cart", "43"), "next").block(LIMIT);
        assertThat(requests).containsExactly("PUT actors/Cart/42/method/slow", "PUT actors/Cart/43/method/next");

        pending.tryEmitValue(response(200, "\"late\""));
        assertThat(slow.block(LIMIT)).isEqualTo("\"late\"");
        assertThat(next.block(LIMIT)).isEqualTo("\"done\"");
    }

    @Test
    void stateIsKeptUnderTheKeysOfDapr() {
        ManagedRuntime runtime = start(CONFIGURATION);
        RawActorClient actors = runtime.client(RawActorClient.class);
        methods.put(
                "add",
                request -> actors.changeState(ACTOR, List.of(set("total", "7"))).thenReturn(response(200, "")));
        invoke(runtime, ACTOR, "add").block(LIMIT);

        assertThat(store.text("shop||Cart||42||total")).isEqualTo("7");
        assertThat(actors.getState(ACTOR, "total").block(LIMIT)).isNotNull();
        assertThat(actors.getState(ACTOR, "none").block(LIMIT)).isNull();
    }

    @Test
    void aChangeWithAnEtagNeedsTheValueThatHasIt() throws IOException {
        Files.writeString(resources.resolve("resiliency.yaml"), """
                apiVersion: dapr.io/v1alpha1
                kind: Resiliency
                metadata:
                  name: retries
                spec:
                  policies:
                    retries:
                      often: {policy: constant, duration: 1ms, maxRetries: 3}
                  targets:
                    components:
                      statestore: {outbound: {retry: often}}
                """);
        ManagedRuntime runtime = start(CONFIGURATION);
        RawActorClient actors = runtime.client(RawActorClient.class);
        increment(runtime);
        String etag = actors.getState(ACTOR, "total").block(LIMIT).etag();
        store.loseNextReply();
        actors.changeState(ACTOR, List.of(set("total", "7", etag))).block(LIMIT);
        assertThat(store.text("shop||Cart||42||total")).isEqualTo("7");

        assertFails(
                ActorError.STATE_SAVE,
                () -> actors.changeState(ACTOR, List.of(set("other", "1"), set("total", "8", etag)))
                        .block(LIMIT));
        assertThat(store.text("shop||Cart||42||total")).isEqualTo("7");
        assertThat(store.text("shop||Cart||42||other")).isNull();
    }

    @Test
    void stateCanBeChangedOnlyWhereTheActorIsActive() {
        RawActorClient actors = start(CONFIGURATION).client(RawActorClient.class);
        assertFails(
                ActorError.INSTANCE_MISSING,
                () -> actors.changeState(ACTOR, List.of(set("total", "7"))).block(LIMIT));
    }

    @Test
    void anActivationThatHasLostItsPlaceCannotWriteAndIsReplaced() {
        // Without placement, each runtime believes that the actor is here.
        ManagedRuntime first = start(CONFIGURATION);
        ManagedRuntime second = start(CONFIGURATION);
        increment(first);
        increment(second);
        assertThat(store.text("shop||Cart||42||total")).isEqualTo("2");

        assertThatExceptionOfType(InlayException.class)
                .isThrownBy(() -> write(first, "100"))
                .withMessageContaining("need a cluster")
                .satisfies(error -> assertThat(error.code()).isEqualTo(ActorError.ACTIVATION_LOST));
        assertThat(store.text("shop||Cart||42||total")).isEqualTo("2");
        await().atMost(LIMIT).until(() -> requests.contains("DELETE actors/Cart/42"));

        increment(first);
        assertThat(store.text("shop||Cart||42||total")).isEqualTo("3");
    }

    @Test
    void callsThatWaitForAnActivationThatHasLostItsPlaceAreMadeByTheNextOne() {
        ManagedRuntime first = start(CONFIGURATION);
        increment(first);
        ManagedRuntime second = start(CONFIGURATION);
        increment(second);

        Sinks.Empty<Void> begin = Sinks.empty();
        methods.put(
                "write",
                request -> begin.asMono()
                        .then(first.client(RawActorClient.class).changeState(ACTOR, List.of(set("total", "7"))))
                        .thenReturn(response(200, "")));
        Mono<String> lost = invoke(first, ACTOR, "write").cache();
        lost.subscribe(null, error -> {});
        Mono<String> waiting = invoke(first, ACTOR, "add").cache();
        waiting.subscribe(null, error -> {});
        begin.tryEmitEmpty();
        assertFails(ActorError.ACTIVATION_LOST, () -> lost.block(LIMIT));
        assertThat(waiting.block(LIMIT)).isEqualTo("\"done\"");
    }

    /** Reads and writes as an actor does that has no memory of its own. */
    private void increment(ManagedRuntime runtime) {
        RawActorClient actors = runtime.client(RawActorClient.class);
        methods.put(
                "increment",
                request -> actors.getState(ACTOR, "total")
                        .map(stored -> new String(stored.value().bytes(), StandardCharsets.UTF_8))
                        .defaultIfEmpty("0")
                        .flatMap(total ->
                                actors.changeState(ACTOR, List.of(set("total", "" + (Integer.parseInt(total) + 1)))))
                        .thenReturn(response(200, "")));
        invoke(runtime, ACTOR, "increment").block(LIMIT);
    }

    private static void write(ManagedRuntime runtime, String value) {
        runtime.client(RawActorClient.class)
                .changeState(ACTOR, List.of(set("total", value)))
                .block(LIMIT);
    }

    @Test
    void timersCallTheActorUntilItEndsThem() {
        ManagedRuntime runtime = start(CONFIGURATION);
        RawActorClient actors = runtime.client(RawActorClient.class);
        methods.put("tick", request -> actors.deleteTimer(ACTOR, "tick").thenReturn(response(200, "")));
        actors.createTimer(ACTOR, new ActorTimer("tick", "10ms", "10ms", "", "onTick", JobData.NONE))
                .block(LIMIT);

        await().atMost(LIMIT).until(() -> requests.contains("PUT actors/Cart/42/method/timer/tick"));
        assertThat(actors.listTimers(ACTOR).block(LIMIT)).isEmpty();
    }

    @Test
    void remindersCallTheActorWithTheirData() {
        ManagedRuntime runtime = start(CONFIGURATION);
        RawActorClient actors = runtime.client(RawActorClient.class);
        Sinks.One<String> received = Sinks.one();
        methods.put(
                "expire",
                request -> request.body().toBytes(1 << 20).map(body -> {
                    received.tryEmitValue(new String(body, StandardCharsets.UTF_8));
                    return response(200, "");
                }));
        JobKey key = new JobKey(JobTarget.actor("Cart", "42"), "expire");
        JobData data = ReminderData.ofJson("{\"reason\":7}".getBytes(StandardCharsets.UTF_8));
        actors.createReminder(new JobSpec(key, null, "10ms", null, null, data, null), true)
                .block(LIMIT);

        assertThat(received.asMono().block(LIMIT)).contains("\"data\":{\"reason\":7}");
        assertThat(requests).containsExactly("PUT actors/Cart/42/method/remind/expire");
        assertFails(
                ActorError.REMINDER_NON_HOSTED,
                () -> actors.deleteReminder(new ActorKey("Basket", "1"), "any").block(LIMIT));
    }

    @Test
    void anActorCanCancelAReminderThatAnotherInstanceHasPassedOn() {
        ManagedRuntime runtime = start(CONFIGURATION);
        methods.put(
                "expire",
                request -> Mono.just(new InvokeResponse(
                        200, MessageHeaders.of("X-Daprremindercancel", "true"), MessageBody.empty())));
        assertThatExceptionOfType(IllegalStateException.class)
                .isThrownBy(() -> runtime.client(IncomingActorCalls.class)
                        .remind(new ActorReminder("Cart", "42", "expire", "", new byte[0]))
                        .block(LIMIT))
                .withMessage("reminder has been canceled");
    }

    @Test
    void aRetriedReminderDoesNotCancelTheOneThatHasItsNameNow() {
        ManagedRuntime runtime = start(CONFIGURATION);
        RawActorClient actors = runtime.client(RawActorClient.class);
        FailedTriggers failed = runtime.client(FailedTriggers.class);
        JobKey key = new JobKey(JobTarget.actor("Cart", "42"), "expire");
        methods.put("expire", request -> Mono.just(response(500, "")));
        actors.createReminder(new JobSpec(key, null, "0s", null, null, JobData.NONE, new FailurePolicy.Drop()), true)
                .block(LIMIT);
        Flux<FailedTrigger> triggers = Mono.defer(() -> failed.list(1)).flatMapIterable(FailedTriggers.Page::triggers);
        await().atMost(LIMIT).until(() -> triggers.blockLast(LIMIT) != null);
        String kept = "shop||dapr.internal.jobs-failed||"
                + Objects.requireNonNull(triggers.blockLast(LIMIT)).id();
        await().atMost(LIMIT).until(() -> store.text(kept) != null);
        actors.createReminder(new JobSpec(key, null, "1h", null, null, JobData.NONE, null), true)
                .block(LIMIT);
        methods.put(
                "expire",
                request -> Mono.just(new InvokeResponse(
                        200, MessageHeaders.of("X-Daprremindercancel", "true"), MessageBody.empty())));

        failed.retry(null).block(LIMIT);
        await().atMost(LIMIT).until(() -> store.text(kept) == null);

        assertThat(actors.getReminder(ACTOR, "expire").block(LIMIT)).isNotNull();
    }

    @Test
    void theApplicationsErrorsAreThoseOfTheCall() {
        ManagedRuntime runtime = start(CONFIGURATION);
        methods.put("fail", request -> Mono.just(response(500, "out of stock")));
        methods.put("missing", request -> Mono.just(response(404, "")));
        assertThatExceptionOfType(InlayException.class)
                .isThrownBy(() -> invoke(runtime, ACTOR, "fail").block(LIMIT))
                .withMessage("error invoke actor method: error from actor service: (500) out of stock");
        assertThatExceptionOfType(InlayException.class)
                .isThrownBy(() -> invoke(runtime, ACTOR, "missing").block(LIMIT))
                .withMessage("error invoke actor method: actor method not found: actors/Cart/42/method/missing");
    }

    @Test
    void aCallWithinItsOwnChainIsAcceptedIfTheTypeIsReentrant() {
        ManagedRuntime runtime =
                start("{\"entities\":[\"Cart\"],\"reentrancy\":{\"enabled\":true,\"maxStackDepth\":2}}");
        RawActorClient actors = runtime.client(RawActorClient.class);
        methods.put("outer", request -> {
            InvokeRequest nested = new InvokeRequest("", "PUT", "inner").withHeaders(request.headers());
            return actors.invoke(ACTOR, nested);
        });
        methods.put("inner", request -> Mono.just(response(200, "inside")));
        assertThat(invoke(runtime, ACTOR, "outer").block(LIMIT)).isEqualTo("inside");

        methods.put("inner", methods.get("outer"));
        assertThatExceptionOfType(InlayException.class)
                .isThrownBy(() -> invoke(runtime, ACTOR, "outer").block(LIMIT))
                .withMessageContaining("maximum stack depth exceeded");
    }

    @Test
    void idleActorsAreDeactivated() {
        ManagedRuntime runtime = start("{\"entities\":[\"Cart\"],\"actorIdleTimeout\":\"100ms\"}");
        invoke(runtime, ACTOR, "add").block(LIMIT);
        await().atMost(LIMIT).until(() -> requests.contains("DELETE actors/Cart/42"));
        invoke(runtime, ACTOR, "add").block(LIMIT);
    }

    @Test
    void actorsAreMeasured() {
        Map<String, Integer> measured = new ConcurrentHashMap<>();
        ManagedRuntime runtime = start(CONFIGURATION, new CountingTelemetry(measured));
        RawActorClient actors = runtime.client(RawActorClient.class);
        Sinks.One<InvokeResponse> pending = Sinks.one();
        methods.put("slow", request -> pending.asMono());
        invoke(runtime, ACTOR, "slow").subscribe();
        Mono<String> next = invoke(runtime, ACTOR, "next").cache();
        next.subscribe();
        assertThat(measured).containsExactlyEntriesOf(Map.of("waiting", 1));

        pending.tryEmitValue(response(200, ""));
        next.block(LIMIT);
        actors.createTimer(ACTOR, new ActorTimer("tick", "10ms", "", "", "onTick", JobData.NONE))
                .block(LIMIT);
        JobKey reminder = new JobKey(JobTarget.actor("Cart", "42"), "expire");
        actors.createReminder(new JobSpec(reminder, null, "10ms", null, null, JobData.NONE, null), true)
                .block(LIMIT);
        await().atMost(LIMIT).until(() -> measured.containsKey("timer true") && measured.containsKey("reminder true"));
        runtime.stop().block(LIMIT);

        assertThat(measured)
                .isEqualTo(Map.of(
                        "waiting",
                        0,
                        "timers",
                        0,
                        "timer true",
                        1,
                        "reminder true",
                        1,
                        "moved",
                        1,
                        "deactivated true",
                        1));
    }

    private record CountingTelemetry(Map<String, Integer> measured) implements Telemetry, ActorListener {

        private void add(String what, int change) {
            measured.merge(what, change, Integer::sum);
        }

        @Override
        public ActorListener actorListener() {
            return this;
        }

        @Override
        public void waitingCallsChanged(String actorType, int change) {
            add("waiting", change);
        }

        @Override
        public void timersChanged(String actorType, int change) {
            add("timers", change);
        }

        @Override
        public void timerDelivered(String actorType, boolean isSuccess) {
            add("timer " + isSuccess, 1);
        }

        @Override
        public void reminderDelivered(String actorType, boolean isSuccess) {
            add("reminder " + isSuccess, 1);
        }

        @Override
        public void actorMoved(String actorType) {
            add("moved", 1);
        }

        @Override
        public void actorDeactivated(String actorType, boolean isSuccess) {
            add("deactivated " + isSuccess, 1);
        }
    }

    @Test
    void callsAreObservedByTheirCallerAndByTheInstanceOfTheActor() {
        TestObservationRegistry registry = TestObservationRegistry.create();
        ManagedRuntime runtime = start(CONFIGURATION, ObservedTelemetry.of(registry));
        invoke(runtime, ACTOR, "add").block(LIMIT);
        runtime.client(IncomingActorCalls.class)
                .invoke("Cart", "42", new InvokeRequest("", "POST", "add"))
                .block(LIMIT);

        TestObservationRegistryAssert.assertThat(registry)
                .hasNumberOfObservationsWithNameEqualTo("inlay.actor.client", 1)
                .hasNumberOfObservationsWithNameEqualTo("inlay.actor.server", 1);
    }

    @Test
    void otherInstancesReachOnlyTheRoutesOfActors() {
        IncomingActorCalls port = start(CONFIGURATION).client(IncomingActorCalls.class);
        assertThatExceptionOfType(InlayException.class)
                .isThrownBy(() -> port.invoke("Cart", "../../admin", new InvokeRequest("", "POST", "add"))
                        .block(LIMIT))
                .withMessageContaining("invalid actorId: '../../admin'");
        assertThatExceptionOfType(InlayException.class)
                .isThrownBy(() -> port.remind(new ActorReminder("Cart", "42", "../../../../admin", "", new byte[0]))
                        .block(LIMIT))
                .withMessageContaining("invalid name: '../../../../admin'");
        assertThat(requests).isEmpty();
    }

    @Test
    void anUnknownTypeIsReported() {
        ManagedRuntime runtime = start(CONFIGURATION);
        assertFails(
                ActorError.TYPE_RESERVED,
                () -> invoke(runtime, new ActorKey("dapr.internal.x", "1"), "m").block(LIMIT));
        assertFails(
                ActorError.NO_ADDRESS,
                () -> invoke(runtime, new ActorKey("Basket", "1"), "m").block(LIMIT));
    }

    @Test
    void actorsAreDeactivatedWhenTheRuntimeStops() {
        ManagedRuntime runtime = start(CONFIGURATION);
        Flux.range(0, 10)
                .flatMap(id -> invoke(runtime, new ActorKey("Cart", "" + id), "add"))
                .blockLast(LIMIT);
        runtime.stop().block(LIMIT);
        assertThat(requests.stream().filter(request -> request.startsWith("DELETE")))
                .hasSize(10);
    }
}
