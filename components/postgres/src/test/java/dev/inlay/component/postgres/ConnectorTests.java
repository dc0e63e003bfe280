package dev.inlay.component.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.component.Component;
import dev.inlay.testkit.component.Calls;
import dev.inlay.testkit.component.TestManifest;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class ConnectorTests {

    /** As a proxy does whose server is down. */
    @Test
    void aConnectionThatIsClosedRightAfterItWasAcceptedFailsBeforeTheTimeout() throws IOException {
        try (ServerSocket server = new ServerSocket(0, 0, InetAddress.getLoopbackAddress())) {
            server.setSoTimeout(60_000);
            Component store = TestManifest.of("lock.postgresql")
                    .with("connectionString", "postgres://shop@127.0.0.1:" + server.getLocalPort() + "/shop")
                    .with("timeout", "10m")
                    .create(Component.class);
            CompletableFuture<Void> init = store.init().toFuture();
            try {
                server.accept().close();

                assertThat(init)
                        .failsWithin(Duration.ofMinutes(1))
                        .withThrowableThat()
                        .havingCause()
                        .isInstanceOfSatisfying(DatabaseException.class, failure -> assertThat(failure.isRetryable())
                                .isTrue());
            } finally {
                Calls.await(store.close());
            }
        }
    }
}
