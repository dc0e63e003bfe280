package dev.inlay.internal.actor;

import static dev.inlay.internal.actor.ScriptedApplication.LIMIT;
import static dev.inlay.internal.actor.ScriptedApplication.get;
import static dev.inlay.internal.actor.ScriptedApplication.outcome;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import dev.inlay.actor.ActorKey;
import dev.inlay.app.NoResponseException;
import dev.inlay.codec.JsonCodec;
import dev.inlay.component.AppIdentity;
import dev.inlay.error.InlayException;
import dev.inlay.error.InvokeError;
import dev.inlay.internal.actor.ScriptedApplication.Received;
import dev.inlay.internal.component.LogLines;
import dev.inlay.internal.network.api.ApiOptions;
import dev.inlay.internal.network.api.http.HttpApiServer;
import dev.inlay.internal.network.peer.PeerCredentials;
import dev.inlay.internal.network.peer.PeerTransport;
import dev.inlay.internal.network.peer.RemoteActors;
import dev.inlay.internal.peer.ActorReminder;
import dev.inlay.internal.peer.IncomingActorCalls;
import dev.inlay.internal.peer.OutgoingActorCalls;
import dev.inlay.internal.resiliency.ResiliencyPolicies;
import dev.inlay.internal.schedule.JobData;
import dev.inlay.internal.telemetry.ActorListener;
import dev.inlay.internal.telemetry.Telemetry;
import dev.inlay.message.InvokeRequest;
import dev.inlay.message.InvokeResponse;
import dev.inlay.message.MessageBody;
import dev.inlay.message.MessageHeaders;
import dev.inlay.peer.PeerAddress;
import dev.inlay.time.TimeSource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.publisher.Mono;
import reactor.netty.http.HttpResources;
import reactor.netty.http.client.HttpClient;

/** Turns of an application beside the runtime: when they end, what they may save, and how many can wait. */
@SuppressWarnings({"NullAway.Init", "FutureReturnValueIgnored"})
class TurnTests {

    private static final ActorKey CART = new ActorKey("Cart", "42");
    private static final ActorKey ORDER = new ActorKey("Order", "7");
    private static final String ITEMS = "shop||Cart||42||items";
    private static final String ACTIVATION = "Dapr-Actor-Activation-Id";
    private static final String TURN = "Inlay-Actor-Turn";
    private static final String TURN_OVER = "ERR_ACTOR_TURN_OVER";
    private static final String TIMEOUT = ",\"callTimeout\":\"5s\"";
    private static final MessageHeaders ANONYMOUS = MessageHeaders.empty();

    @TempDir
    private Path resources;

    private ScriptedApplication app;

    private void start(String settings) {
        app = new ScriptedApplication(resources, settings);
    }

    @AfterEach
    void stop() {
        app.close();
    }

    private CompletableFuture<String> remind(ActorKey actor, String name) {
        return outcome(app.runtime
                .client(IncomingActorCalls.class)
                .remind(new ActorReminder(actor.type(), actor.id(), name, "", new byte[0])));
    }

    private Mono<Void> timer(ActorKey actor, String name, String dueTime, byte[] data) {
        return app.actors.createTimer(
                actor,
                new ActorTimer(name, dueTime, "", "", "", data.length == 0 ? JobData.NONE : new JobData("x", data)));
    }

    private CompletableFuture<String> begin(String kind) {
        if (kind.equals("timer")) {
            CompletableFuture<String> created = outcome(timer(CART, "slow", "1s", new byte[0]));
            app.advance(1);
            return created;
        }
        return kind.equals("call") ? app.call(CART, "slow") : remind(CART, "slow");
    }

    @ParameterizedTest
    @ValueSource(strings = {"call", "reminder", "timer"})
    void aTurnGoesOnWhenItsCallerLeaves(String kind) throws InterruptedException {
        start("");
        CompletableFuture<String> caller = begin(kind);
        Received slow = app.next();
        caller.cancel(true);
        app.actors.deleteTimer(CART, "slow").block(LIMIT);
        CompletableFuture<String> fast = app.call(CART, "fast");

        assertThat(app.received).isEmpty();
        assertThat(slow.isInterrupted()).isFalse();
        assertThat(app.save(CART, "1", ANONYMOUS)).isEqualTo("ok");
        slow.respond();
        app.next().respond();
        assertThat(get(fast)).isEqualTo("ok");
    }

