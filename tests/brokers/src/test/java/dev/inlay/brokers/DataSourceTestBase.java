package dev.inlay.brokers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.zaxxer.hikari.HikariDataSource;
import dev.inlay.job.Job;
import dev.inlay.job.JobClient;
import dev.inlay.job.JobOptions;
import dev.inlay.pubsub.PublishClient;
import dev.inlay.pubsub.Topic;
import dev.inlay.spring.InlayDataSource;
import dev.inlay.state.StateClient;
import dev.inlay.testkit.internal.component.Calls;
import dev.inlay.testkit.process.FreePorts;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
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
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.postgresql.ds.PGSimpleDataSource;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.LazyConnectionDataSourceProxy;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Starts applications with hand-made data sources, in a new database that also has the schema {@code Staging}. */
@ExtendWith(SharedPostgres.class)
abstract class DataSourceTestBase {

    static final String TO_STAGING = "set search_path to \"Staging\"";

    /** Settings for the application's own statements, with which those of the components would fail. */
    static final String TUNING =
            "?stringtype=unspecified&reWriteBatchedInserts=true&autosave=always&preferQueryMode=simple";

    final PostgresServer server;
    final Deque<AutoCloseable> resources = new ArrayDeque<>();
    String database;
    String url;
    JdbcTemplate sql;

    @TempDir
    Path folder;

    @EnableAutoConfiguration(excludeName = "org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration")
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

    DataSourceTestBase(PostgresServer server) {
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

    static String url(int port, String database) {
        return "jdbc:postgresql://127.0.0.1:" + port + "/" + database;
    }

    HikariDataSource pool(String address, String initSql) {
        return configured(new HikariDataSource(), address, initSql);
    }

    HikariDataSource configured(HikariDataSource pool, String address, String initSql) {
        pool.setJdbcUrl(address);
        pool.setUsername("postgres");
        pool.setMaximumPoolSize(2);
        pool.setConnectionInitSql(initSql);
        resources.push(pool);
        return pool;
    }

    ConfigurableApplicationContext start(List<?> beans, String... properties) {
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

    ConfigurableApplicationContext startWithProperties(DataSource bean, String... more) {
        return start(
                List.of(bean),
                Stream.concat(
                                Stream.of("spring.datasource.url=" + url, "spring.datasource.username=postgres"),
                                Stream.of(more))
                        .toArray(String[]::new));
    }

    static void save(ConfigurableApplicationContext application, String key) {
        application.getBean(StateClient.class).blocking().save(key, 1);
    }

    static void useBlocks(ConfigurableApplicationContext application) {
        save(application, "order");
        Calls.await(Flux.range(0, 20)
                .flatMap(i -> Mono.when(
                        application.getBean(PublishClient.class).publish("pubsub", "orders", i),
                        application.getBean(JobClient.class).schedule("mail-" + i, JobOptions.after(Duration.ZERO), i)))
                .then());
        await().atMost(Calls.TIMEOUT)
                .untilAsserted(() ->
                        assertThat(application.getBean(Handlers.class).handled).hasSize(40));
    }

    List<String> schemas() {
        return sql.queryForList(
                "select distinct schemaname from pg_tables where tablename ~ '^(state|inlay_(cluster|pubsub|locks))'",
                String.class);
    }

    /** From the schema's only table of state, which has no prefix if a release has created it. */
    List<String> keys(String schema) {
        String table = sql.queryForObject(
                "select tablename from pg_tables where schemaname = ? and tablename in ('state', 'inlay_state')",
                String.class,
                schema);
        return sql.queryForList(
                "select key from \"" + schema + "\"." + table + " where key like 'shop||%'", String.class);
    }

    static DataSource router(DataSource standard, DataSource tenant) {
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

    DataSource inStaging(String kind) throws SQLException {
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
}
