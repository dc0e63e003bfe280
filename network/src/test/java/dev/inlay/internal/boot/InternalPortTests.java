package dev.inlay.internal.boot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inlay.RuntimeOptions;
import dev.inlay.message.InvokeResponse;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Mono;

class InternalPortTests {

    private static final Duration LIMIT = Duration.ofSeconds(30);

    private static ServerSocket open(int port) throws IOException {
        return new ServerSocket(port, 1, InetAddress.getByName("127.0.0.1"));
    }

    @Test
    void nobodyElseGetsThePortWhileComponentsStart() throws IOException {
        int port;
        try (ServerSocket any = open(0)) {
            port = any.getLocalPort();
        }
        ManagedRuntime runtime = new RuntimeBuilder(RuntimeOptions.of("reserving")
                        .withHostAddress("127.0.0.1")
                        .withInternalGrpcPort(port))
                .build();
        runtime.start().block(LIMIT);
        assertThatThrownBy(() -> open(port)).isInstanceOf(BindException.class);

        runtime.serve(request -> Mono.<InvokeResponse>never()).block(LIMIT);
        assertThat(runtime.internalAddress()).hasToString("127.0.0.1:" + port);
        runtime.stop().block(LIMIT);
        open(port).close();
    }
}
