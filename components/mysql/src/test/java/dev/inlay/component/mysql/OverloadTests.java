package dev.inlay.component.mysql;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.state.StateStore;
import dev.inlay.state.StateStoreUnavailableException;
import dev.inlay.state.StateValue;
import dev.inlay.state.StoreOperation;
import dev.inlay.state.StoreSet;
import dev.inlay.testkit.component.Calls;
import dev.inlay.testkit.component.TestManifest;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import reactor.core.Disposable;
import reactor.core.publisher.Mono;

class OverloadTests {

    @Test
    void the_queue_has_its_limit_while_work_without_a_caller_occupies_the_threads() throws IOException {
        List<Socket> connections = new ArrayList<>();
        try (ServerSocket silent = new ServerSocket(0, 0, InetAddress.getByName("127.0.0.1"))) {
            silent.setSoTimeout((int) Calls.TIMEOUT.toMillis());
            StateStore store = TestManifest.of("state.mysql")
                    .with("connectionString", "u:p@tcp(127.0.0.1:" + silent.getLocalPort() + ")/")
                    .create(StateStore.class);
            try {
                while (connections.size() < 8) {
                    Disposable caller = store.ping().subscribe();
                    connections.add(silent.accept());
                    caller.dispose();
                }
                List<StoreOperation> wholeHeap = Collections.nCopies(
                        (int) (Runtime.getRuntime().maxMemory() >> 20),
                        new StoreSet("k", StateValue.raw(new byte[1 << 20])));

                assertThat(Calls.failureOf(Mono.when(store.transact(wholeHeap), store.transact(wholeHeap))))
                        .isInstanceOf(StateStoreUnavailableException.class)
                        .hasMessageContaining("is overloaded");
            } finally {
                Calls.await(store.close());
                for (Socket each : connections) {
                    each.close();
                }
            }
        }
    }
}
