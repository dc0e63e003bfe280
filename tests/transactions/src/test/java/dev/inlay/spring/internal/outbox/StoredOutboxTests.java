package dev.inlay.spring.internal.outbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.inlay.formats.Fixture;
import dev.inlay.internal.format.NewerFormatException;
import dev.inlay.pubsub.CloudEvent;
import dev.inlay.pubsub.PublishRequest;
import dev.inlay.spring.internal.inbox.InboxTable;
import dev.inlay.spring.internal.inbox.JdbcInbox;
import dev.inlay.spring.internal.transaction.JdbcDatabase;
import dev.inlay.spring.internal.transaction.MariaDbServer;
import dev.inlay.spring.internal.transaction.R2dbcDatabase;
import dev.inlay.spring.internal.transaction.SqlDatabase;
import dev.inlay.spring.internal.workflow.StoredActivities;
import dev.inlay.spring.outbox.Applications;
import dev.inlay.spring.outbox.Inbox;
import dev.inlay.time.TimeSource;
import io.r2dbc.spi.ConnectionFactories;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.test.scheduler.VirtualTimeScheduler;

/** The tables of the outbox and the inbox as a release left them: with a rejected event, one that waits, and a handled one. */
class StoredOutboxTests {

    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final String TRACE = "00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01";

    private final VirtualTimeScheduler clock = VirtualTimeScheduler.create();
    private final TimeSource time = TimeSource.of(clock);
    private final String name = UUID.randomUUID().toString();
    private final String h2Url = "jdbc:h2:mem:" + name + ";DB_CLOSE_DELAY=-1";
    private final DataSource h2 = new DriverManagerDataSource(h2Url, "sa", "");

    @Test
    void tables_in_h2_open_whole() throws Exception {
        assertOpensWhole(h2, "h2");
    }

    @Test
    void tables_in_mariadb_open_whole(@TempDir Path folder) throws Exception {
        try (MariaDbServer server = new MariaDbServer(folder)) {
            assertOpensWhole(
                    new DriverManagerDataSource(
                            MariaDbServer.url(server.port()) + "&allowMultiQueries=true", "root", ""),
                    "mariadb");
        }
    }

    @Test
    void tables_in_postgresql_open_whole() throws Exception {
        try (EmbeddedPostgres server = EmbeddedPostgres.builder()
                .setPGStartupWait(Duration.ofMinutes(1))
                .start()) {
            assertOpensWhole(server.getPostgresDatabase(), "postgresql");
        }
    }

    private void assertOpensWhole(DataSource source, String product) throws IOException, SQLException {
        load(source, product);
        JdbcTemplate sql = new JdbcTemplate(source);
        try (JdbcDatabase database = new JdbcDatabase(source, false, true)) {
            OutboxTable outbox = new OutboxTable(database, settings(false));
            outbox.initialize().block(LIMIT);

            assertEvent(outbox.rejected("pubsub", 0).map(OutboxTable.Batch::events), "event-1", "bob", "refused", sql);
            assertEvent(
                    outbox.next("pubsub", 0, Map.of()).map(OutboxTable.Batch::events), "event-2", "東京", "waiting", sql);
            assertThat(outbox.count().block(LIMIT))
                    .containsExactlyInAnyOrder(
                            new OutboxTable.Group("pubsub", true, 1, created(sql, "bob")),
                            new OutboxTable.Group("pubsub", false, 1, created(sql, "東京")));

            RelayLease lease = new RelayLease(database, settings(false), time);
            lease.renew().block(LIMIT);
            assertThat(lease.isHeld()).as("while the owner may be alive").isFalse();
            clock.advanceTimeBy(RelayLease.EXPIRY);
            lease.renew().block(LIMIT);
            assertThat(lease.isHeld()).isTrue();

            assertInbox(database, source);
            assertWritable(outbox, source);
            assertRefusedIfNewer(database, sql);
            new StoredActivities(source, product).assertOpensWhole(database);
        }
    }

