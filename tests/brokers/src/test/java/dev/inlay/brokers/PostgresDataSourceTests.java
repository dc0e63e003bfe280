package dev.inlay.brokers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.zaxxer.hikari.HikariDataSource;
import dev.inlay.lock.LockClient;
import dev.inlay.pubsub.PublishClient;
import dev.inlay.spring.InlayDataSource;
import dev.inlay.testkit.internal.component.Calls;
import dev.inlay.testkit.internal.postgres.PgBouncer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.aop.target.HotSwappableTargetSource;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.MapPropertySource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.AbstractDataSource;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.SimpleDriverDataSource;

/** The components connect as the application's {@code DataSource} does. */
class PostgresDataSourceTests extends DataSourceTestBase {

    PostgresDataSourceTests(PostgresServer server) {
        super(server);
    }

    static class Orders {
        @Bean
        @InlayDataSource
        @ConfigurationProperties("orders.database")
        HikariDataSource ordersDataSource() {
            return new HikariDataSource();
        }
    }

    private void terminateConnections() {
        sql.execute(
                "select pg_terminate_backend(pid, 30000) from pg_stat_activity where datname = current_database() and pid <> pg_backend_pid()");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "hikari",
                "hikari on a data source",
                "tomcat",
                "dbcp",
                "lazy router",
                "decorator",
                "two hosts",
                "unpooled"
            })
    void aHandMadeDataSourceHasTheClusterInItsSchema(String kind) throws SQLException {
        useBlocks(start(List.of(inStaging(kind), new Handlers())));

        assertThat(schemas()).containsExactly("Staging");
    }

    @Test
    void anExhaustedPoolStopsNothingAndGetsNoSettings() throws SQLException {
        HikariDataSource pool = pool(url, null);
        var application = start(List.of(pool, new Handlers()));

        try (Connection first = pool.getConnection();
                Connection second = pool.getConnection()) {
            assertThat(first).isNotSameAs(second);
            sql.execute(
                    "select pg_terminate_backend(pid, 30000) from pg_stat_activity where datname = current_database() and application_name = 'inlay'");
            awaitRenewal();
            await().atMost(Calls.TIMEOUT).ignoreExceptions().untilAsserted(() -> save(application, "order"));
            useBlocks(application);
        }

        assertThat(
                        new JdbcTemplate(pool)
                                .queryForList(
                                        "select name from pg_settings where source = 'session' and name not in ('application_name', 'extra_float_digits')"))
                .isEmpty();
    }

    @Test
    void theMemberListIsFollowedWhileAllSharedConnectionsWait() throws SQLException {
        var application = start(
                List.of(pool(url, null)),
                "inlay.start.components=all",
                "inlay.cluster.metadata.maxConns=2",
                "inlay.cluster.metadata.timeout=10m");
        try (Connection holder = server.database(database).getConnection();
                Statement statement = holder.createStatement()) {
            statement.execute("begin; lock table inlay_pubsub_messages, inlay_locks");
            application
                    .getBean(PublishClient.class)
                    .publish("pubsub", "orders", 1)
                    .onErrorComplete()
                    .subscribe();
            application
                    .getBean(LockClient.class)
                    .tryLock("mail")
                    .onErrorComplete()
                    .subscribe();
            await().atMost(Calls.TIMEOUT)
                    .until(() -> sql.queryForObject(
                            "select count(*) >= 2 from pg_stat_activity where datname = current_database() and wait_event_type = 'Lock'",
                            Boolean.class));

            long version = sql.queryForObject(
                    "update inlay_cluster_list set version = version + 1 returning version", Long.class);

            await().atMost(Calls.TIMEOUT)
                    .until(() -> sql.queryForObject("select max(acknowledged) from inlay_cluster_members", Long.class)
                            >= version);
        }
    }

    private void awaitRenewal() {
        String expiry = "select max(expires_at)::text from inlay_cluster_members";
        String before = sql.queryForObject(expiry, String.class);
        await().atMost(Calls.TIMEOUT)
                .untilAsserted(() -> assertThat(sql.queryForObject(expiry, String.class))
                        .isNotNull()
                        .isNotEqualTo(before));
    }

    @Test
    void behindPgBouncerEachTransactionHasTheSchemaAndNoOtherClientDoes() throws IOException {
        sql.execute("create database latin encoding 'LATIN1' locale 'C' template template0");
        sql = new JdbcTemplate(server.database("latin"));
        sql.execute("create schema \"Staging\"");
        PgBouncer pooler = new PgBouncer(server.port(), "transaction", 2, folder);
        resources.push(pooler);
        String pooled = url(pooler.port(), "latin");

        useBlocks(start(
                List.of(pool(pooled, TO_STAGING + "; commit"), new Handlers()),
                "spring.datasource.url=" + pooled,
                "inlay.outbox.enabled=false"));

        assertThat(schemas()).containsExactly("Staging");
        JdbcTemplate other = new JdbcTemplate(new DriverManagerDataSource(pooled, "postgres", ""));
        for (int session = 0; session < 4; session++) {
            assertThat(other.queryForObject(
                            "select current_schema() || ' ' || current_setting('enable_seqscan')", String.class))
                    .isEqualTo("public on");
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aRotatedPasswordIsUsedForTheNextConnection(boolean hasPool) throws IOException {
        String user = "rotated_" + database;
        Path rules = Path.of(sql.queryForObject("show hba_file", String.class));
        Files.writeString(rules, "host all " + user + " 127.0.0.1/32 md5\n" + Files.readString(rules));
        sql.execute("create user " + user + " superuser password 'first'; select pg_reload_conf()");
        HikariDataSource pool = pool(url, null);
        pool.setUsername(user);
        pool.setPassword("first");
        var application = hasPool
                ? start(List.of(pool))
                : start(
                        List.of(),
                        "spring.r2dbc.url=" + url.replace("jdbc", "r2dbc"),
                        "spring.r2dbc.username=" + user,
                        "spring.r2dbc.password=first");

        sql.execute("alter user " + user + " password 'second'");
        pool.setPassword("second");
        application
                .getEnvironment()
                .getPropertySources()
                .addFirst(new MapPropertySource("rotated", Map.of("spring.r2dbc.password", "second")));
        terminateConnections();

        assertThatThrownBy(() -> DriverManager.getConnection(url, user, "first"))
                .hasMessageContaining("password authentication failed");
        awaitRenewal();
        await().atMost(Calls.TIMEOUT).ignoreExceptions().untilAsserted(() -> save(application, "order"));
    }

    @Test
    void noCallFailsWhenARefreshReplacesThePoolAndItsUserIsRevoked() {
        String user = "revoked_" + database;
        start(List.of(pool(url, null))).close();
        sql.execute("create user " + user + " superuser");
        HikariDataSource first = pool(url, null);
        first.setUsername(user);
        HotSwappableTargetSource scope = new HotSwappableTargetSource(first);
        var application = start(List.of(ProxyFactory.getProxy(DataSource.class, scope)));
        save(application, "before");

        scope.swap(pool(url, null));
        sql.execute("alter user " + user + " nosuperuser nologin");
        save(application, "after");

        assertThat(keys("public")).contains("shop||before", "shop||after");
        awaitRenewal();
    }

    @Test
    void aClosedApplicationLeavesNoConnectionsAndARunningOneFollowsANewUrl() {
        start(
                        List.of(new DriverManagerDataSource(url, "postgres", "")),
                        "inlay.cluster.metadata.connectionMaxIdleTime=1h")
                .close();
        awaitNoConnections();
        sql.execute("create database copy_" + database + " template " + database);
        HotSwappableTargetSource scope = new HotSwappableTargetSource(pool(url, null));
        var application = start(List.of(ProxyFactory.getProxy(DataSource.class, scope), new Handlers()));

        scope.swap(pool(url(server.port(), "copy_" + database), null));

        awaitNoConnections();
        save(application, "moved");
        sql = new JdbcTemplate(server.database("copy_" + database));
        assertThat(keys("public")).contains("shop||moved");
    }

    private void awaitNoConnections() {
        await().atMost(Calls.TIMEOUT)
                .untilAsserted(() -> assertThat(
                                sql.queryForList(
                                        "select query from pg_stat_activity where datname = current_database() and application_name = 'inlay'"))
                        .isEmpty());
    }

    @Test
    void theQualifierChoosesAmongSeveral() {
        assertThatThrownBy(() -> start(List.of(pool(url, null), pool(url, TO_STAGING))))
                .hasStackTraceContaining("[bean0, bean1] (cure: put @InlayDataSource");

        start(
                List.of(pool(url, null), Orders.class),
                "orders.database.jdbc-url=" + url + "?user=postgres",
                "orders.database.schema=Staging");

        assertThat(schemas()).containsExactly("Staging");
    }

    @Test
    void theErrorForAMalformedUrlHasNoPassword() {
        assertThatThrownBy(() -> start(
                        List.of(new SimpleDriverDataSource(new org.postgresql.Driver(), url + "?password=s3cr%zz"))))
                .hasStackTraceContaining("does not accept the URL")
                .rootCause()
                .hasMessageNotContaining("s3cr");
    }

    @Test
    void aPoolThatHidesItsSettingsIsRefusedInsteadOfDrained() {
        HikariDataSource pool = pool(url, null);
        DataSource hidden = new AbstractDataSource() {
            @Override
            public Connection getConnection() throws SQLException {
                return pool.getConnection();
            }

            @Override
            public Connection getConnection(String user, String password) throws SQLException {
                return getConnection();
            }
        };

        assertThatThrownBy(() -> start(List.of(hidden)))
                .hasStackTraceContaining("is a pool whose settings Inlay cannot read");
    }

    @Test
    void aConnectionStringMayBeAJdbcUrl() {
        start(
                List.of(),
                "inlay.cluster.metadata.connectionString=" + url + TUNING
                        + "&user=postgres&currentSchema=%22Staging%22");

        assertThat(schemas()).containsExactly("Staging");
    }
}