    @Test
    void aWaitingCallIsNotMadeIfItsCallerLeaves() throws InterruptedException {
        start("");
        app.call(CART, "slow");
        app.call(CART, "left").cancel(true);
        app.call(CART, "next");
        app.next().respond();
        assertThat(app.next().request().method()).endsWith("/next");
    }

    @ParameterizedTest
    @ValueSource(strings = {"call", "reminder", "timer"})
    void afterATimeoutAnAnonymousTurnCannotSaveAndTheNextOneWaitsForIt(String kind) throws InterruptedException {
        start(TIMEOUT);
        CompletableFuture<String> caller = begin(kind);
        Received slow = app.next();
        app.advance(5);
        if (!kind.equals("timer")) {
            assertThat(get(caller)).startsWith("ERR_ACTOR_CALL_TIMEOUT").contains("Cart/42", "5s");
        }
        assertThat(app.deactivated).containsExactly("actors/Cart/42");
        assertThat(app.save(CART, "1", ANONYMOUS)).startsWith(TURN_OVER);

        CompletableFuture<String> impatient = app.call(CART, "impatient");
        app.advance(5);
        assertThat(get(impatient)).startsWith("ERR_ACTOR_CALL_TIMEOUT");
        CompletableFuture<String> fast = app.call(CART, "fast");
        assertThat(app.received).isEmpty();
        assertThat(app.save(CART, "1", ANONYMOUS)).startsWith(TURN_OVER);

        slow.respond();
        Received next = app.next();
        assertThat(app.save(CART, "2", ANONYMOUS)).isEqualTo("ok");
        next.respond();
        assertThat(get(fast)).isEqualTo("ok");
        assertThat(app.store.text(ITEMS)).isEqualTo("2");
    }

    @ParameterizedTest
    @ValueSource(strings = {ACTIVATION, TURN})
    void aTimeoutFreesTheActorFromATurnThatHasNamedItself(String header) throws InterruptedException {
        start(TIMEOUT);
        remind(CART, "slow");
        Received slow = app.next();
        app.actors.getState(CART, "items", slow.returning(header)).block(LIMIT);
        app.advance(5);
        assertThat(slow.isInterrupted()).isTrue();

        app.call(CART, "fast");
        Received fast = app.next();
        assertThat(app.save(CART, "2", fast.returning(header))).isEqualTo("ok");
        assertThat(app.save(CART, "1", slow.returning(header))).startsWith(TURN_OVER);
        assertThat(app.store.text(ITEMS)).isEqualTo("2");
    }

    @Test
    void aTypeCanHaveItsOwnTimeout() throws InterruptedException {
        start(TIMEOUT + ",\"entitiesConfig\":[{\"entities\":[\"Order\"],\"callTimeout\":\"1m\"}]");
        CompletableFuture<String> order = app.call(ORDER, "slow");
        app.advance(59);
        app.next().respond();
        assertThat(get(order)).isEqualTo("ok");
        app.advance(60);
        assertThat(app.deactivated).isEmpty();
    }

    @Test
    void theTimeoutOfAResiliencyPolicyLosesNoUpdateEither() throws IOException, InterruptedException {
        Files.writeString(resources.resolve("resiliency.yaml"), """
                apiVersion: dapr.io/v1alpha1
                kind: Resiliency
                metadata: {name: timeouts}
                spec:
                  policies:
                    timeouts: {short: 5s}
                  targets:
                    actors:
                      Cart: {timeout: short}
                """);
        start("");
        CompletableFuture<String> first = app.call(CART, "slow");
        Received slow = app.next();
        app.advance(5);
        assertThat(get(first)).startsWith("ERR_ACTOR_INVOKE_METHOD");
        CompletableFuture<String> second = app.call(CART, "fast");
        assertThat(app.save(CART, "1", ANONYMOUS)).startsWith(TURN_OVER);
        app.advance(5);
        assertThat(get(second)).startsWith("ERR_ACTOR_INVOKE_METHOD");
        assertThat(app.received).isEmpty();

        slow.respond();
        app.call(CART, "third");
        assertThat(app.next().request().method()).endsWith("/third");
    }