    private static void assertEvent(
            Mono<List<StoredEvent>> read, String id, String key, String data, JdbcTemplate sql) {
        List<StoredEvent> events = Objects.requireNonNull(read.block(LIMIT));
        assertThat(events).extracting(StoredEvent::key).containsExactly(key);
        PublishRequest event = events.get(0).request();
        assertThat(event.topic()).isEqualTo("orders");
        assertThat(event.contentType()).isEqualTo("application/cloudevents+json");
        assertThat(event.metadata())
                .containsAllEntriesOf(Map.of("partitionKey", key, "cloudevent.id", id, "region", "Zürich"));
        assertThat(event.trace().first("traceparent")).isEqualTo(TRACE);
        assertThat(event.data())
                .isEqualTo(sql.queryForObject(
                        "SELECT data FROM inlay_outbox WHERE id = ?",
                        byte[].class,
                        events.get(0).id()))
                .asString(StandardCharsets.UTF_8)
                .contains("\"id\":\"" + id + "\"", "\"data\":\"" + data + "\"");
    }

    private static Instant created(JdbcTemplate sql, String key) {
        return Instant.ofEpochMilli(Objects.requireNonNull(
                sql.queryForObject("SELECT created_at FROM inlay_outbox WHERE message_key = ?", Long.class, key)));
    }

    private void assertInbox(SqlDatabase database, DataSource source) {
        InboxTable table = inbox(database);
        Inbox inbox = new JdbcInbox(List.of(table));
        CloudEvent<String> handled = new CloudEvent<>("event-7", "billing", "paid", null, null, "x", Map.of());
        Instant expiry = Instant.ofEpochMilli(Objects.requireNonNull(
                        new JdbcTemplate(source).queryForObject("SELECT handled_at FROM inlay_inbox", Long.class)))
                .plus(Duration.ofDays(7));
        TransactionTemplate transactions = new TransactionTemplate(new JdbcTransactionManager(source));

        clock.advanceTimeTo(expiry);
        table.deleteOld().block(LIMIT);
        assertThat(transactions.<Boolean>execute(status -> inbox.firstTime(handled)))
                .isFalse();

        clock.advanceTimeBy(Duration.ofSeconds(1));
        table.deleteOld().block(LIMIT);
        assertThat(transactions.<Boolean>execute(status -> inbox.firstTime(handled)))
                .isTrue();
    }

    /** A new event comes after the stored ones, and a stored one can be rejected. */
    private void assertWritable(OutboxTable outbox, DataSource source) {
        StoredEvent waiting = Objects.requireNonNull(outbox.next("pubsub", 0, Map.of())
                        .map(OutboxTable.Batch::events)
                        .block(LIMIT))
                .get(0);
        new TransactionTemplate(new JdbcTransactionManager(source))
                .executeWithoutResult(
                        status -> outbox.add(waiting.request(), time.now()).block(LIMIT));
        assertThat(outbox.next("pubsub", 0, Map.of())
                        .map(OutboxTable.Batch::events)
                        .block(LIMIT))
                .hasSize(2)
                .first()
                .extracting(StoredEvent::id)
                .isEqualTo(waiting.id());
        outbox.reject(waiting.id(), "too large").block(LIMIT);
        assertThat(outbox.rejected("pubsub", 0).map(OutboxTable.Batch::events).block(LIMIT))
                .hasSize(2);
    }

    private void assertRefusedIfNewer(SqlDatabase database, JdbcTemplate sql) {
        markAsNewer(sql, "inlay_outbox");
        assertThatThrownBy(() ->
                        new OutboxTable(database, settings(true)).initialize().block(LIMIT))
                .hasMessageContainingAll("inlay_outbox", "format version 99", "up to 1", "cure:");
    }

    @Test
    void r2dbc_reads_the_same_tables_and_their_version() throws Exception {
        load(h2, "h2");
        SqlDatabase database =
                new R2dbcDatabase(ConnectionFactories.get("r2dbc:h2:mem://sa@/" + name), TimeSource.system());
        OutboxTable outbox = new OutboxTable(database, settings(false));

        outbox.initialize().block(LIMIT);

        assertEvent(
                outbox.next("pubsub", 0, Map.of()).map(OutboxTable.Batch::events),
                "event-2",
                "東京",
                "waiting",
                new JdbcTemplate(h2));
        assertThat(outbox.count().block(LIMIT))
                .extracting(OutboxTable.Group::isRejected)
                .containsExactlyInAnyOrder(true, false);
        assertRefusedIfNewer(database, new JdbcTemplate(h2));
    }

