package dev.inlay.brokers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.zaxxer.hikari.HikariDataSource;
import dev.inlay.job.Job;
import dev.inlay.job.JobClient;
import dev.inlay.job.JobOptions;
import dev.inlay.lock.LockClient;
import dev.inlay.pubsub.PublishClient;
import dev.inlay.pubsub.Topic;
import dev.inlay.spring.InlayDataSource;
import dev.inlay.state.StateClient;
import dev.inlay.testkit.component.Calls;
import dev.inlay.testkit.postgres.PgBouncer;
import dev.inlay.testkit.process.FreePorts;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.apache.commons.dbcp2.BasicDataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.postgresql.ds.PGSimpleDataSource;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.aop.target.HotSwappableTargetSource;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.io.ClassPathResource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.AbstractDataSource;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.LazyConnectionDataSourceProxy;
import org.springframework.jdbc.datasource.SimpleDriverDataSource;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** The components connect as the application's {@code DataSource} does. */
@ExtendWith(SharedPostgres.class)
class PostgresDataSourceTests {

    private static final String TO_STAGING = "set search_path to \"Staging\"";

    /** Settings for the application's own statements, with which those of the components would fail. */
    private static final String TUNING =
            "?stringtype=unspecified&reWriteBatchedInserts=true&autosave=always&preferQueryMode=simple";

    private final PostgresServer server;
    private final Deque<AutoCloseable> resources = new ArrayDeque<>();
    private String database;
    private String url;
    private JdbcTemplate sql;

    @TempDir
    Path folder;

    @EnableAutoConfiguration(excludeName = "org.springframework.boot.autoconfigure.jdbc.DataSourceAutoConfiguration")
    static class Application {}

    static class Handlers {
        final Set<String> handled = ConcurrentHashMap.newKeySet();

        @Topic(name = "orders")
        void ordered(Integer number) {
            handled.add("event " + number);
        }

        @Job("mail-*")
        void mail(Integer number) {
            handled.add("job " + number);
        }
    }

    @InlayDataSource
    static class Qualified extends HikariDataSource {}

    static class Orders {
        @Bean
        @InlayDataSource
        @ConfigurationProperties("orders.database")
        HikariDataSource ordersDataSource() {
            return new HikariDataSource();
        }
    }

    PostgresDataSourceTests(PostgresServer server) {
        this.server = server;
    }

    @BeforeEach
    void createDatabase() throws SQLException {
        database = server.createDatabase();
        url = url(server.port(), database);
        sql = new JdbcTemplate(server.database(database));
        sql.execute("create schema \"Staging\"");
    }

    @AfterEach
    void closeAll() throws Exception {
        while (!resources.isEmpty()) {
            resources.pop().close();
        }
    }

    private static String url(int port, String database) {
        return "jdbc:postgresql://127.0.0.1:" + port + "/" + database;
    }

    private HikariDataSource pool(String address, String initSql) {
        return configured(new HikariDataSource(), address, initSql);
    }

    private HikariDataSource configured(HikariDataSource pool, String address, String initSql) {
        pool.setJdbcUrl(address);
        pool.setUsername("postgres");
        pool.setMaximumPoolSize(2);
        pool.setConnectionInitSql(initSql);
        resources.push(pool);
        return pool;
    }

    private ConfigurableApplicationContext start(List<?> beans, String... properties) {
        ConfigurableApplicationContext application = new SpringApplicationBuilder(Application.class)
                .web(WebApplicationType.NONE)
                .properties(
                        "spring.application.name=shop",
                        "spring.main.banner-mode=off",
                        "inlay.isolated=false",
                        "inlay.cluster.store=postgresql",
                        "inlay.host-address=127.0.0.1")
                .properties(properties)
                .sources(beans.stream().filter(Class.class::isInstance).toArray(Class<?>[]::new))
                .initializers(context -> IntStream.range(0, beans.size())
                        .filter(i -> !(beans.get(i) instanceof Class))
                        .forEach(i -> context.getBeanFactory().registerSingleton("bean" + i, beans.get(i))))
                .run("--HOME=" + folder);
        resources.push(application);
        return application;
    }

