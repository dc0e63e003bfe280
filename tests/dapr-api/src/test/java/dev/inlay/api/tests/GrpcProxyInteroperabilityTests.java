package dev.inlay.api.tests;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Status.Code;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.MetadataUtils;
import io.grpc.stub.StreamObserver;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Calls to a gRPC service of an application are forwarded between Inlay runtimes and daprd. */
class GrpcProxyInteroperabilityTests {

    @TempDir
    private Path folder;

    /** The runtimes that forward a call. */
    enum Route {
        INLAY_ONLY,
        INLAY_TO_INLAY,
        INLAY_TO_DAPRD,
        DAPRD_TO_INLAY
    }

    /** The runtimes of the called application and of the caller. They may be the same. */
    private record Runtimes(ApiTarget callee, ApiTarget caller) implements AutoCloseable {
        @Override
        public void close() {
            caller.close();
            callee.close();
        }
    }

    private Runtimes start(Route route, GrpcEchoApp app) {
        if (route == Route.INLAY_TO_DAPRD) {
            DaprdTarget daprd = DaprdTarget.start(
                    "echo",
                    folder,
                    Map.of(),
                    Map.of("APP_API_TOKEN", "app-token"),
                    "--app-protocol=grpc",
                    "--app-port=" + app.port());
            return new Runtimes(
                    daprd,
                    caller(folder.resolve("caller"))
                            .peer("echo", daprd.internalPort())
                            .start()
                            .opened());
        }
        ApiTarget callee = new EmbeddedTarget.Setup("echo", folder)
                .grpcApplication(app, "app-token")
                .start()
                .opened();
        return switch (route) {
            case INLAY_ONLY -> new Runtimes(callee, callee);
            case INLAY_TO_INLAY -> new Runtimes(callee, caller(folder).start().opened());
            default -> new Runtimes(callee, DaprdTarget.start("caller", folder, Map.of(), Map.of()));
        };
    }

    private static EmbeddedTarget.Setup caller(Path folder) {
        return new EmbeddedTarget.Setup("caller", folder);
    }

    @ParameterizedTest
    @EnumSource
    void forwardsUnaryCallsErrorsAndStreams(Route route) throws Exception {
        try (GrpcEchoApp app = new GrpcEchoApp();
                Runtimes runtimes = start(route, app)) {
            ManagedChannel direct = NettyChannelBuilder.forAddress(
                            "127.0.0.1", runtimes.caller().grpcPort())
                    .usePlaintext()
                    .build();
            try {
                Metadata headers = new Metadata();
                headers.put(Metadata.Key.of("dapr-app-id", Metadata.ASCII_STRING_MARSHALLER), "echo");
                headers.put(Metadata.Key.of("x-mine", Metadata.ASCII_STRING_MARSHALLER), "1");
                Channel channel =
                        ClientInterceptors.intercept(direct, MetadataUtils.newAttachHeadersInterceptor(headers));
                GrpcEchoApp.Stub stub = new GrpcEchoApp.Stub(channel, CallOptions.DEFAULT);
                assertThat(stub.say("hello")).isEqualTo("said hello");
                assertMetadata(app.receivedMetadata.take(), route);
                CallFailure failure = CallFailure.of(() -> stub.fail("way"));
                assertThat(failure.code()).isEqualTo(Code.FAILED_PRECONDITION);
                assertThat(failure.message()).isEqualTo("no way");
                assertChat(channel);
            } finally {
                direct.shutdownNow();
            }
        }
    }

    private static void assertMetadata(Metadata received, Route route) {
        assertThat(received.getAll(Metadata.Key.of("dapr-api-token", Metadata.ASCII_STRING_MARSHALLER)))
                .containsExactly("app-token");
        assertThat(received.get(Metadata.Key.of("x-mine", Metadata.ASCII_STRING_MARSHALLER)))
                .isEqualTo("1");
        assertThat(received.get(Metadata.Key.of("dapr-caller-app-id", Metadata.ASCII_STRING_MARSHALLER)))
                .isEqualTo(route == Route.INLAY_ONLY ? "echo" : "caller");
    }

    private static void assertChat(Channel channel) throws InterruptedException {
        BlockingQueue<String> responses = new LinkedBlockingQueue<>();
        StreamObserver<String> chat = ClientCalls.asyncBidiStreamingCall(
                channel.newCall(GrpcEchoApp.CHAT, CallOptions.DEFAULT), new StreamObserver<>() {
                    @Override
                    public void onNext(String text) {
                        responses.add(text);
                    }

                    @Override
                    public void onError(Throwable error) {
                        responses.add(error.toString());
                    }

                    @Override
                    public void onCompleted() {
                        responses.add("(completed)");
                    }
                });
        for (String word : new String[] {"one", "two"}) {
            chat.onNext(word);
            assertThat(responses.poll(20, TimeUnit.SECONDS)).isEqualTo(word + "!");
        }
        chat.onCompleted();
        assertThat(responses.poll(20, TimeUnit.SECONDS)).isEqualTo("(completed)");
    }
}
