package dev.inlay.spring.internal.outbox;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.zaxxer.hikari.HikariDataSource;
import dev.inlay.message.MessageHeaders;
import dev.inlay.pubsub.PublishRequest;
import dev.inlay.spring.internal.transaction.JdbcDatabase;
import dev.inlay.spring.internal.transaction.R2dbcDatabase;
import dev.inlay.spring.internal.transaction.SqlDatabase;
import dev.inlay.time.TimeSource;
import io.r2dbc.spi.ConnectionFactories;
import io.r2dbc.spi.ConnectionFactory;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.LazyConnectionDataSourceProxy;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.r2dbc.connection.R2dbcTransactionManager;
import org.springframework.r2dbc.connection.lookup.AbstractRoutingConnectionFactory;
import org.springframework.transaction.reactive.TransactionalOperator;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;
import reactor.core.publisher.Mono;

/** The outbox beside an old snapshot, and behind routers. Both share a server. */
@Tag("slow")
class PostgresOutboxTests {

    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final String TABLE = "inlay_outbox";
    private static final String REFUSAL = "whose outbox is not read";
    private static final ThreadLocal<String> TENANT = new ThreadLocal<>();
    private static final AtomicInteger DATABASES = new AtomicInteger();

    private static EmbeddedPostgres postgres;

    private final List<AutoCloseable> resources = new ArrayList<>();
    private final List<String> published = new CopyOnWriteArrayList<>();
    private final Set<OutboxPlace> relayed = ConcurrentHashMap.newKeySet();
    private final String main = createDatabase();
    private final JdbcTemplate sql = new JdbcTemplate(session(main, "postgres"));

    @BeforeAll
    static void startServer() throws IOException {
        postgres = EmbeddedPostgres.builder()
                .setPGStartupWait(LIMIT)
                .setServerConfig("autovacuum", "off")
                .start();
    }

    @AfterAll
    static void stopServer() throws IOException {
        postgres.close();
    }

    @AfterEach
    void close() throws Exception {
        TENANT.remove();
        for (AutoCloseable resource : resources) {
            resource.close();
        }
    }

    private <T extends AutoCloseable> T closedLater(T resource) {
        resources.add(0, resource);
        return resource;
    }

    private String createDatabase() {
        String name = "shop" + DATABASES.incrementAndGet();
        new JdbcTemplate(postgres.getPostgresDatabase()).execute("create database " + name);
        JdbcDatabase database = jdbc(session(name, "postgres"));
        new OutboxTable(database, settings(TABLE))
                .initialize()
                .then(RelayLease.schema(database, settings(TABLE)).initialize())
                .block(LIMIT);
        return name;
    }

    private SingleConnectionDataSource session(String database, String user) {
        return closedLater(new SingleConnectionDataSource(postgres.getJdbcUrl(user, database), true));
    }

    private HikariDataSource pool(String database, int size) {
        HikariDataSource pool = closedLater(new HikariDataSource());
        pool.setJdbcUrl(postgres.getJdbcUrl("postgres", database));
        pool.setMaximumPoolSize(size);
        return pool;
    }

    private static ConnectionFactory connections(String database) {
        return ConnectionFactories.get("r2dbc:postgresql://postgres@127.0.0.1:" + postgres.getPort() + "/" + database);
    }

    private JdbcDatabase jdbc(DataSource source) {
        return closedLater(new JdbcDatabase(source, false, true));
    }

    private static OutboxSettings settings(String table) {
        return new OutboxSettings("shop", table, any -> true, Duration.ofMillis(100), any -> false);
    }

    private static PublishRequest event(String text) {
        return new PublishRequest("pubsub", text, new byte[1], "text/plain", Map.of(), MessageHeaders.empty());
    }

    @Nested
    class BesideAnOldSnapshot {

        private static final int DEAD_ROWS = 40_000;

        private final JdbcTemplate dump = new JdbcTemplate(session(main, "postgres"));
        private final DataSource reader = session(main, "postgres");
        private final OutboxTable table = new OutboxTable(jdbc(reader), settings(TABLE));

        @BeforeEach
        void holdBackVacuum() {
            dump.execute("begin isolation level repeatable read; select 1");
            sql.execute("do $$ begin for i in 1..100 loop perform pg_current_xact_id(); commit; end loop; end $$");
        }

        private void insert(JdbcTemplate session, String pubsub, String topic, int rejected, int count) {
            session.update(
                    "insert into inlay_outbox (app, pubsub, topic, message_key, content_type, metadata, data, created_at, rejected)"
                            + " select 'shop', ?, ?, 'key', 'text/plain', '{}', 'data', 0, ? from generate_series(1, ?)",
                    pubsub,
                    topic,
                    rejected,
                    count);
        }

