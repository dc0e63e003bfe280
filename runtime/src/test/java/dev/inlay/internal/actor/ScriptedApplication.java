package dev.inlay.internal.actor;

import static org.awaitility.Awaitility.await;

import dev.inlay.RuntimeOptions;
import dev.inlay.actor.ActorKey;
import dev.inlay.component.ComponentManifest;
import dev.inlay.component.ResourceSource;
import dev.inlay.error.InlayException;
import dev.inlay.internal.app.AppHealth;
import dev.inlay.internal.boot.ManagedRuntime;
import dev.inlay.internal.boot.RuntimeBuilder;
import dev.inlay.internal.support.ErrorMessages;
import dev.inlay.internal.telemetry.ActorListener;
import dev.inlay.internal.telemetry.Telemetry;
import dev.inlay.message.InvokeRequest;
import dev.inlay.message.InvokeResponse;
import dev.inlay.message.MessageBody;
import dev.inlay.message.MessageHeaders;
import dev.inlay.state.StateValue;
import dev.inlay.time.TimeSource;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.test.scheduler.VirtualTimeScheduler;

/** A runtime with virtual time, and an application with HTTP whose turns the test plays. */
final class ScriptedApplication implements AutoCloseable, Telemetry, ActorListener {

    static final Duration LIMIT = Duration.ofSeconds(20);

    final VirtualTimeScheduler clock = VirtualTimeScheduler.create();
    final SharedStateStore store = new SharedStateStore();
    final BlockingQueue<Received> received = new LinkedBlockingQueue<>();
    final List<String> deactivated = new CopyOnWriteArrayList<>();
    final AtomicInteger stuck = new AtomicInteger();
    final ManagedRuntime runtime;
    final RawActorClient actors;

    /** A request that the application works on. */
    record Received(InvokeRequest request, Sinks.One<InvokeResponse> response, AtomicBoolean isInterrupted) {

        void respond() {
            response.tryEmitValue(ok(""));
        }

        /** The headers of an application that returns only this one. */
        MessageHeaders returning(String header) {
            return MessageHeaders.of(
                    header, Objects.requireNonNull(request.headers().first(header), header));
        }
    }

    /** @param settings further fields of {@code /dapr/config}, each after a comma */
    ScriptedApplication(Path resources, String settings) {
        runtime = new RuntimeBuilder(
                        RuntimeOptions.of("shop").withHostAddress("127.0.0.1").withResourcesPaths(List.of(resources)))
                .factories(List.of(store))
                .time(TimeSource.of(clock))
                .telemetry(this)
                .component(ComponentManifest.of(
                        "statestore",
                        "state.shared",
                        "v1",
                        Map.of("actorStateStore", "true"),
                        ResourceSource.of("the test")))
                .build();
        String configuration = "{\"entities\":[\"Cart\",\"Order\"]" + settings + "}";
        runtime.start()
                .then(runtime.serve(request -> receive(request, configuration)))
                .then(runtime.startInbound(AppHealth.alwaysHealthy()))
                .block(LIMIT);
        actors = runtime.client(RawActorClient.class);
    }

    private Mono<InvokeResponse> receive(InvokeRequest request, String configuration) {
        if (request.verb().equals("DELETE")) {
            deactivated.add(request.method());
        }
        if (!request.verb().equals("PUT")) {
            return Mono.just(ok(request.method().equals("dapr/config") ? configuration : "[]"));
        }
        Received turn = new Received(request, Sinks.one(), new AtomicBoolean());
        received.add(turn);
        return turn.response().asMono().doOnCancel(() -> turn.isInterrupted().set(true));
    }

    private static InvokeResponse ok(String body) {
        return new InvokeResponse(200, MessageHeaders.empty(), MessageBody.of(body.getBytes(StandardCharsets.UTF_8)));
    }

    /** The next request that has reached the application. */
    Received next() throws InterruptedException {
        return Objects.requireNonNull(received.poll(LIMIT.toSeconds(), TimeUnit.SECONDS), "no request has arrived");
    }

    CompletableFuture<String> call(ActorKey actor, String method) {
        return call(actor, method, MessageHeaders.empty());
    }

    CompletableFuture<String> call(ActorKey actor, String method, MessageHeaders headers) {
        return outcome(actors.invoke(actor, new InvokeRequest("", "PUT", method).withHeaders(headers)));
    }

    /** The outcome of a save of the key {@code items}. */
    String save(ActorKey actor, String value, MessageHeaders origin) {
        StateValue json = StateValue.json(value.getBytes(StandardCharsets.UTF_8));
        return get(outcome(
                actors.changeState(actor, List.of(new RawActorClient.StateChange("items", json, Map.of())), origin)));
    }

    /** {@code ok}, or the code and the text of the error. */
    static CompletableFuture<String> outcome(Mono<?> request) {
        return request.thenReturn("ok")
                .onErrorResume(error -> Mono.just(
                        (error instanceof InlayException known ? known.code().code() + " " : "")
                                + ErrorMessages.of(error)))
                .toFuture();
    }

    static String get(CompletableFuture<String> outcome) {
        return outcome.orTimeout(LIMIT.toSeconds(), TimeUnit.SECONDS).join();
    }

    void advance(int seconds) {
        clock.advanceTimeBy(Duration.ofSeconds(seconds));
    }

    @Override
    public ActorListener actorListener() {
        return this;
    }

    @Override
    public void stuckTurnsChanged(String actorType, int change) {
        stuck.addAndGet(change);
    }

    @Override
    public void close() {
        CompletableFuture<Void> stopped = runtime.stop().toFuture();
        // Turns that the test has left open end by timeouts.
        await().pollInterval(Duration.ofMillis(1)).atMost(LIMIT).until(() -> {
            advance(5);
            return stopped.isDone();
        });
    }
}
