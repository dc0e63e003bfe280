package com.example.post;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.example.runs.Postgres;
import com.zaxxer.hikari.HikariDataSource;
import dev.inlay.job.BlockingJobClient;
import dev.inlay.job.JobClient;
import dev.inlay.pubsub.BlockingPublishClient;
import dev.inlay.pubsub.PublishClient;
import dev.inlay.pubsub.Topic;
import dev.inlay.state.BlockingStateClient;
import dev.inlay.state.StateClient;
import dev.inlay.testkit.internal.server.MySqlServer;
import dev.inlay.workflow.BlockingWorkflowClient;
import dev.inlay.workflow.WorkflowClient;
import jakarta.persistence.EntityManagerFactory;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Collection;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Primary;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.orm.jpa.JpaTransactionManager;
import org.springframework.transaction.event.TransactionPhase;
import org.springframework.transaction.event.TransactionalEventListener;

/** A running instance with JDBC and JPA. */
record Office(String url, ConfigurableApplicationContext context) implements AutoCloseable {

    static final Duration LIMIT = Duration.ofMinutes(2);
    static final int POOL_SIZE = 4;

    private static final AtomicInteger GROUPS = new AtomicInteger();

    enum Server {
        POSTGRESQL,
        MARIADB,
        MYSQL;

        /** Returns the URL. */
        String newDatabase() {
            if (this == POSTGRESQL) {
                return Postgres.newDatabase();
            }
            MySqlServer server = MySqlServer.shared(MySqlServer.Vendor.valueOf(name()));
            return server.jdbcUrl(server.createDatabase());
        }

        String cluster() {
            return "--inlay.cluster.store=" + (this == POSTGRESQL ? "postgresql" : "mysql");
        }
    }

    record Clients(
            BlockingJobClient jobs,
            BlockingPublishClient events,
            BlockingWorkflowClient workflows,
            BlockingStateClient state) {

        Clients withConnection(Connection connection) {
            return new Clients(
                    jobs.withConnection(connection),
                    events.withConnection(connection),
                    workflows.withConnection(connection),
                    state);
        }
    }

    /** An event of Spring, whose listener does the work in that phase. */
    record Later(TransactionPhase phase, Runnable work) {}

    static class Listeners {

        @Topic(name = "users")
        public void registered(String user) {
            Call.EVENT.arrived(user);
        }

        @TransactionalEventListener(phase = TransactionPhase.BEFORE_COMMIT)
        public void beforeCommit(Later later) {
            runIn(TransactionPhase.BEFORE_COMMIT, later);
        }

        @TransactionalEventListener
        public void afterCommit(Later later) {
            runIn(TransactionPhase.AFTER_COMMIT, later);
        }

        @TransactionalEventListener(phase = TransactionPhase.AFTER_ROLLBACK)
        public void afterRollback(Later later) {
            runIn(TransactionPhase.AFTER_ROLLBACK, later);
        }

        @TransactionalEventListener(phase = TransactionPhase.AFTER_COMPLETION)
        public void afterCompletion(Later later) {
            runIn(TransactionPhase.AFTER_COMPLETION, later);
        }

        private static void runIn(TransactionPhase phase, Later later) {
            if (later.phase() == phase) {
                later.work().run();
            }
        }
    }

    @EnableAutoConfiguration
    @Import({Mails.class, Listeners.class})
    static class Application {

        @Bean
        @Primary
        JpaTransactionManager jpa(EntityManagerFactory entities) {
            return new JpaTransactionManager(entities);
        }

        @Bean
        JdbcTransactionManager jdbc(DataSource source) {
            return new JdbcTransactionManager(source);
        }

        @Bean
        Clients clients(JobClient jobs, PublishClient events, WorkflowClient workflows, StateClient state) {
            return new Clients(jobs.blocking(), events.blocking(), workflows.blocking(), state.blocking());
        }
    }

    static Office start(String url, Path home, String... properties) {
        Stream<String> common = Stream.of(
                "--spring.application.name=post",
                "--spring.main.banner-mode=off",
                "--spring.autoconfigure.exclude=org.springframework.boot.autoconfigure.r2dbc.R2dbcAutoConfiguration,"
                        + "org.springframework.boot.r2dbc.autoconfigure.R2dbcAutoConfiguration",
                "--spring.data.jpa.repositories.enabled=false",
                "--spring.datasource.url=" + url,
                "--spring.datasource.hikari.maximum-pool-size=" + POOL_SIZE,
                "--inlay.host-address=127.0.0.1",
                "--HOME=" + home);
        return new Office(
                url,
                new SpringApplicationBuilder(Application.class)
                        .web(WebApplicationType.NONE)
                        .run(Stream.concat(common, Stream.of(properties)).toArray(String[]::new)));
    }

    Clients clients() {
        return context.getBean(Clients.class);
    }

    HikariDataSource pool() {
        return context.getBean(HikariDataSource.class);
    }

    /** Beside the pool. */
    JdbcTemplate sql() {
        return new JdbcTemplate(new DriverManagerDataSource(url));
    }

    Connection begin() throws SQLException {
        Connection connection = pool().getConnection();
        connection.setAutoCommit(false);
        return connection;
    }

    /** See {@link Call}. */
    String newGroup() {
        return clients().workflows().start(Mailbox.class, "group" + GROUPS.incrementAndGet(), Mailbox::run);
    }

    void assertEffects(Call call, String group, Collection<String> expected) {
        JdbcTemplate sql = sql();
        await().atMost(LIMIT)
                .until(() -> sql.queryForList("SELECT id FROM inlay_outbox").isEmpty());
        await().atMost(LIMIT)
                .untilAsserted(() -> assertThat(call.effects(clients(), group))
                        .as(call.name())
                        .containsAll(expected));
        assertThat(call.effects(clients(), group)).as(call.name()).containsExactlyInAnyOrderElementsOf(expected);
    }

    @Override
    public void close() {
        context.close();
    }
}