        private void leaveDeadRows(OutboxTable surveyed) {
            insert(sql, "pubsub", "done", 0, DEAD_ROWS);
            sql.update("delete from inlay_outbox where topic = 'done'");
            survey(surveyed);
        }

        private void survey(OutboxTable surveyed) {
            surveyed.survey().repeat(8).blockLast(LIMIT);
        }

        private List<String> next(OutboxTable from, String pubsub) {
            return requireNonNull(from.next(pubsub, 0, Map.of()).block(LIMIT)).events().stream()
                    .map(event -> event.request().topic())
                    .toList();
        }

        /** Of the table and its indexes. Within a transaction, the counters of a session only grow. */
        private long buffers(DataSource source, Runnable work) {
            JdbcTemplate session = new JdbcTemplate(source);
            Supplier<Long> fetched = () -> requireNonNull(session.queryForObject(
                    "select sum(pg_stat_get_xact_blocks_fetched(oid)) from pg_class where relname like 'inlay_outbox%'",
                    Long.class));
            session.execute("begin");
            long before = fetched.get();
            work.run();
            long after = fetched.get();
            session.execute("commit");
            return after - before;
        }

        @ParameterizedTest
        @ValueSource(booleans = {false, true})
        void no_statement_reads_the_dead_rows_although_older_rows_remain(boolean hasStatistics) {
            insert(sql, "pubsub", "dead letter", 2, 1);
            insert(sql, "down", "waiting", 0, 1);
            leaveDeadRows(table);
            insert(sql, "pubsub", "new", 0, 1);
            if (hasStatistics) {
                sql.execute("vacuum analyze inlay_outbox");
            }

            // Often enough for the server to keep a plan.
            for (int round = 0; round < 15; round++) {
                assertThat(buffers(reader, () -> {
                            assertThat(next(table, "pubsub")).containsExactly("new");
                            assertThat(table.keysWithEvents("pubsub", List.of("key", "other"))
                                            .block(LIMIT))
                                    .containsExactly("key");
                            assertThat(table.hasEvents("pubsub").block(LIMIT)).isTrue();
                            assertThat(table.topicsWithEvents("pubsub", List.of("new", "done"))
                                            .block(LIMIT))
                                    .containsExactly("new");
                            assertThat(table.count().block(LIMIT))
                                    .extracting(OutboxTable.Group::events)
                                    .containsExactly(1L, 1L, 1L);
                            assertThat(table.newest().block(LIMIT).isComplete()).isFalse();
                            table.survey().block(LIMIT);
                        }))
                        .isBetween(1L, 150L);
            }
            assertThat(next(table, "down")).containsExactly("waiting");
        }

        @Test
        void a_user_who_may_not_read_the_sequence_skips_the_dead_rows_too() {
            sql.execute("create user clerk; grant select, insert, update, delete on inlay_outbox to clerk");
            DataSource clerk = session(main, "clerk");
            OutboxTable ofClerk = new OutboxTable(jdbc(clerk), settings(TABLE));
            leaveDeadRows(ofClerk);
            insert(sql, "pubsub", "new", 0, 1);
            survey(ofClerk);

            assertThat(buffers(clerk, () -> assertThat(next(ofClerk, "pubsub")).containsExactly("new")))
                    .isBetween(1L, 30L);
        }

        @Test
        void an_event_that_commits_late_comes_before_its_successor() {
            leaveDeadRows(table);
            JdbcTemplate slow = new JdbcTemplate(session(main, "postgres"));
            slow.execute("begin; savepoint inner_work");
            insert(slow, "pubsub", "late", 0, 1);
            slow.execute("release inner_work");
            leaveDeadRows(table);
            slow.execute("commit");
            insert(sql, "pubsub", "successor", 0, 1);

            assertThat(next(table, "pubsub")).containsExactly("late", "successor");
            survey(table);
            assertThat(next(table, "pubsub")).containsExactly("late", "successor");
        }

        @Test
        void an_event_with_an_id_from_the_cache_of_its_session_is_found() {
            sql.execute("alter table inlay_outbox alter id set cache 20");
            JdbcTemplate other = new JdbcTemplate(session(main, "postgres"));
            insert(other, "pubsub", "done", 0, 1);
            leaveDeadRows(table);
            insert(other, "pubsub", "cached", 0, 1);

            assertThat(next(table, "pubsub")).containsExactly("cached");
        }

        @Test
        void a_long_backlog_is_counted_in_full() {
            insert(sql, "down", "waiting", 0, 1200);
            leaveDeadRows(table);

            assertThat(table.count().block(LIMIT))
                    .extracting(OutboxTable.Group::events)
                    .containsExactly(1200L);
        }

