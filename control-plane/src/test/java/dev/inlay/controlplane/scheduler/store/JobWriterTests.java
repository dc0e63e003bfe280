package dev.inlay.controlplane.scheduler.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.internal.job.store.StoreException;
import dev.inlay.internal.job.store.sql.JobUpdate;
import dev.inlay.internal.job.store.sql.JobWriter;
import dev.inlay.internal.sql.Database;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

@SuppressWarnings("NullAway.Init")
class JobWriterTests {

    private static final Duration LIMIT = Duration.ofSeconds(20);
    private static final String INSERT = "insert into numbers values (?)";

    @TempDir
    Path folder;

    private Database database;
    private JobWriter queue;

    @BeforeEach
    void open() {
        database = new SchedulerConnector("jdbc:sqlite:" + folder.resolve("test.db"), new Properties()).pool("test", 2);
        queue = new JobWriter(database);
        database.update("create table numbers (number int primary key)").block(LIMIT);
    }

    @AfterEach
    void close() {
        database.pool().close().block(LIMIT);
    }

    private Mono<Long> insert(int number) {
        return queue.update(new JobUpdate(INSERT, () -> new Object[] {number}));
    }

    private List<Integer> count() {
        return database.query("select count(*) from numbers", row -> row.require(0, Integer.class))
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
        Mono<Long> both = queue.transaction(session -> session.update(INSERT, 1) + session.update(INSERT, 1));

        assertThat(both.onErrorReturn(StoreException.class, -1L).block(LIMIT)).isEqualTo(-1);
        assertThat(count()).containsExactly(0);
    }

    @Test
    void resultsArriveInTheOrderOfTheCommits() {
        List<Integer> results = new CopyOnWriteArrayList<>();

        // The operations wait until there are enough for several commits.
        CompletableFuture<Void> subscribed = new CompletableFuture<>();
        queue.transaction(session -> subscribed.join()).subscribe();
        CompletableFuture<Void> done = Mono.when(IntStream.range(0, 3_000)
                        .mapToObj(i -> insert(i).doOnNext(changed -> results.add(i)))
                        .toList())
                .toFuture();
        subscribed.complete(null);
        Mono.fromFuture(done).block(LIMIT);

        assertThat(results)
                .isEqualTo(database.query(
                                "select number from numbers order by rowid", row -> row.require(0, Integer.class))
                        .block(LIMIT));
    }

    @Test
    void aClosedDatabaseRejectsOperations() {
        close();

        assertThat(insert(1).onErrorReturn(StoreException.class, -1L).block(LIMIT))
                .isEqualTo(-1);
    }
}
