package dev.inlay.internal.network.identity;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inlay.protocol.sentry.v1.CAGrpc;
import dev.inlay.protocol.sentry.v1.SignCertificateRequest;
import dev.inlay.protocol.sentry.v1.SignCertificateResponse;
import io.grpc.ManagedChannel;
import io.grpc.Server;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ServiceNameResolverProviderTests {

    private static final Logger GRPC = Logger.getLogger("io.grpc");

    private final List<String> lines = new CopyOnWriteArrayList<>();
    private final Handler log = new Handler() {
        @Override
        public void publish(LogRecord line) {
            lines.add(line.getMessage());
        }

        @Override
        public void flush() {}

        @Override
        public void close() {}
    };

    @BeforeEach
    void addHandler() {
        GRPC.addHandler(log);
    }

    @AfterEach
    void removeHandler() {
        GRPC.removeHandler(log);
    }

    @Test
    void anUnresolvableNameIsNotLoggedByGrpc() {
        // The label exceeds the maximum length, so the resolver fails without a DNS request.
        ManagedChannel channel = channel("x".repeat(64) + ".invalid:443");
        try {
            for (int i = 0; i < 5; i++) {
                assertThatThrownBy(() -> call(channel)).hasMessage("UNAVAILABLE: unresolved address");
                channel.resetConnectBackoff();
            }
        } finally {
            channel.shutdownNow();
        }

        assertThat(lines).isEmpty();
    }

    @Test
    void aResolvableNameIsConnected() throws IOException {
        Server server = NettyServerBuilder.forAddress(new InetSocketAddress("localhost", 0))
                .addService(new CAGrpc.CAImplBase() {
                    @Override
                    public void signCertificate(
                            SignCertificateRequest request, StreamObserver<SignCertificateResponse> response) {
                        response.onNext(SignCertificateResponse.getDefaultInstance());
                        response.onCompleted();
                    }
                })
                .build()
                .start();
        ManagedChannel channel = channel("localhost:" + server.getPort());
        try {
            assertThat(call(channel)).isEqualTo(SignCertificateResponse.getDefaultInstance());
            assertThat(channel.authority()).isEqualTo("localhost:" + server.getPort());
        } finally {
            channel.shutdownNow();
            server.shutdownNow();
        }
    }

    private static ManagedChannel channel(String address) {
        return NettyChannelBuilder.forTarget(ServiceNameResolverProvider.target(address))
                .usePlaintext()
                .build();
    }

    private static SignCertificateResponse call(ManagedChannel channel) {
        return CAGrpc.newBlockingStub(channel).signCertificate(SignCertificateRequest.getDefaultInstance());
    }
}
