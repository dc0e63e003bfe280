package com.example.runs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.zaxxer.hikari.HikariDataSource;
import dev.inlay.InlayRuntime;
import dev.inlay.internal.schedule.FailedTrigger;
import dev.inlay.internal.schedule.FailedTriggers;
import dev.inlay.job.BlockingJobClient;
import dev.inlay.job.JobClient;
import dev.inlay.workflow.BlockingWorkflowClient;
import dev.inlay.workflow.WorkflowClient;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.orm.jpa.persistenceunit.PersistenceManagedTypes;

/** The only member of a cluster that is in the application's database. */
public record Instance(ConfigurableApplicationContext context) implements AutoCloseable {
    public static final Duration LIMIT = Duration.ofSeconds(60);

    /** Of both generations of Spring Boot; it ignores names that do not exist. */
    public static final String R2DBC = "org.springframework.boot.autoconfigure.r2dbc.R2dbcAutoConfiguration,"
            + "org.springframework.boot.r2dbc.autoconfigure.R2dbcAutoConfiguration";

    public static final String HIBERNATE =
            "org.springframework.boot.autoconfigure.orm.jpa.HibernateJpaAutoConfiguration,"
                    + "org.springframework.boot.hibernate.autoconfigure.HibernateJpaAutoConfiguration";

    public static HikariDataSource pool(String url, int size) {
        HikariDataSource pool = new HikariDataSource();
        pool.setJdbcUrl(url);
        pool.setMaximumPoolSize(size);
        return pool;
    }

    /** The pool outlives the instance. */
    public static Instance start(
            Class<?> application, Access access, HikariDataSource pool, Path home, String... properties) {
        return start(application, access, pool, home, _ -> {}, properties);
    }

    /** @param beans registers further beans */
    public static Instance start(
            Class<?> application,
            Access access,
            HikariDataSource pool,
            Path home,
            ApplicationContextInitializer<GenericApplicationContext> beans,
            String... properties) {
        return new Instance(new SpringApplicationBuilder(application, Notes.class)
                .web(WebApplicationType.NONE)
                .registerShutdownHook(false)
                .initializers(beans, starting -> {
                    starting.getBeanFactory().registerSingleton("dataSource", pool);
                    starting.getBeanFactory()
                            .registerSingleton("entities", PersistenceManagedTypes.of(Notes.Note.class.getName()));
                })
                .properties(
                        "spring.application.name=runs",
                        "spring.main.banner-mode=off",
                        "spring.autoconfigure.exclude=" + R2DBC + (access == Access.JPA ? "" : "," + HIBERNATE),
                        "spring.data.jpa.repositories.enabled=false",
                        "inlay.outbox.create-tables=true",
                        "inlay.cluster.store="
                                + (pool.getJdbcUrl().startsWith("jdbc:postgresql") ? "postgresql" : "mysql"),
                        "in-half-a-year=0 0 0 1 "
                                + LocalDate.now(ZoneOffset.UTC).plusMonths(6).getMonthValue() + " *",
                        "inlay.cluster.lease=15s",
                        "inlay.host-address=127.0.0.1")
                .properties(properties)
                .run("--inlay.isolated=false", "--HOME=" + home));
    }

    public static void eventually(Runnable assertion) {
        await().atMost(LIMIT).pollDelay(Duration.ZERO).pollInSameThread().untilAsserted(assertion::run);
    }

    public <T> T bean(Class<T> type) {
        return context.getBean(type);
    }

    public BlockingJobClient jobs() {
        return bean(JobClient.class).blocking();
    }

    public BlockingWorkflowClient workflows() {
        return bean(WorkflowClient.class).blocking();
    }

    public Notes notes() {
        return bean(Notes.class);
    }

    public List<FailedTrigger> failedTriggers() {
        return bean(InlayRuntime.class)
                .client(FailedTriggers.class)
                .list(FailedTriggers.MAX_LISTED)
                .block(LIMIT)
                .triggers();
    }

    /** Does what the other members do to one that has not renewed its lease. */
    public void expel() {
        assertThat(bean(JdbcTemplate.class).update("DELETE FROM inlay_cluster_scheduler_replicas"))
                .isOne();
    }

    @Override
    public void close() {
        context.close();
    }
}
