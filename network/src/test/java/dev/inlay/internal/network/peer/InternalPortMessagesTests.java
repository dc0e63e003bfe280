package dev.inlay.internal.network.peer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inlay.codec.JsonCodec;
import dev.inlay.component.AppIdentity;
import dev.inlay.internal.access.AccessControl;
import dev.inlay.internal.app.AppChannel;
import dev.inlay.internal.app.GrpcHttpMapping;
import dev.inlay.internal.memory.MemoryBudget;
import dev.inlay.internal.memory.Reservation;
import dev.inlay.internal.message.HeaderFields;
import dev.inlay.internal.telemetry.GrpcCallListener;
import dev.inlay.internal.telemetry.Telemetry;
import dev.inlay.message.GrpcOutcome;
import dev.inlay.message.InvokeRequest;
import dev.inlay.message.InvokeResponse;
import dev.inlay.message.MessageBody;
import dev.inlay.message.MessageHeaders;
import dev.inlay.peer.PeerAddress;
import dev.inlay.protocol.internal.api.CommonProtos;
import dev.inlay.protocol.internal.peer.APIVersion;
import dev.inlay.protocol.internal.peer.InternalInvokeRequest;
import dev.inlay.protocol.internal.peer.InternalInvokeResponse;
import dev.inlay.protocol.internal.peer.ListStringValue;
import dev.inlay.protocol.internal.peer.ServiceInvocationGrpc;
import dev.inlay.time.TimeSource;
import io.grpc.CallOptions;
import io.grpc.Context;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.ClientCalls;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Mono;
import reactor.netty.resources.LoopResources;

/** Requests and responses on the internal port, for applications that speak HTTP or gRPC. */
class InternalPortMessagesTests {

    private static final Duration LIMIT = Duration.ofSeconds(20);
    private static final AppIdentity ORDERS = new AppIdentity("orders", "");
    private static final GrpcOutcome NOT_FOUND = new GrpcOutcome(
            5, "no such order", List.of(new GrpcOutcome.Detail("type.googleapis.com/shop.Unknown", new byte[] {1, 2})));

    private final LoopResources loops = LoopResources.create("test");
    private final PeerTransport transport = new PeerTransport(
            loops,
            PeerCredentials.plaintext(),
            1 << 20,
            JsonCodec.standard(),
            recording("client"),
            TimeSource.system());
    private final BlockingQueue<String> ended = new LinkedBlockingQueue<>();
    private final BlockingQueue<InvokeRequest> seen = new LinkedBlockingQueue<>();
    private AppChannel application = request -> Mono.just(response(GrpcOutcome.OK));
    private final PeerServer server = new PeerServer(
            ORDERS,
            new InetSocketAddress("127.0.0.1", 0),
            () -> request -> {
                seen.add(request);
                return application.invoke(request);
            },
            loops,
            PeerCredentials.plaintext(),
            1 << 20,
            AccessControl.none(),
            new ServerCallTelemetry(),
            TimeSource.system(),
            null);
    private PeerAddress address = new PeerAddress("127.0.0.1", 1);

    @BeforeEach
    void open() {
        Integer port = server.start().block(LIMIT);
        assertThat(port).isNotNull();
        address = new PeerAddress("127.0.0.1", port);
    }

    @AfterEach
    void close() {
        transport.close();
        server.stop(Duration.ZERO).block(LIMIT);
        loops.disposeLater(Duration.ZERO, Duration.ofSeconds(5)).block(LIMIT);
    }

    private GrpcCallListener recording(String side) {
        return (method, status, received, sent, nanos) -> ended.add("%s %s: %s, %s in, %s out"
                .formatted(side, method, status, received > 0 ? "bytes" : "nothing", sent > 0 ? "bytes" : "nothing"));
    }

    @Test
    void bothSidesReportACallThatHasEnded() throws Exception {
        assertThat(call().body().toBytes(100).block(LIMIT)).isNotNull();

        String call = " /dapr.proto.internals.v1.ServiceInvocation/CallLocalStream: OK, bytes in, bytes out";
        assertThat(List.of(
                        String.valueOf(ended.poll(20, TimeUnit.SECONDS)),
                        String.valueOf(ended.poll(20, TimeUnit.SECONDS))))
                .containsExactlyInAnyOrder("client" + call, "server" + call);
    }

    @Test
    void aCallThatDoesNotFitIntoMemoryDoesNotReachTheApplication() {
        Reservation others = MemoryBudget.PROCESS.reservation();
        others.force(MemoryBudget.PROCESS.limit());
        try {
            assertThatThrownBy(this::call).hasMessageContainingAll("ResourceExhausted", "overloaded");
        } finally {
            others.release();
        }

        assertThat(seen).isEmpty();
        assertThat(call().body().toBytes(100).block(LIMIT)).isNotNull();
    }

