package dev.inlay.internal.network.invoke;

import com.google.protobuf.Any;
import com.google.protobuf.ByteString;
import io.dapr.v1.AppCallbackGrpc;
import io.dapr.v1.CommonProtos.InvokeRequest;
import io.dapr.v1.CommonProtos.InvokeResponse;
import io.grpc.HandlerRegistry;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerMethodDefinition;
import io.grpc.Status;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.protobuf.ProtoUtils;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;
import reactor.netty.DisposableServer;
import reactor.netty.http.server.HttpServer;
import reactor.netty.resources.LoopResources;

/** An HTTP and a gRPC application that accept every call and count how often each request reached them. */
final class CountingApplications implements AutoCloseable {

    /** The header that identifies a request. */
    static final String CASE = "x-case";

    static final MethodDescriptor<InvokeRequest, InvokeResponse> PLACE =
            MethodDescriptor.<InvokeRequest, InvokeResponse>newBuilder()
                    .setType(MethodDescriptor.MethodType.UNARY)
                    .setFullMethodName("shop.Orders/Place")
                    .setRequestMarshaller(ProtoUtils.marshaller(InvokeRequest.getDefaultInstance()))
                    .setResponseMarshaller(ProtoUtils.marshaller(InvokeResponse.getDefaultInstance()))
                    .build();

    static final Metadata.Key<String> CASE_KEY = Metadata.Key.of(CASE, Metadata.ASCII_STRING_MARSHALLER);

    private static final String ANSWER = "placed ".repeat(40);

    private final Map<String, AtomicInteger> received = new ConcurrentHashMap<>();
    private final DisposableServer http;
    private final Server grpc;

    CountingApplications(LoopResources loops) throws IOException {
        http = HttpServer.create()
                .host("127.0.0.1")
                .port(0)
                .runOn(loops)
                .handle((request, response) -> {
                    count(request.requestHeaders().get(CASE));
                    return request.receive()
                            .then(response.sendString(Mono.just(ANSWER)).then());
                })
                .bindNow(Duration.ofSeconds(20));
        grpc = NettyServerBuilder.forAddress(new InetSocketAddress("127.0.0.1", 0))
                .directExecutor()
                .fallbackHandlerRegistry(new Methods())
                .build()
                .start();
    }

    int httpPort() {
        return http.port();
    }

    int grpcPort() {
        return grpc.getPort();
    }

    /** How often a request has reached one of the applications. */
    int received(String request) {
        AtomicInteger count = received.get(request);
        return count == null ? 0 : count.get();
    }

    private void count(@Nullable String request) {
        received.computeIfAbsent(String.valueOf(request), key -> new AtomicInteger())
                .incrementAndGet();
    }

    /** Implements all methods of all services. */
    private final class Methods extends HandlerRegistry {
        @Override
        public ServerMethodDefinition<?, ?> lookupMethod(String name, @Nullable String authority) {
            MethodDescriptor<InvokeRequest, InvokeResponse> method =
                    name.equals(PLACE.getFullMethodName()) ? PLACE : AppCallbackGrpc.getOnInvokeMethod();
            return ServerMethodDefinition.create(method, this::begin);
        }

        private ServerCall.Listener<InvokeRequest> begin(
                ServerCall<InvokeRequest, InvokeResponse> call, Metadata headers) {
            count(headers.get(CASE_KEY));
            call.request(2);
            return new ServerCall.Listener<>() {
                @Override
                public void onHalfClose() {
                    call.sendHeaders(new Metadata());
                    call.sendMessage(InvokeResponse.newBuilder()
                            .setData(Any.newBuilder().setValue(ByteString.copyFromUtf8(ANSWER)))
                            .build());
                    call.close(Status.OK, new Metadata());
                }
            };
        }
    }

    @Override
    public void close() {
        http.disposeNow(Duration.ofMinutes(1));
        grpc.shutdownNow();
    }
}
