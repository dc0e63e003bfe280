package dev.inlay.internal.network.api.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Empty;
import dev.inlay.component.AppIdentity;
import dev.inlay.internal.telemetry.Telemetry;
import io.dapr.v1.DaprGrpc;
import io.dapr.v1.DaprPubsubProtos.PublishEventRequest;
import io.grpc.Context;
import io.grpc.InsecureServerCredentials;
import io.grpc.ManagedChannel;
import io.grpc.Server;
import io.grpc.ServerServiceDefinition;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.NettyServerBuilder;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Mono;

class UnaryHandlersTests {

    @Test
    void theEndOfACallDoesNotCancelTheCallsThatAnApplicationMakesMeanwhile() throws IOException {
        CompletableFuture<Context> context = new CompletableFuture<>();
        UnaryHandlers handlers = new UnaryHandlers(new GrpcErrors(new AppIdentity("app", ""), Telemetry.none()));
        Server server = NettyServerBuilder.forAddress(
                        new InetSocketAddress("127.0.0.1", 0), InsecureServerCredentials.create())
                .addService(ServerServiceDefinition.builder(DaprGrpc.SERVICE_NAME)
                        .addMethod(
                                DaprGrpc.getPublishEventMethod(),
                                handlers.of(request -> Mono.fromCallable(() -> {
                                    context.complete(Context.current());
                                    return Empty.getDefaultInstance();
                                })))
                        .build())
                .build()
                .start();
        ManagedChannel channel = NettyChannelBuilder.forAddress("127.0.0.1", server.getPort())
                .usePlaintext()
                .build();
        try {
            DaprGrpc.newBlockingStub(channel).publishEvent(PublishEventRequest.getDefaultInstance());
            assertThat(context).isCompletedWithValue(Context.ROOT);
        } finally {
            channel.shutdownNow();
            server.shutdownNow();
        }
    }
}
