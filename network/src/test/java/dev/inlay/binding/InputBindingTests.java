package dev.inlay.binding;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import com.google.protobuf.Empty;
import dev.inlay.codec.JsonCodec;
import dev.inlay.internal.app.AppHealth;
import dev.inlay.internal.app.AppOptions;
import dev.inlay.internal.binding.BindingRegistry;
import dev.inlay.internal.boot.ManagedRuntime;
import dev.inlay.internal.deadletter.UndeliverableException;
import dev.inlay.internal.job.store.local.JobStores;
import dev.inlay.internal.network.app.AppChannels;
import dev.inlay.internal.network.app.AppConnection;
import dev.inlay.internal.schedule.FailedTriggers;
import dev.inlay.time.TimeSource;
import io.dapr.v1.AppCallbackGrpc;
import io.dapr.v1.DaprAppCallbackProtos.BindingEventRequest;
import io.dapr.v1.DaprAppCallbackProtos.BindingEventResponse;
import io.dapr.v1.DaprAppCallbackProtos.ListInputBindingsResponse;
import io.grpc.Server;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.netty.handler.codec.http.HttpHeaders;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.netty.DisposableServer;
import reactor.netty.http.server.HttpServer;

/** Events of input bindings reach an application in a process of its own. */
class InputBindingTests extends BindingFixture {

    private static final String INPUT = "{name: direction, value: input}";

    private final List<String> calls = new CopyOnWriteArrayList<>();
    private final List<Runnable> closers = new ArrayList<>();
    private final Sinks.Many<Boolean> health = Sinks.many().replay().latestOrDefault(true);
    private volatile @Nullable HttpHeaders headers;
    private volatile Function<String, Mono<Integer>> statuses = call -> Mono.just(200);

    @AfterEach
    void closeApplication() {
        closers.forEach(Runnable::run);
    }

    private void serveHttp(ManagedRuntime runtime) {
        DisposableServer server = HttpServer.create()
                .host("127.0.0.1")
                .port(0)
                .handle((request, response) -> request.uri().startsWith("/dapr/")
                        ? response.sendNotFound()
                        : request.receive()
                                .aggregate()
                                .asString()
                                .defaultIfEmpty("")
                                .flatMap(body -> {
                                    String call = (request.method() + " " + request.uri() + " " + body).strip();
                                    headers = request.requestHeaders().copy();
                                    calls.add(call);
                                    return statuses.apply(call);
                                })
                                .flatMap(status -> response.status(status)
                                        .sendString(Mono.just("done"))
                                        .then()))
                .bindNow();
        closers.add(() -> server.disposeNow(Duration.ofMinutes(1)));
        serve(runtime, server.port(), AppOptions.Protocol.HTTP);
    }

    private void serve(ManagedRuntime runtime, int port, AppOptions.Protocol protocol) {
        AppConnection connection = AppChannels.connect(
                new AppOptions("app", "127.0.0.1", port, protocol, 0, "token", null),
                (request, next) -> next.apply(request),
                4 << 20,
                JsonCodec.standard(),
                TimeSource.system());
        closers.add(() -> connection.close().block(LIMIT));
        runtime.serve(connection.channel()).block(LIMIT);
        runtime.startInbound(new AppHealth() {
                    @Override
                    public boolean isHealthy() {
                        return true;
                    }

                    @Override
                    public Flux<Boolean> states() {
                        return health.asFlux();
                    }
                })
                .block(LIMIT);
    }

    @Test
    void onlyTheBindingsThatTheApplicationWantsAreRead() throws Exception {
        statuses = call -> Mono.just(call.equals("OPTIONS /in/orders") ? 405 : call.startsWith("POST") ? 201 : 404);
        serveHttp(start(binding("unwanted", "")
                + binding("out", "{name: direction, value: output}")
                + binding("queue", "{name: route, value: /in/orders}")));

        Reading reading = nextReading();

        assertThat(reading.name()).isEqualTo("queue");
        assertThat(reading.deliver("a", Map.of())).isEqualTo("done");
        await().atMost(LIMIT)
                .untilAsserted(() -> assertThat(calls)
                        .containsExactlyInAnyOrder("OPTIONS /unwanted", "OPTIONS /in/orders", "POST /in/orders a"));
        assertThat(readings).isEmpty();
    }

    @Test
    void anApplicationThatAnswersTooLateIsAskedAgain() throws Exception {
        AtomicBoolean isFirst = new AtomicBoolean(true);
        statuses = call -> isFirst.getAndSet(false) ? Mono.never() : Mono.just(200);
        ManagedRuntime runtime = start(binding("queue", ""));
        runtime.client(BindingRegistry.class).probeTimeout(Duration.ofMillis(300));
        serveHttp(runtime);

        assertThat(nextReading().name()).isEqualTo("queue");
    }