    @Test
    void an_application_publishes_the_event_that_the_release_has_left() throws Exception {
        load(h2, "h2");
        try (Applications applications = new Applications()) {
            applications.startJpa("--spring.datasource.url=" + h2Url);

            await().atMost(LIMIT).until(() -> applications.broker.events().contains("waiting"));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"inlay_outbox", "inlay_inbox"})
    void an_application_does_not_start_with_a_newer_table(String table) throws Exception {
        load(h2, "h2");
        JdbcTemplate sql = new JdbcTemplate(h2);
        markAsNewer(sql, table);
        Long rows = sql.queryForObject("SELECT COUNT(*) FROM " + table, Long.class);

        try (Applications applications = new Applications()) {
            assertThatThrownBy(() -> applications.startJpa("--spring.datasource.url=" + h2Url))
                    .rootCause()
                    .isInstanceOf(NewerFormatException.class)
                    .hasMessageContainingAll(table, "format version 99");
        }

        assertThat(sql.queryForObject("SELECT COUNT(*) FROM " + table, Long.class))
                .isEqualTo(rows);
    }

    @Test
    void an_inbox_whose_start_missed_the_version_deletes_and_adds_nothing_after_it_has_seen_it() throws Exception {
        load(h2, "h2");
        JdbcTemplate sql = new JdbcTemplate(h2);
        markAsNewer(sql, "inlay_inbox");
        clock.advanceTimeTo(Instant.parse("2030-01-01T00:00:00Z"));
        try (JdbcDatabase database = new JdbcDatabase(h2, false, true)) {
            InboxTable table = inbox(database);

            table.deleteOld().block(LIMIT);

            assertThatThrownBy(() -> new TransactionTemplate(new JdbcTransactionManager(h2))
                            .execute(status -> new JdbcInbox(List.of(table)).firstTime("new")))
                    .isInstanceOf(NewerFormatException.class);
        }
        assertThat(sql.queryForList("SELECT id FROM inlay_inbox", String.class)).containsExactly("billing/event-7");
    }

    @Test
    void instances_that_start_at_once_all_get_the_table_and_write_no_version() throws IOException {
        try (EmbeddedPostgres server = EmbeddedPostgres.builder()
                        .setPGStartupWait(Duration.ofMinutes(1))
                        .start();
                JdbcDatabase database = new JdbcDatabase(server.getPostgresDatabase(), false, true)) {
            Flux.range(0, 6)
                    .flatMap(instance -> new OutboxTable(database, settings(true)).initialize())
                    .blockLast(LIMIT);

            assertThat(new JdbcTemplate(server.getPostgresDatabase())
                            .queryForList("SELECT indexname FROM pg_indexes WHERE schemaname = 'public'", String.class))
                    .containsExactlyInAnyOrder("inlay_outbox_pkey", "inlay_outbox_next");
        }
    }

    private static void markAsNewer(JdbcTemplate sql, String table) {
        sql.execute("CREATE TABLE " + table + "_version (version INTEGER PRIMARY KEY)");
        sql.execute("INSERT INTO " + table + "_version VALUES (99)");
    }

    private static void load(DataSource source, String product) throws IOException, SQLException {
        try (Connection connection = source.getConnection()) {
            new Fixture("9b05492e/outbox-" + product + ".sql").loadInto(connection);
        }
    }

    private InboxTable inbox(SqlDatabase database) {
        return new InboxTable(database, "shop", "inlay_inbox", false, Duration.ofDays(7), time);
    }

    private static OutboxSettings settings(boolean mayCreate) {
        return new OutboxSettings("shop", "inlay_outbox", any -> mayCreate, Duration.ofSeconds(1), pubsub -> false);
    }
}
