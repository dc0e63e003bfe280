package dev.inlay.internal.actor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.inlay.RuntimeOptions;
import dev.inlay.app.NoResponseException;
import dev.inlay.codec.JsonCodec;
import dev.inlay.codec.TypeRef;
import dev.inlay.component.ComponentManifest;
import dev.inlay.component.ResourceSource;
import dev.inlay.error.ActorError;
import dev.inlay.error.InlayException;
import dev.inlay.error.InvokeError;
import dev.inlay.internal.app.AppChannel;
import dev.inlay.internal.app.AppHealth;
import dev.inlay.internal.app.AppOptions;
import dev.inlay.internal.app.GrpcCallbacks;
import dev.inlay.internal.boot.ManagedRuntime;
import dev.inlay.internal.boot.RuntimeBuilder;
import dev.inlay.internal.job.client.RawJobClient;
import dev.inlay.internal.network.app.AppChannels;
import dev.inlay.internal.network.app.AppConnection;
import dev.inlay.internal.network.app.GrpcServices;
import dev.inlay.internal.peer.ActorReminder;
import dev.inlay.internal.peer.IncomingActorCalls;
import dev.inlay.internal.schedule.FailedTriggers;
import dev.inlay.internal.schedule.JobData;
import dev.inlay.internal.schedule.JobKey;
import dev.inlay.internal.schedule.JobSpec;
import dev.inlay.internal.schedule.JobTarget;
import dev.inlay.internal.schedule.UndeliveredException;
import dev.inlay.job.JobClient;
import dev.inlay.message.InvokeRequest;
import dev.inlay.message.InvokeResponse;
import dev.inlay.message.MessageBody;
import dev.inlay.message.MessageHeaders;
import dev.inlay.scheduler.FailurePolicy;
import dev.inlay.time.TimeSource;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.MethodDescriptor;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.publisher.Mono;
import reactor.test.scheduler.VirtualTimeScheduler;

/** Which failures of a job or reminder are attempts. Each has one attempt only. */
class UnreachableApplicationTests implements AppChannel {

    private static final Duration LIMIT = Duration.ofSeconds(30);

    private final VirtualTimeScheduler clock = VirtualTimeScheduler.create();
    private final ManagedRuntime runtime = new RuntimeBuilder(
                    RuntimeOptions.of("shop").withHostAddress("127.0.0.1"))
            .time(TimeSource.of(clock))
            .factories(List.of(new SharedStateStore()))
            .component(ComponentManifest.of(
                    "statestore",
                    "state.shared",
                    "v1",
                    Map.of("actorStateStore", "true"),
                    ResourceSource.of("the test")))
            .build();
    private final AtomicInteger calls = new AtomicInteger();
    private volatile AppChannel application = request -> respond(200, "");

    @AfterEach
    void stop() {
        application = request -> respond(200, "");
        runtime.stop().block(LIMIT);
    }

    private static Mono<InvokeResponse> respond(int status, String body) {
        return Mono.just(new InvokeResponse(
                status, MessageHeaders.empty(), MessageBody.of(body.getBytes(StandardCharsets.UTF_8))));
    }

    @Override
    public Mono<InvokeResponse> invoke(InvokeRequest request) {
        if (request.verb().equals("GET")) {
            return request.method().equals("dapr/config")
                    ? respond(200, "{\"entities\":[\"Cart\"]}")
                    : respond(404, "");
        }
        return application.invoke(request).doFirst(calls::incrementAndGet);
    }

    @Override
    public GrpcCallbacks grpc() {
        Channel counted = countingChannel();
        return counted == null ? null : new GrpcServices(counted);
    }

    private Channel countingChannel() {
        Channel services = GrpcServices.channelOf(application);
        return services == null
                ? null
                : new Channel() {
                    @Override
                    public <Q, A> ClientCall<Q, A> newCall(MethodDescriptor<Q, A> method, CallOptions options) {
                        calls.incrementAndGet();
                        return services.newCall(method, options);
                    }

                    @Override
                    public String authority() {
                        return services.authority();
                    }
                };
    }

