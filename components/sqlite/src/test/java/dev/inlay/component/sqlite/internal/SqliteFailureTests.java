package dev.inlay.component.sqlite.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.inlay.state.StateStore;
import dev.inlay.state.StateStoreException;
import dev.inlay.state.StateStoreUnavailableException;
import dev.inlay.state.StateValue;
import dev.inlay.state.StoreDelete;
import dev.inlay.state.StoreGet;
import dev.inlay.state.StoreOperation;
import dev.inlay.state.StoreSet;
import dev.inlay.state.StoredValue;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** A failure of disk or memory costs the requests that met it and nothing else, of this process or another. */
class SqliteFailureTests {

    private static final Duration LIMIT = Duration.ofSeconds(10);

    /** Of 4096 bytes; enough for the tables and a few values. */
    private static final int PAGES = 20;

    @TempDir
    Path folder;

    private final ShiftedClock clock = new ShiftedClock();

    @SuppressWarnings("NullAway.Init") // every test opens it
    private StateStore store;

    @AfterEach
    void close() {
        store.close().block(LIMIT);
    }

    @Test
    void a_full_disk_fails_what_does_not_fit_and_nothing_later() throws SQLException {
        open(folder.resolve("state.db") + "?_pragma=max_page_count(" + PAGES + ")");
        write("small", 10);
        for (int i = 0; i < 3; i++) {
            assertThatThrownBy(() -> write("large", PAGES * 4096))
                    .isInstanceOf(StateStoreException.class)
                    .hasMessageContaining("full");
            write("small", 11 + i);
            assertThat(size("small")).isEqualTo(11 + i);
            assertThatAnotherProcessCanWrite();
        }
        run(store.ping());
    }

    @Test
    void a_transaction_that_meets_a_full_disk_leaves_nothing_and_room_can_be_made() throws SQLException {
        open(folder.resolve("state.db") + "?_pragma=max_page_count(" + PAGES + ")");
        write("old", PAGES * 4096 / 2);
        assertThatThrownBy(() -> run(store.transact(List.<StoreOperation>of(
                        set("one", 10), new StoreDelete("none"), set("two", PAGES * 4096 / 2)))))
                .hasMessageContaining("full");
        assertThat(run(store.get(new StoreGet("one")))).isNull();
        assertThatAnotherProcessCanWrite();
        run(store.delete(new StoreDelete("old")));
        write("two", PAGES * 4096 / 2);
        assertThat(size("two")).isEqualTo(PAGES * 4096 / 2);
    }

    @Test
    void memory_that_runs_out_in_a_write_fails_that_write_and_leaves_no_lock() throws SQLException {
        open(folder.resolve("state.db").toString());
        for (int i = 0; i < 3; i++) {
            runOutOfMemory();
            assertThatThrownBy(() -> write("k", 1))
                    .isInstanceOf(StateStoreException.class)
                    .hasMessageContaining("OutOfMemoryError: Java heap space");
            assertThatAnotherProcessCanWrite();
            write("k", 2 + i);
            assertThat(size("k")).isEqualTo(2 + i);
        }
    }

    @Test
    void memory_that_runs_out_in_a_read_fails_that_read() {
        open(folder.resolve("state.db").toString());
        write("k", 5);
        runOutOfMemory();
        assertThatThrownBy(() -> size("k"))
                .isInstanceOf(StateStoreException.class)
                .hasMessageContaining("OutOfMemoryError");
        assertThat(size("k")).isEqualTo(5);
    }

    @Test
    void health_tells_when_writing_does_not_work_and_when_it_works_again() throws SQLException {
        open(Map.of("connectionString", folder.resolve("state.db").toString(), "busyTimeout", "20ms"));
        run(store.ping());
        try (Connection other = anotherConnection();
                Statement statement = other.createStatement()) {
            statement.execute("BEGIN IMMEDIATE");
            assertThatThrownBy(() -> write("k", 1)).isInstanceOf(StateStoreUnavailableException.class);
            assertThatThrownBy(() -> run(store.ping())).isInstanceOf(StateStoreUnavailableException.class);
            statement.execute("ROLLBACK");
        }
        run(store.ping());
    }

    @Test
    void reads_that_wait_when_the_store_closes_are_answered() {
        open(folder.resolve("state.db").toString());
        write("k", 5);
        CountDownLatch closed = new CountDownLatch(1);
        clock.interruptOnce(() -> awaitUninterrupted(closed));
        Mono<List<StoredValue>> reads = Flux.range(0, 500)
                .flatMap(i -> store.get(new StoreGet("k")), 500)
                .collectList()
                .cache();
        reads.subscribe();
        store.close().block(LIMIT);
        await("the writer's thread to end")
                .atMost(LIMIT)
                .until(() -> Thread.getAllStackTraces().keySet().stream()
                        .noneMatch(thread -> thread.getName().startsWith("inlay-statestore-writer")));
        closed.countDown();
        assertThat(reads.block(LIMIT)).hasSize(500);
    }

    private static void awaitUninterrupted(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException e) {
            throw new IllegalStateException("a read was cut off", e);
        }
    }

    private void runOutOfMemory() {
        clock.interruptOnce(() -> {
            throw new OutOfMemoryError("Java heap space");
        });
    }

    private void open(String connectionString) {
        open(Map.of("connectionString", connectionString));
    }

    private void open(Map<String, String> metadata) {
        store = Stores.of(metadata, clock.time());
        run(store.init());
    }

    private void assertThatAnotherProcessCanWrite() throws SQLException {
        try (Connection other = anotherConnection();
                Statement statement = other.createStatement()) {
            statement.execute("BEGIN IMMEDIATE");
            statement.execute("COMMIT");
        }
    }

    private Connection anotherConnection() {
        return new SqliteDatabase(SqliteAddress.of(folder.resolve("state.db")), Duration.ofMillis(100), true).open();
    }

    private void write(String key, int size) {
        run(store.set(set(key, size)));
    }

    private int size(String key) {
        StoredValue value = run(store.get(new StoreGet(key)));
        return value == null ? -1 : value.value().bytes().length;
    }

    private static StoreSet set(String key, int size) {
        return new StoreSet(key, StateValue.json("1".repeat(size).getBytes(StandardCharsets.US_ASCII)));
    }

    private static <T> T run(Mono<T> call) {
        return call.block(LIMIT);
    }
}