    @Test
    void aTurnThatIsCancelledByAMoveCannotSaveWhenTheActorIsBack() throws InterruptedException {
        start("");
        CompletableFuture<String> first = app.call(CART, "slow");
        Received slow = app.next();
        app.runtime.client(ActorHosting.class).stop().subscribe();
        app.advance(10);
        assertThat(get(first)).contains("the call was cancelled");
        app.runtime.client(ActorHosting.class).start().block(LIMIT);

        CompletableFuture<String> fast = app.call(CART, "fast");
        assertThat(app.received).isEmpty();
        assertThat(app.save(CART, "1", ANONYMOUS)).startsWith(TURN_OVER);
        slow.respond();
        app.next().respond();
        assertThat(get(fast)).isEqualTo("ok");
        assertThat(app.store.text(ITEMS)).isNull();
    }

    @Test
    void aTurnThatHasRespondedCannotSave() throws InterruptedException {
        start("");
        app.call(CART, "early");
        Received early = app.next();
        early.respond();
        assertThat(app.save(CART, "1", early.returning(ACTIVATION))).startsWith(TURN_OVER);
        app.call(CART, "next");
        Received next = app.next();
        assertThat(app.save(CART, "1", early.returning(TURN))).startsWith(TURN_OVER);
        assertThat(app.save(CART, "2", next.returning(TURN))).isEqualTo("ok");
    }

    @ParameterizedTest
    @ValueSource(strings = {"call", "reminder"})
    void aTurnWhoseConnectionHasBrokenCannotSaveInTheNextOne(String kind) throws InterruptedException {
        start("");
        CompletableFuture<String> first = begin(kind);
        Received slow = app.next();
        app.actors.getState(CART, "items", slow.returning(ACTIVATION)).block(LIMIT);
        slow.response()
                .tryEmitError(new InlayException(
                        InvokeError.FAILED, "no response", new NoResponseException("reset", true, null)));
        assertThat(get(first)).contains("no response");

        app.call(CART, "fast");
        Received fast = app.next();
        assertThat(app.save(CART, "1", slow.returning(ACTIVATION))).startsWith(TURN_OVER);
        assertThat(app.save(CART, "2", fast.returning(ACTIVATION))).isEqualTo("ok");
    }

    @ParameterizedTest
    @ValueSource(strings = {"call", "reminder", "timer"})
    void aCycleFailsAtOnceAndNamesItsActors(String kind) throws InterruptedException {
        start("");
        begin(kind);
        app.call(ORDER, "place", app.next().returning(TURN));
        assertThat(get(app.call(CART, "back", app.next().returning(TURN))))
                .startsWith("ERR_ACTOR_CALL_CYCLE")
                .contains("Cart/42 -> Order/7 -> Cart/42");
    }

    @Test
    void aCallBackIsNoCycleIfTheFirstTurnHasEnded() throws InterruptedException {
        start("");
        app.call(CART, "add");
        Received first = app.next();
        app.call(ORDER, "place", first.returning(TURN));
        Received order = app.next();
        first.respond();
        app.call(CART, "other");
        CompletableFuture<String> back = app.call(CART, "back", order.returning(TURN));
        app.next().respond();
        app.next().respond();
        assertThat(get(back)).isEqualTo("ok");
    }

    @Test
    void callsOfOneTurnStillTakeTurnsInAReentrantActor() throws InterruptedException {
        start(",\"entitiesConfig\":[{\"entities\":[\"Order\"],\"reentrancy\":{\"enabled\":true}}]");
        app.call(CART, "add");
        MessageHeaders headers = app.next().request().headers();
        app.call(ORDER, "one", headers);
        app.call(ORDER, "other", headers);
        assertThat(headers.contains("Dapr-Reentrancy-Id")).isFalse();
        assertThat(app.received).hasSize(1);
    }

    @Test
    void aReminderOfAReentrantActorCanCallIt() throws InterruptedException {
        start(",\"reentrancy\":{\"enabled\":true}");
        remind(CART, "expire");
        CompletableFuture<String> inner =
                app.call(CART, "inner", app.next().request().headers());
        app.next().respond();
        assertThat(get(inner)).isEqualTo("ok");
    }

