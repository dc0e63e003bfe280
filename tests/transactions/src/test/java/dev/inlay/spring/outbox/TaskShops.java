package dev.inlay.spring.outbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.zaxxer.hikari.HikariDataSource;
import dev.inlay.job.BlockingJobClient;
import dev.inlay.job.Durable;
import dev.inlay.job.Job;
import dev.inlay.job.JobClient;
import dev.inlay.job.TaskOptions;
import dev.inlay.spring.internal.job.JobDefaultsTests;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import jakarta.persistence.EntityManagerFactory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.slf4j.MDC;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.orm.jpa.JpaTransactionManager;
import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.support.DefaultTransactionDefinition;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.util.FileSystemUtils;

/**
 * Two applications on PostgreSQL that enqueue background tasks: one in a cluster, and one through the outbox. Both have JPA with a pool of one
 * connection, and R2DBC. All subclasses share them.
 */
@Tag("slow")
@ExtendWith(TaskShops.Lifecycle.class)
public abstract class TaskShops {

    static final Duration LIMIT = Duration.ofSeconds(60);
    static final TaskOptions LATER = TaskOptions.after(Duration.ofDays(1));
    static final ThreadLocal<String> TENANT = new ThreadLocal<>();
    static final Queue<String> RUNS = new ConcurrentLinkedQueue<>();

    private static Path home;
    private static EmbeddedPostgres postgres;
    static Shop cluster;
    static Shop alone;

    public static class Mails {
        static volatile Consumer<String> afterSend = text -> {};

        @Durable
        public void send(String text) {
            RUNS.add(text + Objects.requireNonNullElse(MDC.get("user"), ""));
            afterSend.accept(text);
        }

        @Job("named")
        public void named() {
            send("named");
        }
    }

    @EnableAutoConfiguration
    @Import(Mails.class)
    static class Application {

        /** A tenant has a database without a pool. */
        @Bean
        DataSource dataSource(@Value("${spring.application.name}") String name) {
            HikariDataSource pool = new HikariDataSource();
            pool.setDataSource(database(name));
            pool.setMaximumPoolSize(1);
            return new Tenants(pool);
        }

        @Bean
        JpaTransactionManager transactionManager(EntityManagerFactory entities) {
            return new JpaTransactionManager(entities);
        }

        @Bean
        JdbcTransactionManager jdbcManager(DataSource source) {
            return new JdbcTransactionManager(source);
        }

        @Bean
        JobDefaultsTests.LazyUser user(JobClient jobs) {
            return new JobDefaultsTests.LazyUser(jobs);
        }
    }

    private static final class Tenants extends AbstractRoutingDataSource implements AutoCloseable {
        private final HikariDataSource pool;

        Tenants(HikariDataSource pool) {
            this.pool = pool;
            setDefaultTargetDataSource(pool);
            setTargetDataSources(Map.of(
                    "cluster", database("cluster"), "alone", database("alone"), "postgres", database("postgres")));
        }

        @Override
        protected Object determineCurrentLookupKey() {
            return TENANT.get();
        }

        @Override
        public void close() {
            pool.close();
        }
    }

    record Shop(String name, ConfigurableApplicationContext context) {

        static Shop start(String name, String... properties) {
            new JdbcTemplate(database("postgres")).execute("create database " + name);
            Stream<String> common = Stream.of(
                    "--spring.application.name=" + name,
                    "--spring.datasource.url=" + postgres.getJdbcUrl("postgres", name),
                    "--spring.r2dbc.url=r2dbc:postgresql://postgres@localhost:" + postgres.getPort() + "/" + name,
                    "--inlay.background.context.mdc=user",
                    "--inlay.host-address=127.0.0.1",
                    "--inlay.isolated=false",
                    "--HOME=" + home);
            return new Shop(
                    name,
                    new SpringApplicationBuilder(Application.class)
                            .web(WebApplicationType.NONE)
                            .run(Stream.concat(Stream.of(properties), common).toArray(String[]::new)));
        }

        JobClient client() {
            return context.getBean(JobClient.class);
        }

        BlockingJobClient jobs() {
            return client().blocking();
        }

        void send(String text) {
            send(text, TaskOptions.now());
        }

        String send(String text, TaskOptions options) {
            return jobs().enqueue(Mails.class, mails -> mails.send(text), options);
        }

        void inJpa(Consumer<TransactionStatus> work) {
            new TransactionTemplate(context.getBean(JpaTransactionManager.class)).executeWithoutResult(work);
        }

        void inJdbc(int propagation, Consumer<TransactionStatus> work) {
            new TransactionTemplate(
                            context.getBean(JdbcTransactionManager.class),
                            new DefaultTransactionDefinition(propagation))
                    .executeWithoutResult(work);
        }

        JdbcTemplate sql() {
            return new JdbcTemplate(context.getBean(DataSource.class));
        }

        /** The last task shows that no other is on its way. */
        void assertRuns(String... expected) {
            await().atMost(LIMIT).until(() -> RUNS.size() >= expected.length);
            inJpa(status -> send("last"));
            await().atMost(LIMIT).until(() -> RUNS.remove("last"));
            assertThat(RUNS).containsExactlyInAnyOrder(expected);
        }

        @Override
        public String toString() {
            return name;
        }
    }

    static DataSource database(String name) {
        return postgres.getDatabase("postgres", name);
    }

    /** Starts the applications for the first class, and stops them at the end of the run. */
    static final class Lifecycle implements BeforeAllCallback {
        @Override
        public void beforeAll(ExtensionContext context) throws IOException {
            ExtensionContext.Store store = context.getRoot().getStore(ExtensionContext.Namespace.GLOBAL);
            if (store.get(Lifecycle.class) == null) {
                store.put(Lifecycle.class, (ExtensionContext.Store.CloseableResource) TaskShops::stop);
                start();
            }
        }
    }

    private static void start() throws IOException {
        home = Files.createTempDirectory("shops");
        postgres = EmbeddedPostgres.builder().setPGStartupWait(LIMIT).start();
        cluster = Shop.start("cluster", "--inlay.cluster.store=postgresql");
        alone = Shop.start("alone", "--inlay.cluster.store=none");
        cluster.inJpa(status -> cluster.send("first"));
        cluster.assertRuns("first");
        RUNS.clear();
    }

    private static void stop() throws IOException {
        shops().filter(Objects::nonNull).forEach(shop -> shop.context().close());
        postgres.close();
        FileSystemUtils.deleteRecursively(home);
    }

    @AfterEach
    void reset() {
        TENANT.remove();
        MDC.clear();
        RUNS.clear();
        Mails.afterSend = text -> {};
    }

    static Stream<Shop> shops() {
        return Stream.of(cluster, alone);
    }
}