    @Test
    void metadataNeitherBreakADeliveryNorReplaceTheHeadersOfTheRuntime() throws Exception {
        serveHttp(start(binding("queue", INPUT)));
        Map<String, String> metadata =
                new HashMap<>(Map.of("city", "Łódź", "note", "a\r\nx-injected: 1", "bad name", "1", "größe", "1"));
        for (String name : List.of(
                "Content-Length",
                "Content-Type",
                "Host",
                "Transfer-Encoding",
                "Expect",
                "dapr-api-token",
                "dapr_app_id")) {
            metadata.put(name, "99");
        }

        nextReading().deliver("a", metadata);

        HttpHeaders received = Objects.requireNonNull(headers);
        assertThat(calls).containsExactly("POST /queue a");
        assertThat(received.entries()).noneMatch(header -> header.getValue().equals("99"));
        assertThat(received.contains("x-injected")).isFalse();
        assertThat(received.getAll("dapr-api-token")).containsExactly("token");
        assertThat(received.getAll("content-type")).containsExactly("application/json");
        assertThat(new String(received.get("city").getBytes(StandardCharsets.ISO_8859_1), UTF_8))
                .isEqualTo("Łódź");
    }

    @Test
    void anEventThatIsNotAcceptedFailsAfterTheRetriesOfThePolicy() throws Exception {
        statuses = call -> Mono.just(404);
        serveHttp(start(binding("queue", INPUT) + retries("inbound")));
        Reading reading = nextReading();

        assertThatThrownBy(() -> reading.deliver("a", Map.of())).hasMessageContaining("status 404");
        assertThat(calls).hasSize(3);
    }

    @Test
    void anEventThatIsNotAcceptedIsAcknowledgedOnlyWhenTheDeadLetterBindingHasIt() throws Exception {
        statuses = call -> Mono.just(400);
        MeterRegistry meters = new SimpleMeterRegistry();
        serveHttp(start(
                binding("queue", INPUT + ", {name: deadLetterBinding, value: out}")
                        + binding("out", "{name: direction, value: output}")
                        + retries("inbound"),
                builder -> builder.meters(meters)));
        Reading reading = nextReading();

        assertThat(reading.deliver("21.5", Map.of("topic", "rooms/1"))).isEmpty();

        assertThat(calls).hasSize(3);
        assertThat(requests).singleElement().satisfies(request -> {
            assertThat(request.data()).asString(UTF_8).isEqualTo("21.5");
            assertThat(request.metadata())
                    .containsEntry("deadLetter.topic", "rooms/1")
                    .containsEntry("deadLetterSourceBinding", "queue")
                    .containsEntry("deadLetterReason", "queue responded with status 400")
                    .doesNotContainKey("topic");
        });

        responder = request -> Mono.error(BindingException.failed("the disk is full", Map.of()));
        assertThatThrownBy(() -> reading.deliver("a", Map.of())).hasMessageContaining("the disk is full");
        assertThat(meters.get("inlay.bindings.dead.letters")
                        .tag("component", "queue")
                        .counter()
                        .count())
                .isOne();

        health.tryEmitNext(false);
        reading.awaitStop();
        assertThatThrownBy(() -> reading.deliver("a", Map.of())).hasMessageContaining("status 400");
        assertThat(requests).hasSize(2);
    }

    @Test
    void anEventThatAMethodCannotReadGoesToTheDeadLetterBindingWithoutRetriesAndHoldsUpNoOthers() throws Exception {
        ManagedRuntime runtime = start(
                binding("queue", INPUT + ", {name: deadLetterBinding, value: out}")
                        + binding("sequential", INPUT)
                        + binding("out", "{name: direction, value: output}")
                        + retries("inbound"),
                builder -> JobStores.withStore(builder, this));
        AtomicInteger attempts = new AtomicInteger();
        for (String name : List.of("queue", "sequential")) {
            runtime.client(BindingRegistry.class).register(name, (data, metadata) -> {
                attempts.incrementAndGet();
                return Mono.error(new UndeliverableException("its data cannot be read"));
            });
        }
        serveHttp(runtime);

        assertThat(nextReading().deliver("{}", Map.of())).isEmpty();
        assertThat(nextReading().deliver("{}", Map.of())).isEmpty();

        assertThat(attempts).hasValue(2);
        assertThat(requests)
                .singleElement()
                .satisfies(request ->
                        assertThat(request.metadata()).containsEntry("deadLetterReason", "its data cannot be read"));
        awaitKept(runtime, 1);
    }

    private static void awaitKept(ManagedRuntime runtime, int events) {
        await().atMost(LIMIT)
                .until(() -> runtime.client(FailedTriggers.class)
                                .list(1)
                                .block(LIMIT)
                                .total()
                        == events);
    }