    /** Records the calls on the server. */
    private final class ServerCallTelemetry implements Telemetry {

        @Override
        public GrpcCallListener serverCallListener() {
            return recording("server");
        }
    }

    private static InvokeResponse response(GrpcOutcome outcome) {
        return GrpcHttpMapping.toHttpResponse(
                outcome,
                MessageHeaders.of("x-app", "orders"),
                MessageBody.of("fine".getBytes(StandardCharsets.UTF_8)),
                JsonCodec.standard());
    }

    private InvokeResponse call() {
        InvokeResponse response = transport
                .call(address, ORDERS, new InvokeRequest("orders", "GET", "a").withHeader("x-caller", "shop"))
                .block(LIMIT);
        assertThat(response).isNotNull();
        return response;
    }

    private InternalInvokeResponse callUnary(String method, String... metadata) {
        InternalInvokeRequest.Builder envelope = InternalInvokeRequest.newBuilder()
                .setVer(APIVersion.V1)
                .setMessage(CommonProtos.InvokeRequest.newBuilder().setMethod(method));
        for (int i = 0; i < metadata.length; i += 2) {
            envelope.putMetadata(
                    metadata[i],
                    ListStringValue.newBuilder().addValues(metadata[i + 1]).build());
        }
        ManagedChannel channel = NettyChannelBuilder.forAddress(
                        address.host(), address.port(), InsecureChannelCredentials.create())
                .build();
        try {
            return ClientCalls.blockingUnaryCall(
                    channel, ServiceInvocationGrpc.getCallLocalMethod(), CallOptions.DEFAULT, envelope.build());
        } finally {
            channel.shutdownNow();
        }
    }

    /** gRPC would cancel the calls that are made on the thread meanwhile, also those of an actor's next turn. */
    @Test
    void theEndOfACallDoesNotCancelTheCallsThatAnApplicationMakesMeanwhile() {
        List<Context> contexts = new CopyOnWriteArrayList<>();
        application = request -> Mono.fromCallable(() -> {
            contexts.add(Context.current());
            return response(GrpcOutcome.OK);
        });

        call();
        callUnary("a");

        assertThat(contexts).containsExactly(Context.ROOT, Context.ROOT);
    }

    @Test
    void aGrpcErrorIsReceivedWithAllDetailsAndAnHttpStatus() {
        application = request -> Mono.just(response(NOT_FOUND));
        InvokeResponse response = call();
        assertThat(response.status()).isEqualTo(404);
        assertThat(response.grpc()).isNotNull().satisfies(outcome -> {
            assertThat(outcome.code()).isEqualTo(5);
            assertThat(outcome.message()).isEqualTo("no such order");
            assertThat(outcome.details())
                    .singleElement()
                    .satisfies(detail -> assertThat(detail.value()).containsExactly(1, 2));
        });
        assertThat(response.body().toBytes(1000).block(LIMIT))
                .asString(StandardCharsets.UTF_8)
                .contains("\"code\":5", "no such order");
    }

    @Test
    void onlyTheStatusOfAGrpcErrorIsSent() {
        application = request -> Mono.just(response(NOT_FOUND));
        InternalInvokeResponse response = callUnary("a", "x", "y");
        assertThat(response.getStatus().getCode()).isEqualTo(5);
        assertThat(response.getStatus().getMessage()).isEqualTo("no such order");
        assertThat(response.getStatus().getDetailsList()).hasSize(1);
        assertThat(response.getMessage().getData().getValue()).isEmpty();
        assertThat(response.getMessage().getContentType()).isEmpty();
    }

    @Test
    void responsesOfGrpcAndHttpApplicationsAreDistinguished() {
        assertThat(call().grpc()).isEqualTo(GrpcOutcome.OK);
        assertThat(callUnary("a").getStatus().getCode()).isZero();
        application = request -> Mono.just(new InvokeResponse(200, MessageHeaders.empty(), MessageBody.empty()));
        assertThat(call().grpc()).isNull();
        assertThat(callUnary("a").getStatus().getCode()).isEqualTo(200);
    }

    @Test
    void metadataReservedByGrpcReachesTheAppChannelUnchanged() {
        callUnary(
                "a",
                ":authority",
                "shop",
                "grpc-trace-bin",
                "AAAA",
                "x-key-bin",
                "AQI=",
                "content-type",
                "application/grpc");
        assertThat(HeaderFields.of(seen.remove().headers()))
                .containsOnlyKeys(":authority", "grpc-trace-bin", "x-key-bin");
    }

    @Test
    void theDecodedPathOfADaprInstanceIsEncoded() {
        callUnary("orders/ü b%", "x", "y");
        assertThat(seen.remove().method()).isEqualTo("orders/%C3%BC%20b%25");
        callUnary("orders/a%20b", "x", "y");
        assertThat(seen.remove().method()).isEqualTo("orders/a%20b");
    }
}
