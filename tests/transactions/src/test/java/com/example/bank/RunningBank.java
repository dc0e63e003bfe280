package com.example.bank;

import static java.util.Objects.requireNonNull;

import dev.inlay.InlayRuntime;
import dev.inlay.internal.workflow.typed.activity.ExactlyOnce;
import dev.inlay.internal.workflow.typed.client.WorkflowOutbox;
import dev.inlay.job.JobClient;
import dev.inlay.spring.internal.dashboard.DashboardApi;
import dev.inlay.spring.internal.outbox.OutboxLifecycle;
import dev.inlay.spring.internal.workflow.ActivityTransactions;
import dev.inlay.time.TimeSource;
import dev.inlay.workflow.StartOptions;
import dev.inlay.workflow.WorkflowClient;
import io.r2dbc.spi.Connection;
import io.r2dbc.spi.ConnectionFactory;
import jakarta.persistence.EntityManagerFactory;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.orm.jpa.SharedEntityManagerCreator;
import org.springframework.r2dbc.core.DatabaseClient;
import org.springframework.transaction.reactive.TransactionalOperator;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/** The {@link Bank} with a pool of two connections. Its transactions and activities have the same form for all drivers. */
public final class RunningBank implements AutoCloseable {

    public static final Duration LIMIT = Duration.ofSeconds(60);

    /** With the auto-configurations that it must not have, of both generations of Spring Boot. */
    public enum Driver {
        JPA("autoconfigure.r2dbc.R2dbcAutoConfiguration", "r2dbc.autoconfigure.R2dbcAutoConfiguration"),
        JDBC(
                "autoconfigure.r2dbc.R2dbcAutoConfiguration",
                "r2dbc.autoconfigure.R2dbcAutoConfiguration",
                "autoconfigure.orm.jpa.HibernateJpaAutoConfiguration",
                "hibernate.autoconfigure.HibernateJpaAutoConfiguration"),
        R2DBC;

        private final String excluded;

        Driver(String... names) {
            this.excluded = Stream.of(names)
                    .map(name -> "org.springframework.boot." + name)
                    .collect(Collectors.joining(","));
        }
    }

    public final WorkflowClient workflows;

    /** Has connections of its own, and sees what is committed. */
    public final JdbcTemplate admin;

    private final Driver driver;
    private final ConfigurableApplicationContext context;
    private final Bank.Desk desk;

    /** @param url of JDBC, with the user */
    public RunningBank(Driver driver, String url, Path home, String... properties) {
        this.driver = driver;
        this.admin = new JdbcTemplate(new DriverManagerDataSource(url));
        admin.execute("CREATE TABLE bookings (id VARCHAR(100) PRIMARY KEY)");
        List<String> arguments = new ArrayList<>(List.of(
                "--spring.application.name=bank",
                "--spring.main.banner-mode=off",
                "--spring.autoconfigure.exclude=" + driver.excluded,
                "--spring.data.jpa.repositories.enabled=false",
                "--spring.data.r2dbc.repositories.enabled=false",
                "--spring.datasource.hikari.maximum-pool-size=2",
                "--spring.r2dbc.pool.initial-size=1",
                "--spring.r2dbc.pool.max-size=2",
                "--HOME=" + home,
                "--inlay.host-address=127.0.0.1",
                "--inlay.outbox.poll-interval=200ms",
                "--inlay.components.pubsub.type=pubsub.in-memory",
                "--inlay.components.statestore.type=state.in-memory",
                "--inlay.components.statestore.metadata.actorStateStore=true"));
        arguments.addAll(
                isReactive()
                        ? List.of(
                                "--spring.profiles.active=r2dbc",
                                "--spring.r2dbc.url="
                                        + url.replaceFirst("jdbc:(.*//)(.*)\\?user=(.*)", "r2dbc:$1$3@$2"))
                        : List.of("--spring.datasource.url=" + url));
        arguments.addAll(List.of(properties));
        if (!arguments.contains("--inlay.isolated=true")) {
            // Otherwise starts and signals would not go through the table.
            arguments.add("--inlay.isolated=false");
        }
        this.context = new SpringApplicationBuilder(Bank.class)
                .web(WebApplicationType.NONE)
                .run(arguments.toArray(String[]::new));
        this.workflows = context.getBean(WorkflowClient.class);
        this.desk = context.getBean(Bank.Desk.class);
    }

    private boolean isReactive() {
        return driver == Driver.R2DBC;
    }

    /** One after the other, with the last value of any. With JDBC and JPA, each begins on the thread of the transaction. */
    public Mono<Object> steps(Mono<?>... steps) {
        return Flux.fromArray(steps)
                .<Object>concatMap(step -> isReactive() ? step : Mono.fromCallable(step::block))
                .reduce((earlier, later) -> later);
    }

    public void commit(Mono<?>... steps) {
        if (isReactive()) {
            context.getBean(TransactionalOperator.class)
                    .transactional(steps(steps))
                    .block(LIMIT);
        } else {
            context.getBean(TransactionTemplate.class)
                    .executeWithoutResult(status -> steps(steps).block(LIMIT));
        }
    }

    public void rollBack(Mono<?>... steps) {
        if (isReactive()) {
            context.getBean(TransactionalOperator.class)
                    .execute(status -> steps(steps).doOnSuccess(last -> status.setRollbackOnly()))
                    .blockLast(LIMIT);
        } else {
            context.getBean(TransactionTemplate.class).executeWithoutResult(status -> {
                steps(steps).block(LIMIT);
                status.setRollbackOnly();
            });
        }
    }