    @Test
    void anEventThatTheApplicationCannotReadIsGivenUpOnlyIfItWouldHoldUpTheOthers() throws Exception {
        statuses = call -> Mono.just(call.endsWith("ON") ? 500 : 400);
        ManagedRuntime runtime = start(
                binding("queue", INPUT) + binding("sequential", INPUT), builder -> JobStores.withStore(builder, this));
        serveHttp(runtime);
        Reading first = nextReading();
        Reading second = nextReading();
        Reading queue = first.name().equals("queue") ? first : second;
        Reading sequential = first.name().equals("queue") ? second : first;

        assertThat(sequential.deliver("", Map.of())).isEmpty();
        assertThat(sequential.deliver("21.5", Map.of())).isEmpty();

        assertThatThrownBy(() -> sequential.deliver("{}", Map.of())).hasMessageContaining("status 400");
        assertThatThrownBy(() -> sequential.deliver("ON", Map.of())).hasMessageContaining("status 500");
        assertThatThrownBy(() -> queue.deliver("21.5", Map.of())).hasMessageContaining("status 400");
        awaitKept(runtime, 2);
    }

    @Test
    void readingFollowsTheHealthOfTheApplicationAndTheConnection() throws Exception {
        serveHttp(start(binding("queue", INPUT)));

        nextReading().end().tryEmitError(new IOException("connection lost"));
        Reading second = nextReading();
        health.tryEmitNext(false);
        second.awaitStop();
        health.tryEmitNext(true);
        assertThat(readings).isEmpty();
        second.end().tryEmitEmpty();

        assertThat(nextReading().deliver("a", Map.of())).isEqualTo("done");
    }

    @Test
    void aShutdownWaitsForTheEventsInProgress() throws Exception {
        ManagedRuntime runtime = start(binding("queue", INPUT));
        serveHttp(runtime);
        Reading reading = nextReading();

        CompletableFuture<Void> stopped = runtime.stop().toFuture();
        reading.awaitStop();

        assertThat(reading.deliver("a", Map.of())).isEqualTo("done");
        assertThat(stopped).isNotDone();
        assertThat(closed).isEmpty();
        reading.end().tryEmitEmpty();
        assertThat(stopped).succeedsWithin(LIMIT);
        assertThat(closed).containsExactly("queue");
    }

    @Test
    void bindingsAreAddedChangedAndRemovedAtRuntime() throws Exception {
        serveHttp(start(binding("out", "{name: direction, value: output}")));

        write(binding("queue", INPUT));
        Reading first = nextReading();

        write(binding("queue", INPUT + ", {name: route, value: other}"));
        first.awaitStop();
        assertThat(closed).doesNotContain("queue");
        first.end().tryEmitEmpty();
        Reading second = nextReading();
        second.deliver("a", Map.of());
        assertThat(calls).containsExactly("POST /other a");

        write(binding("out", "{name: direction, value: output}"));
        second.awaitStop();
        second.end().tryEmitEmpty();
        await().atMost(LIMIT).untilAsserted(() -> assertThat(closed).containsExactly("out", "queue", "queue"));
        assertThat(readings).isEmpty();
    }

    @Test
    void aGrpcApplicationListsItsBindingsAndItsResponsesGoToOutputBindings() throws Exception {
        Server server = NettyServerBuilder.forAddress(new InetSocketAddress("127.0.0.1", 0))
                .addService(new GrpcApplication())
                .build()
                .start();
        closers.add(server::shutdownNow);
        serve(start(binding("queue", "") + binding("archive", "")), server.getPort(), AppOptions.Protocol.GRPC);
        Reading reading = nextReading();

        assertThat(reading.deliver("a", Map.of("to", "archive missing archive", "city", "Łódź\n")))
                .isEqualTo("queue a Łódź\n");
        assertThat(requests).singleElement().satisfies(request -> {
            assertThat(request.operation()).isEqualTo("create");
            assertThat(request.data()).asString(UTF_8).startsWith("queue a");
        });

        reading.deliver("b", Map.of("to", "archive missing archive", "parallel", ""));
        assertThat(requests).hasSize(3);
        assertThat(readings).isEmpty();
    }

    private static final class GrpcApplication extends AppCallbackGrpc.AppCallbackImplBase {

        @Override
        public void listInputBindings(Empty request, StreamObserver<ListInputBindingsResponse> response) {
            response.onNext(
                    ListInputBindingsResponse.newBuilder().addBindings("queue").build());
            response.onCompleted();
        }

        @Override
        public void onBindingEvent(BindingEventRequest event, StreamObserver<BindingEventResponse> response) {
            response.onNext(BindingEventResponse.newBuilder()
                    .setData(ByteString.copyFromUtf8(event.getName() + " "
                            + event.getData().toStringUtf8() + " " + event.getMetadataOrDefault("city", "")))
                    .addAllTo(List.of(event.getMetadataOrThrow("to").split(" ")))
                    .setConcurrencyValue(event.containsMetadata("parallel") ? 1 : 0)
                    .build());
            response.onCompleted();
        }
    }
}
