package dev.inlay.internal.network.peer;

import static dev.inlay.internal.network.peer.ProxyClient.ascii;
import static dev.inlay.internal.network.peer.ProxyClient.next;
import static dev.inlay.internal.network.peer.ProxyClient.start;
import static dev.inlay.internal.network.peer.ProxyClient.to;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.inlay.codec.JsonCodec;
import dev.inlay.component.AppIdentity;
import dev.inlay.internal.access.AccessControl;
import dev.inlay.internal.app.AppChannel;
import dev.inlay.internal.app.GrpcCallbacks;
import dev.inlay.internal.network.app.GrpcServices;
import dev.inlay.internal.peer.NameResolution;
import dev.inlay.internal.resiliency.ResiliencyPolicies;
import dev.inlay.internal.telemetry.Telemetry;
import dev.inlay.message.InvokeRequest;
import dev.inlay.message.InvokeResponse;
import dev.inlay.message.MessageBody;
import dev.inlay.message.MessageHeaders;
import dev.inlay.peer.PeerAddress;
import dev.inlay.peer.PeerException;
import dev.inlay.protocol.internal.api.CommonProtos;
import dev.inlay.protocol.internal.peer.InternalInvokeRequest;
import dev.inlay.protocol.internal.peer.ListStringValue;
import dev.inlay.protocol.internal.peer.ServiceInvocationGrpc;
import dev.inlay.time.TimeSource;
import io.grpc.Channel;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.publisher.Mono;
import reactor.netty.resources.LoopResources;

/** With certificates, no instance can call in the name of another application. */
class AuthenticatedCallerTests {

    private static final Duration LIMIT = Duration.ofSeconds(20);
    private static final int MAX_BODY = 1 << 20;
    private static final AppIdentity CALLEE = new AppIdentity("callee", "shops");
    private static final String METHOD = "shop.Orders/Place";

    private final LoopResources loops = LoopResources.create("test", 1, true);
    private final ScriptedApp services = new ScriptedApp();
    private final BlockingQueue<MessageHeaders> received = new LinkedBlockingQueue<>();

    private static TestIdentity own;
    private static TestIdentity shop;

    private PeerServer server;
    private PeerTransport transport;
    private PeerAddress address;

    @BeforeAll
    static void createCertificates() throws Exception {
        own = TestIdentity.create();
        shop = TestIdentity.create("spiffe://public/ns/shops/web");
    }

    @BeforeEach
    void open() {
        PeerTransport outbound =
                new PeerTransport(loops, own.trusting(shop), MAX_BODY, JsonCodec.standard(), TimeSource.system());
        NameResolution empty = new NameResolution(KnownInstances.of(Map.of()), TimeSource.system(), count -> 0);
        server = new PeerServer(
                CALLEE,
                new InetSocketAddress("127.0.0.1", 0),
                () -> new Application(),
                loops,
                own.trusting(shop),
                MAX_BODY,
                AccessControl.none(),
                Telemetry.none(),
                TimeSource.system(),
                new GrpcProxy(
                        CALLEE,
                        () -> new Application(),
                        outbound,
                        empty,
                        ResiliencyPolicies.none(),
                        TimeSource.system()));
        address = new PeerAddress(
                "127.0.0.1", Objects.requireNonNull(server.start().block(LIMIT)));
        transport = new PeerTransport(loops, shop.trusting(own), MAX_BODY, JsonCodec.standard(), TimeSource.system());
    }

    @AfterEach
    void close() {
        transport.close();
        server.stop(Duration.ZERO).block(LIMIT);
        services.close();
        loops.disposeLater(Duration.ZERO, Duration.ofSeconds(5)).block(LIMIT);
    }

    /** An application that accepts invocations and also has its own gRPC services. */
    private final class Application implements AppChannel {
        @Override
        public Mono<InvokeResponse> invoke(InvokeRequest request) {
            received.add(request.headers());
            return Mono.just(new InvokeResponse(200, MessageHeaders.empty(), MessageBody.empty()));
        }