    /** A statement of the application. */
    public Mono<Void> sql(String statement) {
        return isReactive()
                ? context.getBean(DatabaseClient.class).sql(statement).then()
                : Mono.fromRunnable(() -> context.getBean(JdbcTemplate.class).execute(statement));
    }

    /** Adds a row. JPA writes it only at the commit. */
    public Mono<Void> book(String id) {
        return driver != Driver.JPA
                ? sql("INSERT INTO bookings VALUES ('" + id + "')")
                : Mono.fromRunnable(() -> {
                    Bank.Booking booking = new Bank.Booking();
                    booking.id = id;
                    SharedEntityManagerCreator.createSharedEntityManager(context.getBean(EntityManagerFactory.class))
                            .persist(booking);
                });
    }

    public List<String> bookings(String prefix) {
        return admin.queryForList("SELECT id FROM bookings WHERE id LIKE ?", String.class, prefix + "%");
    }

    public Mono<Void> publish(String event) {
        return desk.publish.publish("pubsub", "bookings", event);
    }

    public JobClient jobs() {
        return context.getBean(JobClient.class);
    }

    public List<String> events() {
        return desk.events;
    }

    /** A step that holds its transaction open. */
    public Mono<?> waitFor(CompletableFuture<?> release) {
        return isReactive() ? Mono.fromFuture(release, true) : Mono.fromCallable(release::get);
    }

    /** A step that takes some time, also if it is interrupted. */
    public Mono<?> takeTime(Duration time) {
        Mono<Long> delay = Mono.delay(time);
        return isReactive() ? delay : Mono.fromCallable(() -> delay.toFuture().join());
    }

    /** Makes the commit of the transaction look as if it had failed, as when its reply is lost. */
    public Mono<Void> failAfterCommit() {
        RuntimeException lost = new IllegalStateException("the reply is lost");
        if (isReactive()) {
            return org.springframework.transaction.reactive.TransactionSynchronizationManager.forCurrentTransaction()
                    .doOnNext(transaction -> transaction.registerSynchronization(
                            new org.springframework.transaction.reactive.TransactionSynchronization() {
                                @Override
                                public Mono<Void> afterCommit() {
                                    return Mono.error(lost);
                                }
                            }))
                    .then();
        }
        return Mono.fromRunnable(
                () -> TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                    @Override
                    public void afterCommit() {
                        throw lost;
                    }
                }));
    }

    /** Starts an {@link Errand} whose activity takes these steps, in up to three attempts. */
    public Mono<String> errand(StartOptions options, Mono<?>... steps) {
        desk.work.put(options.id(), steps(steps));
        return workflows.start(Errand.class, options, errand -> errand.run(isReactive(), false));
    }

    public Mono<String> errand(String id, Mono<?>... steps) {
        return errand(StartOptions.withId(id), steps);
    }

    /** The same with one attempt, which has 100 ms. */
    public Mono<String> hurriedErrand(String id, Mono<?>... steps) {
        desk.work.put(id, steps(steps));
        return workflows.start(Errand.class, id, errand -> errand.run(isReactive(), true));
    }

    /** Starts a {@link StrictErrand}, which is not for R2DBC. */
    public Mono<String> strictErrand(String id, Mono<?>... steps) {
        desk.work.put(id, steps(steps));
        return workflows.start(StrictErrand.class, id, errand -> errand.run(id));
    }

    public String result(String id) {
        return requireNonNull(workflows.result(id, String.class).block(LIMIT));
    }

    /** The result of a workflow that is started outside of a transaction. */
    public String result(Mono<String> start) {
        return result(requireNonNull(start.block(LIMIT)));
    }

    /** An attempt as any instance would make it, whatever the history of a workflow says. */
    public Mono<String> attempt(String key, int taskId, Mono<?>... steps) {
        return exactlyOnce()
                .run(key, taskId, null, steps(steps).map(String::valueOf).defaultIfEmpty(""))
                .subscribeOn(Schedulers.boundedElastic());
    }

    /** What an instance does when an attempt has failed or timed out. Has the result if one has committed. */
    public Mono<String> abandon(String key, int taskId) {
        return exactlyOnce().abandon(key, taskId).subscribeOn(Schedulers.boundedElastic());
    }

    private ExactlyOnce exactlyOnce() {
        Class<?> teller = isReactive() ? Bank.R2dbcTeller.class : Bank.JdbcTeller.class;
        try {
            return requireNonNull(
                    context.getBean(ActivityTransactions.class).of(teller, teller.getMethod("perform", String.class)));
        } catch (NoSuchMethodException e) {
            throw new AssertionError(e);
        }
    }

    public boolean mayWaitInOutbox(String id) {
        return requireNonNull(context.getBean(WorkflowOutbox.class).mayHave(id).block(LIMIT));
    }

    public Object pool() {
        return isReactive() ? context.getBean(ConnectionFactory.class) : context.getBean(DataSource.class);
    }

    /** Leaves the pool with one connection, until the result is closed. */
    public AutoCloseable takeConnection() throws SQLException {
        if (pool() instanceof DataSource source) {
            return source.getConnection();
        }
        Connection connection =
                requireNonNull(Mono.from(((ConnectionFactory) pool()).create()).block(LIMIT));
        return () -> Mono.from(connection.close()).block(LIMIT);
    }

    public DashboardApi dashboard() {
        return new DashboardApi(
                context.getBean(InlayRuntime.class), context.getBean(OutboxLifecycle.class), true, TimeSource.system());
    }

    @Override
    public void close() {
        context.close();
    }
}
