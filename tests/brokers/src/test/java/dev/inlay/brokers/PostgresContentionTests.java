package dev.inlay.brokers;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.inlay.component.AppIdentity;
import dev.inlay.component.Component;
import dev.inlay.component.ComponentContext;
import dev.inlay.component.ComponentFactory;
import dev.inlay.component.postgres.internal.PostgresBrokerFactory;
import dev.inlay.component.postgres.internal.PostgresClusterStoreFactory;
import dev.inlay.component.postgres.internal.PostgresLockStoreFactory;
import dev.inlay.component.postgres.internal.PostgresStateStoreFactory;
import dev.inlay.internal.cluster.ClusterStore;
import dev.inlay.lock.LockStore;
import dev.inlay.pubsub.BrokerMessage;
import dev.inlay.pubsub.MessageBroker;
import dev.inlay.state.BulkStateException;
import dev.inlay.state.ExpectedValue;
import dev.inlay.state.StateStore;
import dev.inlay.state.StateStoreUnavailableException;
import dev.inlay.state.StateValue;
import dev.inlay.state.StoreDelete;
import dev.inlay.state.StoreGet;
import dev.inlay.state.StoreSet;
import dev.inlay.state.UnexpectedValueException;
import dev.inlay.testkit.component.TestManifest;
import dev.inlay.testkit.internal.component.Calls;
import dev.inlay.testkit.process.TcpProxy;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.jdbc.core.JdbcTemplate;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Components that share a pool, commits and a server with others. */
@ExtendWith(SharedPostgres.class)
class PostgresContentionTests {

    private static final AppIdentity APP = new AppIdentity("shop", "");

    private final PostgresServer server;
    private final List<Component> components = new ArrayList<>();
    private String database;
    private JdbcTemplate sql;

    PostgresContentionTests(PostgresServer server) {
        this.server = server;
    }

    @BeforeEach
    void createDatabase() throws SQLException {
        database = server.createDatabase();
        sql = new JdbcTemplate(server.database(database));
    }

    @AfterEach
    void closeComponents() {
        components.forEach(each -> Calls.await(each.close()));
    }

    /** All belong to one runtime. Nothing that waits for a lock fails before the test does. */
    private <T extends Component> T open(ComponentFactory factory, String version, Class<T> type, String url) {
        ComponentContext own = TestManifest.of(factory)
                .with("connectionString", url + "&application_name=shop")
                .with("timeout", "10m")
                .context();
        Component component = factory.create(
                new ComponentContext(own.name(), own.type(), version, own.metadata(), APP, own.time(), own.json()));
        components.add(component);
        Calls.await(component.init());
        return type.cast(component);
    }

    private StateStore state(String version) {
        return open(new PostgresStateStoreFactory(), version, StateStore.class, server.url(database));
    }

    private static StateValue value(String json) {
        return StateValue.json(json.getBytes(UTF_8));
    }

    private static StoreSet set(String key, String json) {
        return new StoreSet(key, value(json));
    }

    private int connections(String condition) {
        return sql.queryForObject(
                "select count(*) from pg_stat_activity where datname = current_database() and application_name = 'shop' and "
                        + condition,
                Integer.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"v1", "v2"})
    void fencedTransactionsShareCommitsAndEachFailsAlone(String version) {
        StateStore store = state(version);
        Calls.await(Flux.range(0, 200)
                .flatMap(actor -> Mono.when(
                        store.set(set("fence" + actor, actor % 10 == 0 ? "2" : "1")),
                        store.set(set("old" + actor, "0"))))
                .then());

        List<String> outcomes = Calls.result(Flux.range(0, 200)
                .flatMapSequential(actor -> store.transact(
                                List.of(set("new" + actor, "1"), new StoreDelete("old" + actor)),
                                List.of(new ExpectedValue("fence" + actor, value("1"))))
                        .thenReturn("saved")
                        .onErrorReturn(UnexpectedValueException.class, "fenced"))
                .collectList());

        List<String> keys = sql.queryForList("select key from state", String.class);
        for (int actor = 0; actor < 200; actor++) {
            boolean isFenced = actor % 10 == 0;
            assertThat(outcomes.get(actor)).isEqualTo(isFenced ? "fenced" : "saved");
            assertThat(Calls.await(store.get(new StoreGet("old" + actor))) != null)
                    .isEqualTo(isFenced);
            assertThat(keys.contains("new" + actor)).isEqualTo(!isFenced);
        }
        assertThat(sql.queryForObject("select count(distinct xmin::text) from state where key like 'new%'", Long.class))
                .as("commits")
                .isLessThan(180);
    }

    @Test
    void aTransactionThatTheServerRefusesFailsNoOtherOne() {
        StateStore store = state("v2");

        Long saved = Calls.result(Flux.range(0, 100)
                .flatMap(number -> store.transact(
                                List.of(set("a" + number, "1"), set(number == 50 ? "\0" : "b" + number, "1")))
                        .thenReturn(number)
                        .onErrorComplete())
                .count());

        assertThat(saved).isEqualTo(99);
        assertThat(sql.queryForList("select key from state", String.class))
                .hasSize(198)
                .doesNotContain("a50");
    }

