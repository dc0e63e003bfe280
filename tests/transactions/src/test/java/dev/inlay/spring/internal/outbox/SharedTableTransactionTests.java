package dev.inlay.spring.internal.outbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.example.runs.Instance;
import com.example.runs.Server;
import com.zaxxer.hikari.HikariDataSource;
import dev.inlay.internal.encryption.Keyring;
import dev.inlay.message.MessageHeaders;
import dev.inlay.pubsub.BrokerMessage;
import dev.inlay.pubsub.PublishRequest;
import dev.inlay.spring.internal.inbox.InboxTable;
import dev.inlay.spring.internal.transaction.JdbcDatabase;
import dev.inlay.spring.internal.transaction.RowExpiry;
import dev.inlay.spring.internal.workflow.ActivityTable;
import dev.inlay.time.TimeSource;
import java.sql.Connection;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;
import reactor.core.publisher.Mono;

/** The statements on the tables of the starter, which all transactions of an application share. */
@Tag("slow")
@SuppressWarnings("NullAway.Init")
class SharedTableTransactionTests {

    /** Below the time for which InnoDB waits for a lock. */
    private static final Duration LIMIT = Duration.ofSeconds(20);

    private static final String BROKER = "pubsub";
    private static final List<String> SIMILAR = List.of("a", "a ", "a  ", "A", "á", " ", "😀", "😁");
    private static final OutboxSettings SETTINGS =
            new OutboxSettings("shop", "inlay_outbox", any -> true, LIMIT, any -> false);

    private HikariDataSource pool;
    private JdbcDatabase database;
    private JdbcTemplate sql;
    private TransactionTemplate transactions;
    private OutboxTable outbox;
    private InboxTable inbox;
    private ActivityTable activities;

    private void open(Server server) {
        open(server, unchanged -> {});
    }

    private void open(Server server, Consumer<HikariDataSource> settings) {
        TimeSource time = TimeSource.system();
        pool = Instance.pool(server.newDatabase(), 4);
        settings.accept(pool);
        sql = new JdbcTemplate(pool);
        transactions = new TransactionTemplate(new JdbcTransactionManager(pool));
        database = new JdbcDatabase(pool, false, true);
        outbox = new OutboxTable(database, SETTINGS);
        inbox = new InboxTable(database, "shop", "inlay_inbox", true, Duration.ofDays(7), time);
        activities = new ActivityTable(database, "shop", true, Keyring.NONE, time);
        run(outbox.initialize().then(inbox.start()).then(activities.start()));
    }

    @AfterEach
    void close() {
        run(inbox.stop().then(activities.stop()));
        database.close();
        pool.close();
    }

    private static <T> @Nullable T run(Mono<T> call) {
        return call.block(LIMIT);
    }

    private <T> T commit(Mono<T> call) {
        return Objects.requireNonNull(transactions.execute(status -> run(call)));
    }

    /** Runs the second action on another thread while the transaction of the first is open, and then rolls that back. */
    private void beside(Runnable open, Runnable meanwhile) {
        transactions.executeWithoutResult(status -> {
            status.setRollbackOnly();
            open.run();
            assertThat(CompletableFuture.runAsync(meanwhile)).succeedsWithin(LIMIT);
        });
    }

    private static PublishRequest event(String text) {
        return new PublishRequest(
                BROKER,
                text,
                new byte[] {1},
                "text/plain",
                Map.of(BrokerMessage.KEY, text),
                MessageHeaders.builder().build());
    }

    private Mono<Boolean> publish(List<String> texts) {
        return outbox.addAll(texts.stream().map(text -> event(text)).toList(), Instant.EPOCH)
                .thenReturn(true);
    }

    private List<StoredEvent> next(Map<Long, String> waiting) {
        return Objects.requireNonNull(run(outbox.next(BROKER, 0, waiting))).events();
    }

    private List<Long> nextIds() {
        return next(Map.of()).stream().map(StoredEvent::id).toList();
    }

    private boolean isFirstTime(String id) {
        return commit(InboxTable.add(id, List.of(inbox)));
    }