    @Test
    void aCycleThroughAnotherInstanceFailsWithTheSameError() throws InterruptedException {
        start("");
        PeerTransport transport = new PeerTransport(
                HttpResources.get(), PeerCredentials.plaintext(), 1 << 20, JsonCodec.standard(), TimeSource.system());
        try {
            RemoteActors remote =
                    new RemoteActors(new AppIdentity("other", ""), transport, JsonCodec.standard(), 1 << 20);
            PeerAddress address = Objects.requireNonNull(app.runtime.internalAddress());
            ActorRouter other = new ActorRouter(
                    new SimulatedPlacement(-1),
                    new ActiveActors(name -> null, ActorListener.NONE, TimeSource.system()),
                    new Redirected(remote, address),
                    ResiliencyPolicies.none(),
                    Telemetry.none(),
                    () -> false,
                    type -> null,
                    TimeSource.system());
            app.call(CART, "add");
            outcome(other.call(ORDER, request(app.next().returning(TURN))));
            assertThat(get(outcome(other.call(CART, request(app.next().returning(TURN))))))
                    .startsWith("ERR_ACTOR_CALL_CYCLE actor call cycle: Cart/42 -> Order/7 -> Cart/42");
        } finally {
            transport.close();
        }
    }

    private static InvokeRequest request(MessageHeaders headers) {
        return new InvokeRequest("", "PUT", "method").withHeaders(headers);
    }

    private record Redirected(RemoteActors remote, PeerAddress target) implements OutgoingActorCalls {

        @Override
        public Mono<InvokeResponse> invoke(
                PeerAddress address, String appId, String type, String id, InvokeRequest request) {
            return remote.invoke(target, "shop", type, id, request);
        }

        @Override
        public Mono<Void> remind(PeerAddress address, String appId, ActorReminder reminder) {
            return remote.remind(target, "shop", reminder);
        }
    }

    @Test
    void theHeaderOfALongChainStaysShort() throws InterruptedException {
        start("");
        MessageHeaders headers = ANONYMOUS;
        for (int i = 0; i < 100; i++) {
            app.call(new ActorKey("Cart", i + "ü".repeat(200)), "next", headers);
            headers = app.next().returning(TURN);
        }
        assertThat(headers.first(TURN)).hasSizeBetween(1500, 2048);
    }

    @Test
    void aStuckTurnIsLoggedCountedAndListed() throws InterruptedException {
        start("");
        try (LogLines log = new LogLines(RunningTurns.class)) {
            app.call(ORDER, "quick");
            app.next().respond();
            app.advance(10);
            app.call(CART, "checkout");
            Received turn = app.next();
            app.advance(29);
            assertThat(app.actors.stuckTurns()).isEmpty();
            app.advance(91);

            assertThat(app.actors.stuckTurns()).containsExactly(new StuckTurn(CART, "checkout", Duration.ofMinutes(2)));
            assertThat(app.stuck).hasValue(1);
            assertThat(log.at(Level.WARN))
                    .filteredOn(line -> line.contains("'checkout' of actor 'Cart/42' is stuck"))
                    .hasSize(1);
            turn.respond();
            assertThat(app.actors.stuckTurns()).isEmpty();
            assertThat(app.stuck).hasValue(0);
        }
    }

    @Test
    void theApiReportsStuckTurns() {
        start("");
        remind(CART, "expire");
        app.advance(45);
        ApiOptions options =
                new ApiOptions(List.of("127.0.0.1"), 0, 0, null, "", null, null, "", 4 << 20, 4 << 10, false);
        HttpApiServer api = HttpApiServer.builder(app.runtime.api(() -> {}), options, HttpResources.get())
                .build();
        api.start().block(LIMIT);
        try {
            assertThat(read(api, "/v1.0/metadata")).contains("{\"type\":\"Cart\",\"count\":1,\"stuck\":1}");
            assertThat(read(api, "/v1.0-alpha1/actors/stuck")).isEqualTo("""
                    {"count":1,"turns":[{"actorID":"42","actorType":"Cart","method":"remind/expire","seconds":45}]}\
                    """);
        } finally {
            api.stop(Duration.ZERO).block(LIMIT);
        }
    }