    private ConfigurableApplicationContext startWithProperties(DataSource bean, String... more) {
        return start(
                List.of(bean),
                Stream.concat(
                                Stream.of("spring.datasource.url=" + url, "spring.datasource.username=postgres"),
                                Stream.of(more))
                        .toArray(String[]::new));
    }

    private static void save(ConfigurableApplicationContext application, String key) {
        application.getBean(StateClient.class).blocking().save(key, 1);
    }

    private static void useBlocks(ConfigurableApplicationContext application) {
        save(application, "order");
        Calls.await(Flux.range(0, 20)
                .flatMap(i -> Mono.when(
                        application.getBean(PublishClient.class).publish("pubsub", "orders", i),
                        application.getBean(JobClient.class).schedule("mail-" + i, JobOptions.after(Duration.ZERO), i)))
                .then());
        await().atMost(Calls.TIMEOUT).untilAsserted(() -> assertThat(application.getBean(Handlers.class).handled)
                .hasSize(40));
    }

    private List<String> schemas() {
        return sql.queryForList(
                "select distinct schemaname from pg_tables where tablename ~ '^(state|inlay_(cluster|pubsub|locks))'",
                String.class);
    }

    private List<String> keys(String schema) {
        return sql.queryForList("select key from \"" + schema + "\".state where key like 'shop||%'", String.class);
    }

    private void terminateConnections() {
        sql.execute(
                "select pg_terminate_backend(pid, 30000) from pg_stat_activity where datname = current_database() and pid <> pg_backend_pid()");
    }

    private static DataSource router(DataSource standard, DataSource tenant) {
        AbstractRoutingDataSource router = new AbstractRoutingDataSource() {
            @Override
            protected Object determineCurrentLookupKey() {
                return null;
            }
        };
        router.setDefaultTargetDataSource(standard);
        router.setTargetDataSources(Map.of("north", tenant));
        router.afterPropertiesSet();
        return router;
    }

