package dev.inlay.internal.actor;

import static dev.inlay.internal.actor.ScriptedApplication.LIMIT;
import static dev.inlay.internal.actor.ScriptedApplication.get;
import static dev.inlay.internal.actor.ScriptedApplication.outcome;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inlay.actor.Actor;
import dev.inlay.actor.ActorClient;
import dev.inlay.actor.ActorKey;
import dev.inlay.actor.ActorState;
import dev.inlay.actor.Reminder;
import dev.inlay.codec.JsonCodec;
import dev.inlay.internal.actor.typed.ActorBeans;
import dev.inlay.internal.actor.typed.ActorClass;
import dev.inlay.internal.actor.typed.ActorDependencies;
import dev.inlay.internal.peer.ActorReminder;
import dev.inlay.internal.peer.IncomingActorCalls;
import dev.inlay.message.InvokeRequest;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.Disposable;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/** Turns of actors that are objects of this process. */
@SuppressWarnings({"NullAway.Init", "FutureReturnValueIgnored"})
class BeanTurnTests {

    private static final ActorKey FIRST = new ActorKey("Node", "a");

    /** Actors have no dependencies here, so the test reaches them by these. */
    private static volatile Script script;

    private record Script(ActorClient client, Semaphore entered, Semaphore proceed, CompletableFuture<String> event) {}

    private ScriptedApplication app;

    @Actor("Node")
    interface Blocking {
        String visit(String route);
    }

    @Actor("Node")
    interface Reactive {
        Mono<String> visit(String route);

        Mono<String> visitReactively(String route);

        Mono<String> visitByBlock(String route);
    }

    @Actor(value = "Node", callTimeout = "1m")
    static class Node {

        private final ActorState<Integer> total;

        Node(ActorState<Integer> total) {
            this.total = total;
        }

        /** Calls the actors whose ids are the letters of the route. */
        public String visit(String route) {
            return route.isEmpty()
                    ? "end"
                    : script.client()
                            .proxy(Blocking.class, route.substring(0, 1))
                            .visit(route.substring(1));
        }

        public Mono<String> visitReactively(String route) {
            return route.isEmpty() ? Mono.just("end") : next(route).visitReactively(route.substring(1));
        }

        public String visitByBlock(String route) {
            return route.isEmpty()
                    ? "end"
                    : String.valueOf(
                            next(route).visitByBlock(route.substring(1)).block());
        }

        private static Reactive next(String route) {
            return script.client().proxy(Reactive.class, route.substring(0, 1));
        }

        public void visitLater() {
            outcome(next("a").visit("")).thenAccept(script.event()::complete);
        }

        @Reminder
        void wake() {
            visit("ba");
        }

        public int add(int amount) {
            return total.update(0, before -> before + amount);
        }

        /** Goes on if it is interrupted. */
        public void addSlowly(int amount) {
            Script own = script;
            add(amount);
            own.entered().release();
            try {
                own.proceed().acquire();
                own.event().complete("finished");
            } catch (InterruptedException e) {
                own.event().complete("interrupted");
            }
        }
    }

    @BeforeEach
    void start(@TempDir Path resources) {
        app = new ScriptedApplication(resources, "");
        script = new Script(
                app.runtime.client(ActorClient.class), new Semaphore(0), new Semaphore(0), new CompletableFuture<>());
        ActorClass type = new ActorClass(Node.class);
        app.runtime
                .client(ActorRegistry.class)
                .register(
                        List.of(type.settings(Duration.ofHours(1), Duration.ofSeconds(2))),
                        new ActorBeans(
                                List.of(type),
                                app.actors,
                                JsonCodec.standard(),
                                ActorDependencies.NONE,
                                Schedulers.boundedElastic()));
    }

    @AfterEach
    void stop() {
        app.close();
    }

    private static CompletableFuture<String> call(String method, Object argument) {
        return outcome(script.client().invoke(FIRST, method, argument, Object.class));
    }