    @Test
    void writersOfLockedKeysHoldUpNobodyElse() throws SQLException {
        StateStore store = state("v2");
        LockStore locks = open(new PostgresLockStoreFactory(), "v1", LockStore.class, server.url(database));
        Calls.await(store.set(set("updated", "0")));
        try (Connection holder = server.database(database).getConnection();
                Statement statement = holder.createStatement()) {
            holder.setAutoCommit(false);
            statement.execute("update state set value = '1'; insert into state (key, value)"
                    + " select 'inserted' || n, '1' from generate_series(0, 9) n");
            CompletableFuture<Void> waiters = Flux.range(0, 10)
                    .flatMap(number -> Mono.when(
                            store.set(set("updated", "2")),
                            store.bulk(List.of(set("updated", "2"))),
                            store.transact(List.of(set("inserted" + number, "2"), set("free" + number, "2")))))
                    .then()
                    .toFuture();

            Calls.await(Flux.range(0, 100)
                    .flatMap(number -> store.set(set("other" + number, "3"))
                            .then(store.get(new StoreGet("updated")))
                            .then(locks.tryLock("lock" + number, "owner", Duration.ofMinutes(1))))
                    .then());

            assertThat(waiters).isNotDone();
            holder.commit();
            assertThat(waiters).succeedsWithin(Calls.TIMEOUT);
        }
        assertThat(sql.queryForObject("select count(*) from state where value = '2'", Long.class))
                .isEqualTo(21);
    }

    @Test
    void theTimeoutOfALockedKeySaysHowToFindTheTransaction() throws SQLException {
        Calls.await(state("v2").set(set("held", "0")));
        StateStore store =
                PostgresStores.create("v2", Map.of("connectionString", server.url(database), "timeout", "3s"));
        components.add(store);
        try (Connection holder = server.database(database).getConnection();
                Statement statement = holder.createStatement()) {
            holder.setAutoCommit(false);
            statement.execute("update state set value = '1'");

            Mono<Void> single = store.set(set("held", "2"));
            Mono<Void> bulk = store.bulk(List.of(set("held", "2")))
                    .onErrorMap(
                            BulkStateException.class,
                            all -> all.failures().values().iterator().next());

            List<Throwable> failures = Calls.result(Flux.just(single, single, bulk)
                    .flatMap(write -> write.cast(Throwable.class).onErrorResume(Mono::just))
                    .collectList());

            assertThat(failures)
                    .hasSize(3)
                    .allSatisfy(failure -> assertThat(failure)
                            .isInstanceOf(StateStoreUnavailableException.class)
                            .hasMessageContaining("locked by an open transaction"));
            String query = String.valueOf(failures.get(0).getMessage()).replaceAll(".*(select .*)\\)", "$1");
            assertThat(sql.queryForList(query).get(0)).containsEntry("query", "update state set value = '1'");
        }
    }

    @Test
    void anInstanceHasSixConnectionsAndRenewsItsLeaseWhileTheSharedOnesAreBusy() throws SQLException {
        String url = server.url(database);
        ClusterStore cluster = open(new PostgresClusterStoreFactory(), "v1", ClusterStore.class, url);
        LockStore locks = open(new PostgresLockStoreFactory(), "v1", LockStore.class, url);
        MessageBroker broker = open(new PostgresBrokerFactory(), "v1", MessageBroker.class, url);
        StateStore store = state("v2");
        Calls.await(cluster.put("self", "", Duration.ofMinutes(1)));
        try (Connection holder = server.database(database).getConnection();
                Statement statement = holder.createStatement()) {
            holder.setAutoCommit(false);
            statement.execute("lock table inlay_locks");
            CompletableFuture<Void> work = Flux.range(0, 10)
                    .flatMap(number -> Mono.when(
                            locks.tryLock("lock" + number, "owner", Duration.ofMinutes(1)),
                            store.set(set("key" + number, "1")),
                            broker.publish(new BrokerMessage("news", new byte[1], Map.of()))))
                    .then()
                    .toFuture();
            await().atMost(Calls.TIMEOUT)
                    .until(() -> connections("wait_event_type = 'Lock'") == 4 && connections("true") == 6);

            assertThat(Calls.await(
                            cluster.renew("self", Duration.ofMinutes(1), new ClusterStore.Acknowledgement(0, ""))))
                    .isNotNull();

            holder.commit();
            assertThat(work).succeedsWithin(Calls.TIMEOUT);
        }
        assertThat(connections("true")).isEqualTo(6);
    }

    @Test
    void aRenewalThatIsGivenUpDoesNotHoldUpTheNextOne() throws IOException {
        try (TcpProxy proxy = TcpProxy.to(server.port())) {
            String url = server.url(database).replace(":" + server.port(), ":" + proxy.port());
            ClusterStore cluster = open(new PostgresClusterStoreFactory(), "v1", ClusterStore.class, url);
            Calls.await(cluster.put("self", "", Duration.ofMinutes(1)));
            Mono<?> renewal = cluster.renew("self", Duration.ofMinutes(1), new ClusterStore.Acknowledgement(0, ""));
            Calls.await(renewal);
            proxy.silencePresent();

            assertThat(Calls.await(renewal.timeout(Duration.ofMillis(500)).retry()))
                    .isNotNull();
        }
    }

    @Test
    void withoutAFreeConnectionCallsShareThoseThatAreOpen() {
        sql.execute("create user frugal connection limit 1; grant create on schema public to frugal");
        String url = server.url(database).replace("postgres@", "frugal@");
        LockStore locks = open(new PostgresLockStoreFactory(), "v1", LockStore.class, url);

        assertThat(Calls.result(Flux.range(0, 100)
                        .flatMap(number -> locks.tryLock("lock" + number, "owner", Duration.ofMinutes(1)))
                        .count()))
                .isEqualTo(100);
    }
}