        @Test
        void a_dead_letter_can_be_delivered_again_with_r2dbc() {
            OutboxTable reactive =
                    new OutboxTable(new R2dbcDatabase(connections(main), TimeSource.system()), settings(TABLE));
            insert(sql, "pubsub", "again", 2, 1);
            leaveDeadRows(reactive);
            sql.update("update inlay_outbox set rejected = 0");
            assertThat(next(reactive, "pubsub")).as("above the floor").isEmpty();

            reactive.survey().block(LIMIT);

            assertThat(next(reactive, "pubsub")).containsExactly("again");
        }
    }

    private OutboxRelay relay(SqlDatabase database, String table, Set<OutboxPlace> shared) {
        OutboxRelay relay = new OutboxRelay(
                database,
                settings(table),
                event -> Mono.fromRunnable(() -> published.add(event.topic())),
                shared,
                TimeSource.system());
        resources.add(0, () -> relay.stop().block(LIMIT));
        return relay;
    }

    private OutboxRelay start(SqlDatabase database) {
        OutboxRelay relay = relay(database, TABLE, relayed);
        relay.start().block(LIMIT);
        return relay;
    }

    private static void inTransaction(DataSource source, Runnable work) {
        new TransactionTemplate(new JdbcTransactionManager(source)).executeWithoutResult(status -> work.run());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void existing_tables_get_their_vacuum_settings(boolean isReactive) {
        start(isReactive ? new R2dbcDatabase(connections(main), TimeSource.system()) : jdbc(pool(main, 2)));

        await().atMost(LIMIT)
                .untilAsserted(() -> assertThat(sql.queryForList(
                                "select relname from pg_class where 'vacuum_index_cleanup=on' = any(reloptions)",
                                String.class))
                        .containsExactlyInAnyOrder(TABLE, "inlay_outbox_lease"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void one_query_finds_the_events_for_a_component_that_the_relay_has_not_met(boolean isReactive) {
        String name = createDatabase();
        SqlDatabase database = isReactive
                ? new R2dbcDatabase(connections(name), TimeSource.system())
                : jdbc(session(name, "postgres"));
        OutboxTable own = new OutboxTable(database, settings(TABLE));
        OutboxTable other =
                new OutboxTable(database, new OutboxSettings("other", TABLE, any -> true, LIMIT, any -> false));
        for (OutboxTable table : List.of(own, own, other)) {
            table.addAndCommit(event("text"), Instant.EPOCH).block(LIMIT);
        }

        OutboxPoll.Sample sample = own.newest().block(LIMIT);

        assertThat(sample.isComplete()).isTrue();
        assertThat(sample.groups())
                .containsExactlyInAnyOrder(
                        new OutboxPoll.Rows("pubsub", true, 2, 2), new OutboxPoll.Rows("pubsub", false, 1, 3));
    }

    @Nested
    class BehindARouter {

        private final String north = createDatabase();
        private final JdbcTemplate ofNorth = new JdbcTemplate(session(north, "postgres"));

        private DataSource router(@Nullable DataSource fallback, DataSource target, BooleanSupplier isRouted) {
            AbstractRoutingDataSource router = new AbstractRoutingDataSource() {
                @Override
                protected Object determineCurrentLookupKey() {
                    return isRouted.getAsBoolean();
                }
            };
            router.setTargetDataSources(
                    fallback == null ? Map.of(true, target) : Map.of(true, target, false, fallback));
            router.afterPropertiesSet();
            return router;
        }

        private DataSource tenants(@Nullable DataSource fallback) {
            return router(fallback, pool(north, 1), () -> TENANT.get() != null);
        }

        private void publish(DataSource source, OutboxRelay relay, String text) {
            inTransaction(source, () -> relay.store(event(text)).block(LIMIT));
        }

        private void assertPublished(String text) {
            await().atMost(LIMIT).untilAsserted(() -> assertThat(published).containsExactly(text));
        }

        /** The transaction commits, as if the application had caught the exception. */
        private void assertRefusedForTenant(DataSource source, OutboxRelay relay) {
            TENANT.set(north);
            inTransaction(
                    source,
                    () -> assertThatThrownBy(() -> relay.store(event("north")).block(LIMIT))
                            .hasMessageContainingAll(REFUSAL, "inlay.outbox.table", "transaction manager"));
            TENANT.remove();
            assertThat(ofNorth.queryForList("select id from inlay_outbox")).isEmpty();
        }

        @ParameterizedTest
        @ValueSource(booleans = {false, true})
        void only_the_event_of_a_tenant_is_refused_before_and_after_the_start(boolean isLazy) {
            DataSource tenants = tenants(pool(main, 2));
            DataSource source = isLazy ? new LazyConnectionDataSourceProxy(tenants) : tenants;
            OutboxRelay relay = relay(jdbc(source), TABLE, relayed);

            assertRefusedForTenant(source, relay);
            publish(source, relay, "default");
            relay.start().block(LIMIT);
            assertRefusedForTenant(source, relay);

            assertPublished("default");
        }

        @Test
        void an_event_is_refused_without_a_default_target() {
            DataSource source = tenants(null);

            assertRefusedForTenant(source, start(jdbc(source)));
        }

        @Test
        void an_event_is_refused_in_a_copy_of_the_default_database() {
            DataSource source = tenants(pool(main, 2));
            OutboxRelay relay = start(jdbc(source));
            ofNorth.update(
                    "insert into inlay_outbox_lease values ('shop', ?, 0)",
                    sql.queryForObject("select owner from inlay_outbox_lease", String.class));

            assertRefusedForTenant(source, relay);
        }

        @ParameterizedTest
        @ValueSource(booleans = {false, true})
        void the_event_of_a_tenant_is_published_if_its_database_has_a_relay(boolean isInThisInstance) {
            DataSource source = tenants(pool(main, 2));
            OutboxRelay relay = start(jdbc(source));
            relay(jdbc(pool(north, 2)), TABLE, isInThisInstance ? relayed : ConcurrentHashMap.newKeySet())
                    .start()
                    .block(LIMIT);

            TENANT.set(north);
            publish(source, relay, "north");

            assertPublished("north");
        }

        @Test
        void a_router_for_reads_publishes_also_with_its_only_connection_before_the_start() {
            DataSource source = new LazyConnectionDataSourceProxy(router(
                    pool(main, 1), pool(north, 1), TransactionSynchronizationManager::isCurrentTransactionReadOnly));
            OutboxRelay relay = relay(jdbc(source), TABLE, relayed);

            publish(source, relay, "early");
            relay.start().block(LIMIT);
            assertPublished("early");
            published.clear();
            publish(source, relay, "later");

            assertPublished("later");
            assertThat(relay.problem()).isNull();
        }

        @Test
        void the_event_of_a_tenant_that_could_not_be_checked_is_reported_after_the_start() {
            DataSource busy = pool(main, 1);
            DataSource source = tenants(busy);
            OutboxRelay relay = relay(jdbc(source), TABLE, relayed);
            TENANT.set(north);
            inTransaction(busy, () -> publish(source, relay, "north"));
            TENANT.remove();

            relay.start().block(LIMIT);

            await().atMost(LIMIT)
                    .untilAsserted(() -> assertThat(relay.problem()).contains(REFUSAL));
        }

        @Test
        void a_schema_for_each_tenant_needs_the_name_of_the_table_with_its_schema() {
            sql.execute("create schema acme; create table acme.inlay_outbox (like inlay_outbox including all);"
                    + " create table acme.inlay_outbox_lease (like inlay_outbox_lease)");
            DataSource pool = pool(main, 2);
            OutboxRelay plain = start(jdbc(pool));
            OutboxRelay qualified = relay(jdbc(pool), "public." + TABLE, ConcurrentHashMap.newKeySet());
            qualified.start().block(LIMIT);

            inTransaction(pool, () -> {
                // Often enough for the statement to be prepared.
                plain.store(event("acme")).repeat(12).blockLast(LIMIT);
                new JdbcTemplate(pool).execute("delete from inlay_outbox; set local search_path = acme");
                assertThatThrownBy(() -> plain.store(event("refused")).block(LIMIT))
                        .hasMessageContaining(REFUSAL);
                qualified.store(event("acme")).block(LIMIT);
            });

            assertPublished("acme");
        }

        @Test
        void only_the_event_of_a_tenant_is_refused_with_r2dbc() {
            AbstractRoutingConnectionFactory router = new AbstractRoutingConnectionFactory() {
                @Override
                protected Mono<Object> determineCurrentLookupKey() {
                    return Mono.deferContextual(context -> Mono.justOrEmpty(context.getOrEmpty("tenant")));
                }
            };
            router.setDefaultTargetConnectionFactory(connections(main));
            router.setTargetConnectionFactories(Map.of(north, connections(north)));
            router.afterPropertiesSet();
            Mono<Void> publish = start(new R2dbcDatabase(router, TimeSource.system()))
                    .store(event("default"))
                    .as(TransactionalOperator.create(new R2dbcTransactionManager(router))::transactional);

            assertThatThrownBy(() -> publish.contextWrite(context -> context.put("tenant", north))
                            .block(LIMIT))
                    .hasMessageContaining(REFUSAL);
            publish.block(LIMIT);

            assertPublished("default");
        }
    }
}