    private void start() {
        runtime.start()
                .then(runtime.serve(this))
                .then(runtime.startInbound(AppHealth.alwaysHealthy()))
                .block(LIMIT);
    }

    private void schedule(String kind) {
        JobTarget target = kind.equals("job") ? JobTarget.APPLICATION : JobTarget.actor("Cart", "42");
        JobSpec job =
                new JobSpec(new JobKey(target, "once"), null, "1s", null, null, JobData.NONE, new FailurePolicy.Drop());
        runtime.client(RawJobClient.class).schedule(job, false).block(LIMIT);
    }

    private void advanceUntil(Callable<Boolean> condition) {
        await().pollInterval(Duration.ofMillis(1)).atMost(LIMIT).until(() -> {
            clock.advanceTimeBy(Duration.ofSeconds(1));
            return condition.call();
        });
    }

    private int failed() {
        return Objects.requireNonNull(
                        runtime.client(FailedTriggers.class).list(1).block(LIMIT))
                .total();
    }

    private void assertDeliveredAfterTheOutage() {
        advanceUntil(() -> calls.get() >= 6);
        AtomicInteger delivered = new AtomicInteger();
        application = request -> respond(200, "").doFirst(delivered::incrementAndGet);
        advanceUntil(() -> delivered.get() > 0);
        assertThat(failed()).isZero();
    }

    @ParameterizedTest
    @CsvSource({"job, HTTP", "job, GRPC", "reminder, HTTP"})
    void aClosedPortIsNoAttempt(String kind, AppOptions.Protocol protocol) throws IOException {
        start();
        // Nobody listens on this port, and nobody else can get it.
        try (Socket closed = new Socket()) {
            closed.bind(new InetSocketAddress("127.0.0.1", 0));
            AppConnection connection = AppChannels.connect(
                    new AppOptions("shop", "127.0.0.1", closed.getLocalPort(), protocol, -1, null, null),
                    (request, next) -> next.apply(request),
                    1 << 20,
                    JsonCodec.standard(),
                    TimeSource.system());
            application = connection.channel();
            schedule(kind);

            assertDeliveredAfterTheOutage();
            connection.close().block(LIMIT);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"job", "reminder"})
    void anUnhealthyApplicationIsNoAttempt(String kind) {
        start();
        application = request -> Mono.error(InlayException.of(InvokeError.APP_UNHEALTHY));
        schedule(kind);

        assertDeliveredAfterTheOutage();
    }

    @ParameterizedTest
    @ValueSource(strings = {"job", "reminder"})
    void aConnectionThatBreaksDuringTheCallIsAnAttempt(String kind) {
        start();
        application = request -> Mono.error(new NoResponseException("connection reset", true, null));
        schedule(kind);

        advanceUntil(() -> failed() == 1);
        assertThat(calls).hasValue(1);
    }

    @Test
    void aHandlerThatCannotReachAnotherApplicationHasMadeAnAttempt() {
        runtime.client(JobClient.class)
                .handle(
                        "once",
                        new TypeRef<String>() {},
                        data -> Mono.error(new NoResponseException("refused", false, null)));
        start();
        schedule("job");

        advanceUntil(() -> failed() == 1);
    }

    @Test
    void status404ForAReminderIsAnAttempt() {
        start();
        application = request -> respond(404, "");
        schedule("reminder");

        advanceUntil(() -> failed() == 1);
        assertThat(calls).hasValue(1);
    }

    @Test
    void anActorThatCannotFindAnotherActorHasMadeAnAttempt() {
        start();
        application = request -> Mono.error(InlayException.of(ActorError.NO_ADDRESS, "Stock||1"));
        schedule("reminder");

        advanceUntil(() -> failed() == 1);
    }

    @Test
    void anInstanceReportsThatAReminderOfAnotherOneHasNotReachedItsApplication() {
        start();
        application = request -> Mono.error(new NoResponseException("refused", false, null));
        Mono<Void> reminder = runtime.client(IncomingActorCalls.class)
                .remind(new ActorReminder("Cart", "42", "once", "", new byte[0]));

        assertThatThrownBy(() -> reminder.block(LIMIT)).matches(UndeliveredException::isReportedBy);
    }
}
