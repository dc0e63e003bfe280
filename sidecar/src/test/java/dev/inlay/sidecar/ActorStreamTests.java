package dev.inlay.sidecar;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.Any;
import com.google.protobuf.ByteString;
import com.google.protobuf.BytesValue;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.inlay.internal.network.grpc.ReactiveCalls;
import io.dapr.v1.DaprActorsProtos.ExecuteActorStateTransactionRequest;
import io.dapr.v1.DaprActorsProtos.GetActorStateRequest;
import io.dapr.v1.DaprActorsProtos.GetActorStateResponse;
import io.dapr.v1.DaprActorsProtos.InvokeActorRequest;
import io.dapr.v1.DaprActorsProtos.RegisterActorReminderRequest;
import io.dapr.v1.DaprActorsProtos.RegisterActorTimerRequest;
import io.dapr.v1.DaprActorsProtos.SubscribeActorEventsRequestAlpha1;
import io.dapr.v1.DaprActorsProtos.SubscribeActorEventsRequestDeactivateResponseAlpha1;
import io.dapr.v1.DaprActorsProtos.SubscribeActorEventsRequestFailedAlpha1;
import io.dapr.v1.DaprActorsProtos.SubscribeActorEventsRequestInitialAlpha1;
import io.dapr.v1.DaprActorsProtos.SubscribeActorEventsRequestInvokeResponseAlpha1;
import io.dapr.v1.DaprActorsProtos.SubscribeActorEventsRequestReminderResponseAlpha1;
import io.dapr.v1.DaprActorsProtos.SubscribeActorEventsResponseAlpha1;
import io.dapr.v1.DaprActorsProtos.SubscribeActorEventsResponseAlpha1.ResponseTypeCase;
import io.dapr.v1.DaprActorsProtos.SubscribeActorEventsResponseInvokeRequestAlpha1;
import io.dapr.v1.DaprActorsProtos.TransactionalActorStateOperation;
import io.dapr.v1.DaprGrpc;
import io.dapr.v1.DaprGrpc.DaprBlockingStub;
import io.dapr.v1.DaprMetadataProtos.GetMetadataRequest;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.NettyChannelBuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import reactor.core.Disposable;
import reactor.core.publisher.Sinks;

/** An application that has no port hosts actors by {@code SubscribeActorEventsAlpha1}. */
class ActorStreamTests {

    private static final Duration LIMIT = Duration.ofSeconds(20);
    private static final String TYPE = "Counter";
    private static final String ID = "7";

    @TempDir
    private Path resources;

    private SidecarRun sidecar;
    private ManagedChannel channel;
    private DaprBlockingStub dapr;

    @BeforeEach
    void start() throws IOException {
        Files.writeString(resources.resolve("statestore.yaml"), """
                apiVersion: dapr.io/v1alpha1
                kind: Component
                metadata: {name: statestore}
                spec:
                  type: state.in-memory
                  version: v1
                  metadata: [{name: actorStateStore, value: "true"}]
                """);
        sidecar = TestRuns.create(
                resources, request -> {}, "--placement-host-address=local", "--scheduler-host-address=local");
        sidecar.start().block(LIMIT);
        channel = NettyChannelBuilder.forAddress(sidecar.grpcAddresses().get(0))
                .usePlaintext()
                .build();
        dapr = DaprGrpc.newBlockingStub(channel);
    }

    @AfterEach
    void stop() {
        channel.shutdownNow();
        sidecar.stop().block(LIMIT);
    }

    /** Hosts actors that count their calls in their state. */
    private final class CounterApplication {

        private final Sinks.Many<SubscribeActorEventsRequestAlpha1> responses =
                Sinks.many().unicast().onBackpressureBuffer();
        private final BlockingQueue<SubscribeActorEventsResponseAlpha1> received = new LinkedBlockingQueue<>();
        private final CompletableFuture<Void> end = new CompletableFuture<>();
        private final Disposable stream;

