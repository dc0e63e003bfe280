package dev.inlay.api.tests;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import com.google.protobuf.Empty;
import dev.inlay.internal.network.api.MissingFeature;
import io.dapr.v1.DaprGrpc;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.protobuf.ProtoUtils;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.MetadataUtils;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/** A call of something that Inlay does not have says so. */
class MissingFeatureTests {

    private static final String HELLO = "TaskHubSidecarService/Hello";

    private final Logger logger = (Logger) LoggerFactory.getLogger(MissingFeature.class);
    private final ListAppender<ILoggingEvent> log = new ListAppender<>();
    private ApiTarget target;
    private ManagedChannel channel;

    @BeforeEach
    void open(@TempDir Path folder) {
        target = new EmbeddedTarget.Setup("app", folder).start().opened();
        channel = NettyChannelBuilder.forAddress("127.0.0.1", target.grpcPort())
                .usePlaintext()
                .build();
        log.start();
        logger.addAppender(log);
    }

    @AfterEach
    void close() {
        logger.detachAppender(log);
        channel.shutdownNow();
        target.close();
    }

    @Test
    void anSdkIsToldEachTimeAndTheLogOnce() {
        for (String method : new String[] {"RewindInstance", "RewindInstance", "SignalEntity"}) {
            Status status = failure(channel, "TaskHubSidecarService/" + method);
            assertThat(status.getCode()).isEqualTo(Status.Code.UNIMPLEMENTED);
            assertThat(status.getDescription()).contains(method, "Inlay does not have");
        }
        assertThat(log.list).singleElement().asString().contains("WARN", "Inlay does not have");
    }

    @Test
    void anUnknownMethodOfDaprIsUnimplemented() {
        Status status = failure(channel, DaprGrpc.SERVICE_NAME + "/Teleport");
        assertThat(status.getCode()).isEqualTo(Status.Code.UNIMPLEMENTED);
        assertThat(status.getDescription()).contains("Teleport", "Inlay does not have");
    }

    @Test
    void aCallWithAnAppIdIsStillProxied() {
        Metadata headers = new Metadata();
        headers.put(Metadata.Key.of("dapr-app-id", Metadata.ASCII_STRING_MARSHALLER), "app");
        Channel toApp = ClientInterceptors.intercept(channel, MetadataUtils.newAttachHeadersInterceptor(headers));

        assertThat(failure(toApp, HELLO).getDescription()).contains("no gRPC channel to application app");
        assertThat(failure(channel, "shop.Orders/Get").getDescription()).startsWith("cannot proxy request");
        assertThat(log.list).isEmpty();
    }

    private static Status failure(Channel to, String name) {
        MethodDescriptor.Marshaller<Empty> empty = ProtoUtils.marshaller(Empty.getDefaultInstance());
        MethodDescriptor<Empty, Empty> method = MethodDescriptor.newBuilder(empty, empty)
                .setType(MethodDescriptor.MethodType.UNARY)
                .setFullMethodName(name)
                .build();
        return Status.fromThrowable(catchThrowable(
                () -> ClientCalls.blockingUnaryCall(to, method, CallOptions.DEFAULT, Empty.getDefaultInstance())));
    }
}