    private static String read(HttpApiServer api, String path) {
        return HttpClient.newConnection()
                .remoteAddress(() -> api.addresses().get(0))
                .get()
                .uri(path)
                .responseContent()
                .aggregate()
                .asString()
                .blockOptional(LIMIT)
                .orElseThrow();
    }

    @Test
    void remindersLeaveRoomForTheCallsThatTheyMake() throws InterruptedException {
        start("");
        List<CompletableFuture<String>> reminders = new ArrayList<>();
        for (int i = 0; i < 1100; i++) {
            reminders.add(remind(new ActorKey("Cart", "" + i), "expire"));
        }
        assertThat(app.received).hasSize(TriggerSlots.OUT_OF_PROCESS);
        // This actor's own reminder waits for a slot.
        app.call(new ActorKey("Cart", "1099"), "send");
        assertThat(app.received).hasSize(TriggerSlots.OUT_OF_PROCESS + 1);

        for (int i = 0; i < 1101; i++) {
            app.next().respond();
        }
        assertThat(reminders).allSatisfy(reminder -> assertThat(get(reminder)).isEqualTo("ok"));
    }

    @Test
    void theRemindersOfAStuckActorDoNotDelayThoseOfOthers() throws InterruptedException {
        start("");
        for (int i = 0; i < 1100; i++) {
            remind(CART, "reminder" + i);
        }
        app.next();
        remind(ORDER, "expire");
        assertThat(app.next().request().method()).isEqualTo("actors/Order/7/method/remind/expire");
    }

    /** All calls share one array, so the test needs no memory. */
    private static final byte[] MEGABYTE = new byte[1 << 20];

    private static final long PER_ACTOR = Runtime.getRuntime().maxMemory() / 8 / MEGABYTE.length;

    private CompletableFuture<String> callWithMegabyte(ActorKey actor) {
        return outcome(app.actors.invoke(actor, request(ANONYMOUS).withBody(MessageBody.of(MEGABYTE))));
    }

    @Test
    void callsOfAHotActorAreRefusedAtOnceAndThoseOfOthersAreNot() throws InterruptedException {
        start("");
        List<CompletableFuture<String>> calls = new ArrayList<>();
        for (int i = 0; i <= PER_ACTOR; i++) {
            calls.add(callWithMegabyte(CART));
        }
        assertThat(calls.get(calls.size() - 1).getNow("waits")).startsWith("ERR_ACTOR_OVERLOADED");
        assertThat(calls.get(calls.size() / 2)).isNotDone();
        assertThat(callWithMegabyte(ORDER)).isNotDone();

        calls.get(1).cancel(true);
        assertThat(callWithMegabyte(CART)).isNotDone();
        assertThat(callWithMegabyte(CART)).isDone();
        app.next().respond();
        assertThat(callWithMegabyte(CART)).isNotDone();
    }

    @Test
    void aTurnWhoseCallerHasLeftStillCountsTowardsTheLimit() {
        start("");
        for (int i = 0; i <= 2 * PER_ACTOR + 1; i++) {
            callWithMegabyte(new ActorKey("Cart", "cart" + i)).cancel(true);
        }
        assertThat(callWithMegabyte(ORDER).getNow("waits")).contains("the calls in progress of all actors");
        app.received.forEach(Received::respond);
        assertThat(callWithMegabyte(ORDER)).isNotDone();
    }

    @Test
    void timersAreLimitedInBytes() {
        start("");
        String last = "ok";
        int count = 0;
        while (last.equals("ok") && count <= PER_ACTOR) {
            last = get(outcome(timer(CART, "timer" + count++, "1h", MEGABYTE)));
        }
        assertThat(last).startsWith("ERR_ACTOR_OVERLOADED").contains("its timers");
        assertThat(app.actors.listTimers(CART).block(LIMIT)).hasSize(count - 1);
        assertThat(get(outcome(timer(CART, "timer0", "2h", MEGABYTE)))).isEqualTo("ok");
        assertThat(get(outcome(timer(ORDER, "timer", "1h", MEGABYTE)))).isEqualTo("ok");

        app.actors.deleteTimer(CART, "timer0").block(LIMIT);
        assertThat(get(outcome(timer(CART, "other", "1h", MEGABYTE)))).isEqualTo("ok");
    }
}