        CounterApplication() throws InterruptedException {
            send(SubscribeActorEventsRequestAlpha1.newBuilder()
                    .setInitialRequest(SubscribeActorEventsRequestInitialAlpha1.newBuilder()
                            .addEntities(TYPE)));
            stream = ReactiveCalls.bidirectional(
                            channel, DaprGrpc.getSubscribeActorEventsAlpha1Method(), responses.asFlux())
                    .subscribe(this::receive, end::completeExceptionally, () -> end.complete(null));
            next(ResponseTypeCase.INITIAL_RESPONSE);
        }

        private void send(SubscribeActorEventsRequestAlpha1.Builder message) {
            responses.emitNext(message.build(), Sinks.EmitFailureHandler.FAIL_FAST);
        }

        private void receive(SubscribeActorEventsResponseAlpha1 request) {
            SubscribeActorEventsRequestAlpha1.Builder response = SubscribeActorEventsRequestAlpha1.newBuilder();
            switch (request.getResponseTypeCase()) {
                case INVOKE_REQUEST -> respond(request.getInvokeRequest(), response);
                case REMINDER_REQUEST ->
                    response.setReminderResponse(SubscribeActorEventsRequestReminderResponseAlpha1.newBuilder()
                            .setId(request.getReminderRequest().getId()));
                case TIMER_REQUEST ->
                    response.setTimerResponse(SubscribeActorEventsRequestReminderResponseAlpha1.newBuilder()
                            .setId(request.getTimerRequest().getId()));
                case DEACTIVATE_REQUEST ->
                    response.setDeactivateResponse(SubscribeActorEventsRequestDeactivateResponseAlpha1.newBuilder()
                            .setId(request.getDeactivateRequest().getId()));
                case INITIAL_RESPONSE, RESPONSETYPE_NOT_SET -> {}
            }
            received.add(request);
            if (response.getRequestTypeCase()
                    != SubscribeActorEventsRequestAlpha1.RequestTypeCase.REQUESTTYPE_NOT_SET) {
                send(response);
            }
        }

        private void respond(
                SubscribeActorEventsResponseInvokeRequestAlpha1 call,
                SubscribeActorEventsRequestAlpha1.Builder response) {
            if (call.getMethod().equals("count")) {
                response.setInvokeResponse(SubscribeActorEventsRequestInvokeResponseAlpha1.newBuilder()
                        .setId(call.getId())
                        .setData(count(call.getActorId(), call.getData())));
            } else {
                response.setRequestFailed(SubscribeActorEventsRequestFailedAlpha1.newBuilder()
                        .setId(call.getId())
                        .setCode(Status.Code.INTERNAL.value())
                        .setMessage("cannot " + call.getMethod()));
            }
        }

        private ByteString count(String id, ByteString step) {
            ByteString stored = total(id).getData();
            int total = (stored.isEmpty() ? 0 : number(stored)) + number(step);
            ByteString changed = ByteString.copyFromUtf8(Integer.toString(total));
            dapr.executeActorStateTransaction(ExecuteActorStateTransactionRequest.newBuilder()
                    .setActorType(TYPE)
                    .setActorId(id)
                    .addOperations(TransactionalActorStateOperation.newBuilder()
                            .setOperationType("upsert")
                            .setKey("total")
                            .putMetadata("ttlInSeconds", "3600")
                            .setValue(Any.newBuilder().setValue(changed)))
                    .build());
            return changed;
        }

        private static int number(ByteString text) {
            return Integer.parseInt(text.toStringUtf8());
        }

        SubscribeActorEventsResponseAlpha1 next(ResponseTypeCase type) throws InterruptedException {
            SubscribeActorEventsResponseAlpha1 message = received.poll(LIMIT.toSeconds(), TimeUnit.SECONDS);
            assertThat(message).isNotNull();
            assertThat(message.getResponseTypeCase()).isEqualTo(type);
            return message;
        }

