package dev.inlay.component.mysql.internal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.state.StateStore;
import dev.inlay.state.StateStoreUnavailableException;
import dev.inlay.state.StateValue;
import dev.inlay.state.StoreSet;
import dev.inlay.testkit.component.TestManifest;
import dev.inlay.testkit.internal.component.Calls;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.Disposable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

class OverloadTests {

    private static final String MEBIBYTE = "k".repeat(1 << 20);

    /** The sizes lead to the queue of the batches, and to that of the connections. */
    @ParameterizedTest
    @ValueSource(ints = {100 << 10, 1 << 20})
    void waiting_writes_have_a_limit_in_bytes(int size) throws IOException {
        try (ServerSocket silent = new ServerSocket(0, 0, InetAddress.getByName("127.0.0.1"))) {
            ServerAccess server = ServerResolver.OF_METADATA.ofState(TestManifest.of("state.mysql")
                    .with("connectionString", "u:p@tcp(127.0.0.1:" + silent.getLocalPort() + ")/")
                    .context());
            StateTable table = new StateTable(
                    new StateSchema("state", "metadata"), new StateSchema.Columns(768, true, false, ""), false);
            StateWriter writer = new StateWriter(table, server.database());
            StateChange change = new StateChange(
                    List.of(
                            new StoreSet("a", new StateValue(new byte[size], false)),
                            new StoreSet("b", new StateValue(new byte[1], false))),
                    List.of());
            try {
                List<Mono<Void>> wholeHeap =
                        Collections.nCopies((int) (Runtime.getRuntime().maxMemory() / size), writer.write(change));

                assertThat(Calls.failureOf(Mono.when(wholeHeap))).hasMessageContaining("is overloaded");
            } finally {
                Calls.await(server.close());
            }
        }
    }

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
                // A search is queued although the store has not read its table yet.
                List<Mono<Void>> wholeHeap = Collections.nCopies(
                        (int) (Runtime.getRuntime().maxMemory() >> 20),
                        Flux.defer(() -> store.keysLike(MEBIBYTE)).then());

                assertThat(Calls.failureOf(Mono.when(wholeHeap)))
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