    @ParameterizedTest
    @EnumSource
    void noStatementOnTheOutboxWaitsForAnOpenTransactionThatHasPublished(Server server) {
        open(server);
        RelayLease lease = new RelayLease(database, SETTINGS, TimeSource.system());
        for (int events : new int[] {1, 2, 5, 20, OutboxTable.BATCH}) {
            commit(publish(List.of("before")));
            beside(() -> run(publish(List.of("open"))), () -> {
                run(lease.renew());
                long id = nextIds().get(0);
                run(outbox.reject(id, "too large").then(outbox.keepAsDeadLetter(id, "too large")));
                assertThat(outbox.undelivered(BROKER).count().block(LIMIT)).isOne();
                assertThat(run(outbox.redeliverDeadLetter(id))).isOne();
                assertThat(run(outbox.reject(id, "again").then(outbox.deleteRejected(id))))
                        .isOne();

                commit(publish(Collections.nCopies(events, "order")));
                assertThat(run(outbox.keysWithEvents(BROKER, List.of("open", "order"))))
                        .containsExactly("order");
                assertThat(run(outbox.count())).hasSize(1);
                List<Long> ids = nextIds();
                assertThat(ids).hasSize(events);
                // Two relays may delete the same rows.
                run(outbox.delete(ids).then(outbox.delete(ids)).then(lease.release()));
                assertThat(run(outbox.hasEvents(BROKER))).isFalse();
            });
        }
    }

    @ParameterizedTest
    @CsvSource({
        "POSTGRESQL, TRANSACTION_READ_UNCOMMITTED", "POSTGRESQL, TRANSACTION_SERIALIZABLE",
        "MARIADB, TRANSACTION_READ_UNCOMMITTED", "MARIADB, TRANSACTION_SERIALIZABLE",
        "MYSQL, TRANSACTION_READ_UNCOMMITTED", "MYSQL, TRANSACTION_SERIALIZABLE"
    })
    void theOutboxNeitherReadsNorAwaitsUncommittedEventsAtAnyIsolationLevel(Server server, String level) {
        open(server, settings -> {
            settings.setTransactionIsolation(level);
            settings.setAutoCommit(false);
        });
        commit(publish(List.of("committed")));

        beside(
                () -> run(publish(List.of("open"))),
                () -> assertThat(next(Map.of())).extracting(StoredEvent::key).containsExactly("committed"));
    }

    @ParameterizedTest
    @EnumSource(names = {"MARIADB", "MYSQL"})
    void eventsAreDeletedBesideAnOpenTransactionAlsoWithSafeUpdates(Server server) {
        open(server, settings -> settings.setConnectionInitSql("SET sql_safe_updates = 1"));

        beside(() -> run(publish(List.of("open"))), () -> {
            commit(publish(Collections.nCopies(20, "order")));
            run(outbox.delete(nextIds()));
            assertThat(nextIds()).isEmpty();
        });
    }

    @ParameterizedTest
    @EnumSource
    void noStatementOnTheInboxWaitsForAnOpenTransactionThatHasHandledOtherEvents(Server server) {
        open(server);
        for (int old : new int[] {1, 3, 600}) {
            List<Object[]> rows = IntStream.range(0, old)
                    .mapToObj(each -> new Object[] {"old 東" + each})
                    .toList();
            sql.batchUpdate("INSERT INTO inlay_inbox VALUES ('shop', ?, 1)", rows);
            beside(() -> run(InboxTable.add("open", List.of(inbox))), () -> {
                run(inbox.deleteOld());
                assertThat(sql.queryForList("SELECT id FROM inlay_inbox")).isEmpty();
            });
        }
        assertThat(isFirstTime("known")).isTrue();

        beside(
                () -> List.of("known", "open").forEach(id -> run(InboxTable.add(id, List.of(inbox)))),
                () -> assertThat(List.of("a", "l", "z")).allMatch(this::isFirstTime));
    }

    @ParameterizedTest
    @EnumSource
    void noActivityWaitsForTheOpenTransactionOfAnotherOne(Server server) {
        open(server);
        RowExpiry expiry = new RowExpiry(
                database,
                RelayLease.schema(database, SETTINGS),
                new RowExpiry.Rows(ActivityTable.NAME, "changed_at", "shop"),
                Duration.ofDays(7),
                TimeSource.system());
        for (String round : List.of("1", "2", "3")) {
            beside(() -> run(activities.run("m" + round, 1, Mono.just("open"))), () -> {
                assertThat(commit(activities.run("a" + round, 1, Mono.just("first"))))
                        .isEqualTo("first");
                assertThat(commit(activities.run("a" + round, 2, Mono.just("again"))))
                        .isEqualTo("first");
                assertThat(commit(activities.abandon("z" + round, 1).hasElement()))
                        .isFalse();
                assertThat(commit(activities.run("z" + round, 2, Mono.just("second"))))
                        .isEqualTo("second");
                sql.update("INSERT INTO inlay_activities VALUES ('shop', 'old', 1, 1, '', 1)");
                run(expiry.deleteOld());
                assertThat(run(activities.committed("old"))).isNull();
            });
        }
    }