        void disconnect() {
            stream.dispose();
        }
    }

    private GetActorStateResponse total(String id) {
        return dapr.getActorState(GetActorStateRequest.newBuilder()
                .setActorType(TYPE)
                .setActorId(id)
                .setKey("total")
                .build());
    }

    private String invoke(String method, String data) {
        return dapr.invokeActor(InvokeActorRequest.newBuilder()
                        .setActorType(TYPE)
                        .setActorId(ID)
                        .setMethod(method)
                        .setData(ByteString.copyFromUtf8(data))
                        .build())
                .getData()
                .toStringUtf8();
    }

    @Test
    void actorsAreCalledAndKeepTheirState() throws InterruptedException {
        new CounterApplication();

        assertThat(invoke("count", "2")).isEqualTo("2");
        assertThat(invoke("count", "3")).isEqualTo("5");
        assertThat(total(ID).getMetadataMap()).containsKey("ttlExpireTime");
        assertThatExceptionOfType(StatusRuntimeException.class)
                .isThrownBy(() -> invoke("dance", ""))
                .withMessageContaining("cannot dance");
    }

    @Test
    void aReminderIsDeliveredWithItsData() throws InterruptedException, InvalidProtocolBufferException {
        CounterApplication application = new CounterApplication();

        dapr.registerActorReminder(RegisterActorReminderRequest.newBuilder()
                .setActorType(TYPE)
                .setActorId(ID)
                .setName("wake")
                .setDueTime("10ms")
                .setData(ByteString.copyFromUtf8("hi"))
                .build());

        var reminder = application.next(ResponseTypeCase.REMINDER_REQUEST).getReminderRequest();
        assertThat(reminder.getActorType()).isEqualTo(TYPE);
        assertThat(reminder.getActorId()).isEqualTo(ID);
        assertThat(reminder.getName()).isEqualTo("wake");
        assertThat(reminder.getData().unpack(BytesValue.class).getValue().toStringUtf8())
                .as("JSON with Base64")
                .isEqualTo("\"aGk=\"");
    }

    @Test
    void aTimerIsDeliveredWithItsCallback() throws InterruptedException {
        CounterApplication application = new CounterApplication();

        dapr.registerActorTimer(RegisterActorTimerRequest.newBuilder()
                .setActorType(TYPE)
                .setActorId(ID)
                .setName("tick")
                .setDueTime("10ms")
                .setCallback("onTick")
                .build());

        var timer = application.next(ResponseTypeCase.TIMER_REQUEST).getTimerRequest();
        assertThat(timer.getActorId()).isEqualTo(ID);
        assertThat(timer.getName()).isEqualTo("tick");
        assertThat(timer.getCallback()).isEqualTo("onTick");
    }

    @Test
    void actorsOfADisconnectedApplicationAreNotCalledUntilItConnectsAgain() throws InterruptedException {
        CounterApplication first = new CounterApplication();
        invoke("count", "1");
        first.next(ResponseTypeCase.INVOKE_REQUEST);

        first.disconnect();

        await().atMost(LIMIT)
                .until(() -> dapr.getMetadata(GetMetadataRequest.getDefaultInstance())
                        .getActorRuntime()
                        .getActiveActorsList()
                        .isEmpty());
        assertThatExceptionOfType(StatusRuntimeException.class)
                .isThrownBy(() -> invoke("count", "1"))
                .withMessageContaining("did not find address for actor");
        assertThat(first.received).isEmpty();

        new CounterApplication();
        assertThat(invoke("count", "1")).isEqualTo("2");
    }

    @Test
    void theStopEndsAnOpenStreamInsteadOfWaitingForIt() throws InterruptedException {
        CounterApplication application = new CounterApplication();

        sidecar.stop().block(LIMIT);

        assertThat(application.end).succeedsWithin(LIMIT);
    }
}
