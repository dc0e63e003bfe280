package dev.inlay.spring.internal.inbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.anyMap;
import static org.mockito.ArgumentMatchers.anyString;
import static org.mockito.Mockito.atLeastOnce;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.when;

import dev.inlay.spring.internal.transaction.JdbcDatabase;
import dev.inlay.spring.internal.transaction.SqlDatabase;
import dev.inlay.time.TimeSource;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.mockito.ArgumentCaptor;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.dao.InvalidDataAccessResourceUsageException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;
import reactor.test.scheduler.VirtualTimeScheduler;

class InboxTableTests {

    private static final Duration LIMIT = Duration.ofSeconds(30);

    private final SqlDatabase database = mock();
    private final InboxTable inbox =
            new InboxTable(database, "shop", "inlay_inbox", true, Duration.ofDays(7), TimeSource.system());

    @Test
    void a_database_that_is_down_blocks_no_thread_that_must_not_block() throws SQLException {
        AtomicBoolean isBlocked = new AtomicBoolean();
        DataSource down = mock();
        when(down.getConnection()).thenAnswer(call -> {
            isBlocked.compareAndSet(false, Schedulers.isInNonBlockingThread());
            throw new SQLException("it is down");
        });

        try (JdbcDatabase jdbc = new JdbcDatabase(down, false, true)) {
            new InboxTable(jdbc, "shop", "inlay_inbox", true, Duration.ofDays(7), TimeSource.system())
                    .start()
                    .subscribeOn(Schedulers.parallel())
                    .block(LIMIT);
        }

        verify(down, atLeastOnce()).getConnection();
        assertThat(isBlocked).isFalse();
    }

    @Test
    @ExtendWith(OutputCaptureExtension.class)
    void another_table_with_the_name_is_reported_and_keeps_its_rows(CapturedOutput output) {
        DriverManagerDataSource source =
                new DriverManagerDataSource("jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1");
        JdbcTemplate table = new JdbcTemplate(source);
        table.execute("CREATE TABLE inbox (app VARCHAR(9), handled_at BIGINT); INSERT INTO inbox VALUES ('shop', 1)");
        try (JdbcDatabase jdbc = new JdbcDatabase(source, false, true)) {
            InboxTable real = new InboxTable(jdbc, "shop", "inbox", true, Duration.ofDays(7), TimeSource.system());

            real.start().then(real.deleteOld()).then(real.stop()).block(LIMIT);
        }

        assertThat(output).contains("a table inbox that is not Inlay's", "inlay.inbox.table");
        assertThat(table.queryForList("SELECT app FROM inbox")).hasSize(1);
    }

    /** INSERT IGNORE would shorten ids, and the default collation ignores case. */
    @Test
    void ids_in_mysql_are_compared_exactly() {
        when(database.product()).thenReturn(Mono.just("MySQL"));
        when(database.isInTransaction()).thenReturn(Mono.just(true));
        when(database.updateInTransaction(anyString(), anyMap())).thenReturn(Mono.just(1L));
        when(database.update(anyString(), anyMap())).thenReturn(Mono.just(1L));
        when(database.query(anyString(), anyMap(), any()))
                .thenReturn(Mono.error(new InvalidDataAccessResourceUsageException("there is no table")));

        inbox.start().block(LIMIT);
        InboxTable.add("7", List.of(inbox)).block(LIMIT);
        inbox.stop().block(LIMIT);

        ArgumentCaptor<String> insert = ArgumentCaptor.captor();
        verify(database).updateInTransaction(insert.capture(), anyMap());
        assertThat(insert.getValue()).startsWith("INSERT INTO");
        ArgumentCaptor<String> definition = ArgumentCaptor.captor();
        verify(database, atLeastOnce()).update(definition.capture(), anyMap());
        assertThat(definition.getAllValues().get(0)).endsWith(" COLLATE utf8mb4_bin");
    }

    @Test
    void old_ids_are_deleted_soon_after_each_start() {
        DataSource source = new DriverManagerDataSource("jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1");
        JdbcTemplate table = new JdbcTemplate(source);
        VirtualTimeScheduler clock = VirtualTimeScheduler.create();
        clock.advanceTimeBy(Duration.ofDays(30));
        try (JdbcDatabase jdbc = new JdbcDatabase(source, false, true)) {
            InboxTable real =
                    new InboxTable(jdbc, "shop", "inlay_inbox", true, Duration.ofDays(7), TimeSource.of(clock));
            for (int start = 0; start < 2; start++) {
                real.start().block(LIMIT);
                table.update("INSERT INTO inlay_inbox (app, id, handled_at) VALUES ('shop', 'old', 1)");

                clock.advanceTimeBy(Duration.ofSeconds(15));

                await().atMost(LIMIT)
                        .until(() ->
                                table.queryForList("SELECT id FROM inlay_inbox").isEmpty());
                real.stop().block(LIMIT);
            }
        }
    }

    @Test
    void old_ids_are_deleted_and_the_others_stay() {
        DriverManagerDataSource source =
                new DriverManagerDataSource("jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1");
        JdbcTemplate table = new JdbcTemplate(source);
        try (JdbcDatabase jdbc = new JdbcDatabase(source, false, true)) {
            InboxTable real =
                    new InboxTable(jdbc, "shop", "inlay_inbox", true, Duration.ofDays(7), TimeSource.system());
            real.start().block(LIMIT);
            for (int days : new int[] {1, 6, 8, 9, 300}) {
                long time = Instant.now().minus(Duration.ofDays(days)).toEpochMilli();
                table.update(
                        "INSERT INTO inlay_inbox (app, id, handled_at) VALUES ('shop', ?, ?)", days + " days", time);
            }

            real.deleteOld().block(LIMIT);

            assertThat(table.queryForList("SELECT id FROM inlay_inbox", String.class))
                    .containsExactlyInAnyOrder("1 days", "6 days");
            real.stop().block(LIMIT);
        }
    }
}
