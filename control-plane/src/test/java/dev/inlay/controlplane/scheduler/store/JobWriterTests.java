package dev.inlay.controlplane.scheduler.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.job.internal.sql.JobWriter;
import dev.inlay.job.internal.store.StoreException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Properties;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;
import reactor.core.scheduler.Schedulers;

@SuppressWarnings("NullAway.Init")
class JobWriterTests {

    private static final Duration LIMIT = Duration.ofSeconds(20);
    private static final String INSERT = "insert into numbers values (?)";

    @TempDir
    Path folder;

    private final Scheduler writer = Schedulers.newBoundedElastic(1, Integer.MAX_VALUE, "test-write");
    private DatabaseConnection connection;
    private JobWriter queue;

    @BeforeEach
    void open() {
        connection = new DatabaseConnection("jdbc:sqlite:" + folder.resolve("test.db"), new Properties());
        queue = new JobWriter(connection, writer);
        queue.update("create table numbers (number int primary key)", none -> {})
                .block(LIMIT);
    }

    @AfterEach
    void close() {
        if (!writer.isDisposed()) {
            writer.schedule(connection::close);
            writer.disposeGracefully().block(LIMIT);
        }
    }

    private Mono<Integer> insert(int number) {
        return queue.update(INSERT, statement -> statement.setInt(1, number));
    }

    private List<Integer> count() {
        return queue.transaction(database ->
                        database.query("select count(*) as total from numbers", none -> {}, row -> row.getInt("total")))
                .blockOptional(LIMIT)
                .orElseThrow();
    }

    @Test
    void onlyTheFaultyOperationOfATransactionFails() {
        Flux<Boolean> results = Flux.range(0, 100)
                // The number 50 exists already when it comes the second time.
                .flatMap(
                        i -> insert(i == 70 ? 50 : i).thenReturn(true).onErrorReturn(StoreException.class, false),
                        Integer.MAX_VALUE);

        assertThat(results.collectList().block(LIMIT)).hasSize(100).containsOnlyOnce(false);
        assertThat(count()).containsExactly(99);
    }

    @Test
    void anOperationOfSeveralStatementsChangesAllOrNothing() {
        Mono<Integer> both = queue.transaction(database -> {
            int first = database.update(INSERT, statement -> statement.setInt(1, 1));
            return first + database.update(INSERT, statement -> statement.setInt(1, 1));
        });

        assertThat(both.onErrorReturn(StoreException.class, -1).block(LIMIT)).isEqualTo(-1);
        assertThat(count()).containsExactly(0);
    }

    @Test
    void aClosedDatabaseRejectsOperations() {
        close();

        assertThat(insert(1).onErrorReturn(StoreException.class, -1).block(LIMIT))
                .isEqualTo(-1);
    }
}