    @ParameterizedTest
    @EnumSource
    void theInboxTellsSimilarIdsApart(Server server) {
        open(server);
        List<String> ids = new ArrayList<>(SIMILAR);
        for (String end : List.of("", " ", "x", "x ", "xx", "xy")) {
            ids.add("x".repeat(499) + end);
        }

        assertThat(ids).allMatch(this::isFirstTime);

        assertThat(ids).noneMatch(this::isFirstTime);
    }

    @ParameterizedTest
    @EnumSource
    void anIdThatAReleaseHasRecordedIsKnownAndASimilarOneOutlastsItsRetention(Server server) {
        open(server);
        sql.update("INSERT INTO inlay_inbox VALUES ('shop', 'a ', 1)");

        assertThat(isFirstTime("a ")).isFalse();
        assertThat(isFirstTime("a")).isTrue();
        run(inbox.deleteOld());

        assertThat(isFirstTime("a")).isFalse();
    }

    @ParameterizedTest
    @EnumSource(names = {"MARIADB", "MYSQL"})
    void anInboxWhoseCollationIgnoresCaseAndAccentsTellsIdsApartAndExpires(Server server) {
        open(server);
        sql.execute("ALTER TABLE inlay_inbox CONVERT TO CHARACTER SET utf8mb4 COLLATE utf8mb4_unicode_ci");
        sql.update("INSERT INTO inlay_inbox VALUES ('shop', 'old', 1)");

        assertThat(SIMILAR).allMatch(this::isFirstTime);
        run(inbox.deleteOld());

        assertThat(SIMILAR).noneMatch(this::isFirstTime);
        assertThat(isFirstTime("old")).isTrue();
    }

    @ParameterizedTest
    @EnumSource
    void theOutboxTellsSimilarKeysAndTopicsApart(Server server) {
        open(server);
        commit(publish(SIMILAR));
        List<Long> ids = nextIds();

        assertThat(run(outbox.keysWithEvents(BROKER, SIMILAR))).containsExactlyInAnyOrderElementsOf(SIMILAR);
        assertThat(run(outbox.topicsWithEvents(BROKER, List.of("a ", "a", "a   "))))
                .containsExactlyInAnyOrder("a", "a ");

        run(outbox.reject(ids.get(0), "too large").then(outbox.reject(ids.get(5), "too large")));
        commit(publish(List.of("a", "a ", " ")));

        assertThat(next(Map.of(ids.get(1), "a ")))
                .extracting(StoredEvent::key)
                .containsExactly("a  ", "A", "á", "😀", "😁");
    }

    @Test
    void anActivityReadsNoRowsOfOthersInATableWithoutStatistics() {
        open(Server.POSTGRESQL);
        sql.execute("ALTER TABLE inlay_activities SET (autovacuum_enabled = false)");
        sql.update(
                "INSERT INTO inlay_activities SELECT 'shop', md5(n::text), 1, 1, '', 9e15 FROM generate_series(1, 100) n");
        String rowsRead =
                "SELECT seq_tup_read + idx_tup_fetch FROM pg_stat_xact_user_tables WHERE relname = 'inlay_activities'";

        transactions.executeWithoutResult(status -> {
            long before = sql.queryForObject(rowsRead, Long.class);
            assertThat(run(activities.run("call", 1, Mono.just("7")))).isEqualTo("7");
            assertThat(sql.queryForObject(rowsRead, Long.class) - before).isLessThan(5);
        });

        assertThat(run(activities.committed("call"))).isEqualTo("7");
    }

    @ParameterizedTest
    @EnumSource
    void anActivityWhoseTransactionWasRolledBackWhileItRanStoresNoResult(Server server) {
        open(server);
        Mono<String> code = Mono.fromSupplier(() -> sql.execute((Connection connection) -> {
            connection.rollback();
            return "7";
        }));

        assertThatThrownBy(() -> commit(activities.run("call", 1, code)))
                .hasMessageContaining("rolled back while it ran");
        assertThat(sql.queryForList("SELECT id FROM inlay_activities")).isEmpty();
    }
}