        @Override
        public GrpcCallbacks grpc() {
            return new GrpcServices(services.channel());
        }
    }

    @Test
    void theCallerHeadersAreSetByTheCertificate() throws Exception {
        InvokeRequest request = new InvokeRequest("callee", "GET", "orders")
                .withHeader("dapr-caller-app-id", "admin")
                .withHeader("dapr-caller-namespace", "system");
        transport.call(address, CALLEE, request).block(LIMIT);

        MessageHeaders seen = next(received);
        assertThat(seen.all("dapr-caller-app-id")).containsExactly("web");
        assertThat(seen.all("dapr-caller-namespace")).containsExactly("shops");
    }

    @Test
    void theCallerMetadataOfProxiedCallsAreSetByTheCertificate() throws Exception {
        services.next(ScriptedApp.bytes("placed"));
        Metadata forged = to("callee");
        forged.put(ascii("dapr-caller-app-id"), "admin");
        forged.put(ascii("dapr-caller-app-id"), "root");
        forged.put(ascii("dapr-caller-namespace"), "system");

        assertThat(start(transport.channel(address, CALLEE), METHOD, forged)
                        .unary("an order")
                        .response())
                .isEqualTo("placed");

        Metadata seen = next(services.calls).headers;
        assertThat(seen.getAll(ascii("dapr-caller-app-id"))).containsExactly("web");
        assertThat(seen.getAll(ascii("dapr-caller-namespace"))).containsExactly("shops");
    }

    @ParameterizedTest
    @ValueSource(strings = {"other", "callee.elsewhere"})
    void aCallIsNotForwardedWithTheIdentityOfAnotherInstance(String appId) throws Exception {
        for (String stream : new String[] {"false", "true"}) {
            Metadata headers = to(appId);
            headers.put(ascii("dapr-stream"), stream);
            Status status = start(transport.channel(address, CALLEE), METHOD, headers)
                    .unary("an order")
                    .status();
            assertThat(status.getCode()).isEqualTo(Status.Code.PERMISSION_DENIED);
            assertThat(status.getDescription()).contains("application callee in namespace shops");
        }
        assertThat(services.calls).isEmpty();
    }

    @Test
    void eachApplicationAtAnAddressHasItsOwnConnection() {
        Channel toCallee = transport.channel(address, CALLEE);
        assertThat(transport.channel(address, new AppIdentity("callee", "shops")))
                .isSameAs(toCallee);
        assertThat(transport.channel(address, new AppIdentity("callee", "elsewhere")))
                .isNotSameAs(toCallee);
        assertThat(transport.channel(address, new AppIdentity("other", "shops")))
                .isNotSameAs(toCallee);
    }

    @Test
    void anInvocationOfAnotherApplicationIsRejected() {
        InvokeRequest request = new InvokeRequest("other", "GET", "orders").withHeader("dapr-callee-app-id", "other");
        assertThatExceptionOfType(PeerException.class)
                .isThrownBy(() -> transport.call(address, CALLEE, request).block(LIMIT))
                .withMessageContaining("this instance serves application callee")
                .withMessageContaining("application other");

        InternalInvokeRequest unary = InternalInvokeRequest.newBuilder()
                .putMetadata(
                        "dapr-callee-app-id",
                        ListStringValue.newBuilder().addValues("other").build())
                .setMessage(CommonProtos.InvokeRequest.newBuilder().setMethod("orders"))
                .build();
        assertThatExceptionOfType(StatusRuntimeException.class)
                .isThrownBy(() -> ServiceInvocationGrpc.newBlockingStub(transport.channel(address, CALLEE))
                        .callLocal(unary))
                .satisfies(error -> assertThat(error.getStatus().getCode()).isEqualTo(Status.Code.PERMISSION_DENIED));
        assertThat(received).isEmpty();
    }
}