    private DataSource inStaging(String kind) throws SQLException {
        PGSimpleDataSource unpooled = new PGSimpleDataSource();
        unpooled.setUrl(url + TUNING + "&user=postgres&currentSchema=%22Staging%22");
        return switch (kind) {
            case "hikari" -> {
                HikariDataSource pool = pool(url + TUNING, null);
                pool.setSchema("Staging");
                pool.setAutoCommit(false);
                yield pool;
            }
            case "hikari on a data source" -> {
                HikariDataSource pool = pool(null, null);
                pool.setDataSource(unpooled);
                yield pool;
            }
            case "tomcat" -> {
                var pool = new org.apache.tomcat.jdbc.pool.DataSource();
                pool.setUrl(url);
                pool.setUsername("postgres");
                pool.setInitSQL(TO_STAGING);
                resources.push(pool::close);
                yield pool;
            }
            case "dbcp" -> {
                BasicDataSource pool = new BasicDataSource();
                pool.setUrl(url);
                pool.setUsername("postgres");
                pool.setConnectionInitSqls(List.of(TO_STAGING));
                resources.push(pool);
                yield pool;
            }
            case "lazy router" ->
                new LazyConnectionDataSourceProxy(
                        router(pool(url, TO_STAGING), pool(url(server.port(), server.createDatabase()), null)));
            case "decorator" ->
                new DelegatingDataSource(pool(url, null)) {
                    @Override
                    public Connection getConnection() throws SQLException {
                        Connection connection = super.getConnection();
                        connection.setSchema("Staging");
                        return connection;
                    }
                };
            case "two hosts" ->
                new DriverManagerDataSource(
                        url.replace("//", "//127.0.0.1:" + FreePorts.find() + ",") + "?currentSchema=%22Staging%22",
                        "postgres",
                        "");
            default -> unpooled;
        };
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
                List.of(pool(url, null)), "inlay.cluster.metadata.maxConns=2", "inlay.cluster.metadata.timeout=10m");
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
        await().atMost(Calls.TIMEOUT).untilAsserted(() -> assertThat(sql.queryForObject(expiry, String.class))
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
        await().atMost(Calls.TIMEOUT).untilAsserted(() -> assertThat(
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
    void theDatabaseOfThePropertiesStaysWhateverTheBeansLeadTo() throws SQLException {
        String other = server.createDatabase();
        String otherUrl = url(server.port(), other);

        save(startWithProperties(pool(otherUrl, null)), "url");
        save(startWithProperties(pool(url + "?PGDBNAME=" + other, null)), "parameter");
        save(startWithProperties(router(pool(otherUrl, null), pool(url, TO_STAGING))), "tenant");
        save(startWithProperties(configured(new Qualified(), url, TO_STAGING)), "qualified later");

        assertThat(keys("public"))
                .containsExactlyInAnyOrder("shop||url", "shop||parameter", "shop||tenant", "shop||qualified later");
    }

    @Test
    void environmentsWithASchemaEachShareNothing() {
        save(startWithProperties(pool(url, null)), "production");
        save(startWithProperties(pool(url, TO_STAGING)), "staging");

        assertThat(keys("public")).containsExactly("shop||production");
        assertThat(keys("Staging")).containsExactly("shop||staging");
    }

    @Test
    void tablesStayInUseWhenTheSchemaOfADecoratorAppearsLater() throws SQLException {
        sql.execute("drop schema \"Staging\"");
        save(startWithProperties(inStaging("decorator")), "before");
        sql.execute("create schema \"Staging\"");
        save(startWithProperties(inStaging("decorator")), "after");

        assertThat(keys("public")).containsExactlyInAnyOrder("shop||before", "shop||after");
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

    private void createTablesOfARelease() throws IOException {
        for (String name : List.of("cluster", "state-v2", "pubsub", "locks")) {
            sql.execute(new ClassPathResource("dev/inlay/component/postgres/" + name + ".sql")
                    .getContentAsString(StandardCharsets.UTF_8));
        }
        sql.execute("insert into state (key, value) values ('shop||old', '1')");
    }

    @ParameterizedTest
    @ValueSource(strings = {TO_STAGING, "set role pg_monitor"})
    void theTablesOfAReleaseAreFoundWhereThePoolDoesNotReachThem(String initSql) throws IOException {
        createTablesOfARelease();

        var application = start(List.of(pool(url, initSql), new Handlers()), "spring.datasource.url=" + url);
        useBlocks(application);

        assertThat(application.getBean(StateClient.class).blocking().get("old", Integer.class))
                .contains(1);
        assertThat(schemas()).containsExactly("public");
    }

    @Test
    void anEnvironmentThatHasLeftTheTablesOfAReleaseNeverReturns() throws IOException {
        createTablesOfARelease();

        save(startWithProperties(pool(url, TO_STAGING), "inlay.cluster.metadata.findFormerTables=false"), "first");
        save(startWithProperties(pool(url, TO_STAGING)), "second");

        assertThat(keys("Staging")).containsExactlyInAnyOrder("shop||first", "shop||second");
    }

    @Test
    void componentsInDifferentSchemasShareConnections() throws IOException {
        createTablesOfARelease();
        sql.execute("drop table inlay_pubsub_version, inlay_pubsub_groups, inlay_pubsub_messages");

        useBlocks(start(List.of(pool(url, TO_STAGING), new Handlers()), "spring.datasource.url=" + url));

        assertThat(keys("public")).contains("shop||old", "shop||order");
        assertThat(sql.queryForList("select topic from \"Staging\".inlay_pubsub_groups", String.class))
                .contains("orders");
    }

    @Test
    void theTablesOfAReleaseAreFoundInTheSearchPathOfTheDatabase() throws IOException {
        sql.execute("create schema shop; alter database " + database + " set search_path = shop");
        createTablesOfARelease();

        save(startWithProperties(pool(url + "?currentSchema=public", null)), "new");

        assertThat(keys("shop")).containsExactlyInAnyOrder("shop||old", "shop||new");
    }

    @Test
    void movedTablesStayInUseWhenOthersAppearInTheirFormerSchema() throws IOException {
        createTablesOfARelease();
        sql.queryForList("select tablename from pg_tables where schemaname = 'public'", String.class)
                .forEach(table -> sql.execute("alter table " + table + " set schema \"Staging\""));
        startWithProperties(pool(url, TO_STAGING)).close();
        createTablesOfARelease();

        save(startWithProperties(pool(url, TO_STAGING)), "new");

        assertThat(keys("Staging")).containsExactlyInAnyOrder("shop||old", "shop||new");
    }
}