    private static CompletableFuture<String> addSlowly() throws InterruptedException {
        CompletableFuture<String> caller = call("addSlowly", 100);
        assertThat(script.entered().tryAcquire(LIMIT.toSeconds(), TimeUnit.SECONDS))
                .isTrue();
        return caller;
    }

    private static Integer add(int amount) {
        return script.client()
                .invoke(FIRST, "add", amount, Integer.class)
                .blockOptional(LIMIT)
                .orElseThrow();
    }

    @Test
    void aMethodFinishesAndIsSavedWhenItsCallerLeaves() throws InterruptedException {
        addSlowly().cancel(true);
        script.proceed().release();
        assertThat(get(script.event())).isEqualTo("finished");
        assertThat(add(1)).isEqualTo(101);
    }

    @Test
    void aMethodThatTimesOutIsInterruptedAndSavesNothing() throws InterruptedException {
        CompletableFuture<String> caller = addSlowly();
        app.advance(60);
        assertThat(get(caller)).startsWith("ERR_ACTOR_CALL_TIMEOUT");
        assertThat(get(script.event())).isEqualTo("interrupted");
        assertThat(add(1)).isEqualTo(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"visit", "visitReactively", "visitByBlock"})
    void aCycleFailsAtOnceAndNamesItsActors(String method) {
        assertThat(get(call(method, "bca"))).contains("Node/a -> Node/b -> Node/c -> Node/a");
        assertThat(get(call(method, "bcd"))).isEqualTo("ok");
    }

    @Test
    void aCycleThatBeginsWithAReminderFailsToo() {
        assertThat(get(outcome(app.runtime
                        .client(IncomingActorCalls.class)
                        .remind(new ActorReminder("Node", "a", "wake", "", new byte[0])))))
                .contains("Node/a -> Node/b -> Node/a");
    }

    @Test
    void aCallThatTheMethodDoesNotWaitForIsNoCycle() {
        assertThat(get(outcome(script.client().invoke(FIRST, "visitLater", null, Object.class))))
                .isEqualTo("ok");
        assertThat(get(script.event())).isEqualTo("ok");
    }

    @Test
    void theNamesOfATypedCallArriveUnchanged() throws InterruptedException {
        outcome(script.client().invoke(new ActorKey("Cart", "%41"), "50%off %42", null, Object.class));
        assertThat(app.next().request().method()).isEqualTo("actors/Cart/%2541/method/50%25off%20%2542");
        assertThat(get(outcome(script.client().invoke(new ActorKey("Cart", "\ud83d"), "add", null, Object.class))))
                .contains("invalid actorId");
    }

    @Actor("Sleeper")
    static class Sleeper {

        public void sleep() throws InterruptedException {
            script.entered().release();
            script.proceed().acquire();
        }
    }

    @Test
    void anInterruptedMethodSignalsNoErrorAfterItsCallWasCancelled() throws InterruptedException {
        ExecutorService thread = Executors.newSingleThreadExecutor();
        ActorBeans host = new ActorBeans(
                List.of(new ActorClass(Sleeper.class)),
                app.actors,
                JsonCodec.standard(),
                ActorDependencies.NONE,
                Schedulers.fromExecutorService(thread));
        List<Throwable> errors = new CopyOnWriteArrayList<>();
        Disposable call = host.invoke(new ActorKey("Sleeper", "a"), new InvokeRequest("", "PUT", "sleep"))
                .doOnError(errors::add)
                .subscribe();
        assertThat(script.entered().tryAcquire(LIMIT.toSeconds(), TimeUnit.SECONDS))
                .isTrue();
        call.dispose();
        thread.shutdownNow();
        assertThat(thread.awaitTermination(LIMIT.toSeconds(), TimeUnit.SECONDS)).isTrue();
        assertThat(errors).isEmpty();
    }

    @Test
    @SuppressWarnings("NullAway")
    void aNullIdIsRefused() {
        assertThatThrownBy(() ->
                        script.client().proxy(Blocking.class, (String) null).visit(""))
                .hasMessageContaining("invalid actorId: null");
    }
}
