package com.example.ledger;

import dev.inlay.InlayRuntime;
import dev.inlay.state.StateClient;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.r2dbc.core.DatabaseClient;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.ReactiveTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.reactive.TransactionalOperator;
import org.springframework.transaction.support.TransactionTemplate;
import reactor.core.publisher.Mono;

/** The {@link Ledger} with a database of its own. Its transactions have the same form for all drivers. */
final class RunningLedger implements AutoCloseable {

    /** With the auto-configurations that it must not have, of both generations of Spring Boot. */
    enum Driver {
        JPA("autoconfigure.r2dbc.R2dbcAutoConfiguration", "r2dbc.autoconfigure.R2dbcAutoConfiguration"),
        JDBC(
                "autoconfigure.r2dbc.R2dbcAutoConfiguration",
                "r2dbc.autoconfigure.R2dbcAutoConfiguration",
                "autoconfigure.orm.jpa.HibernateJpaAutoConfiguration",
                "autoconfigure.data.jpa.JpaRepositoriesAutoConfiguration",
                "hibernate.autoconfigure.HibernateJpaAutoConfiguration",
                "data.jpa.autoconfigure.DataJpaRepositoriesAutoConfiguration"),
        R2DBC;

        private final String excluded;

        Driver(String... names) {
            this.excluded = Stream.of(names)
                    .map(name -> "org.springframework.boot." + name)
                    .collect(Collectors.joining(","));
        }
    }

    final StateClient state;

    /** Sees what is committed. */
    final StateClient outside;

    final JdbcTemplate admin;
    final boolean isV1;
    final boolean isPostgres;
    private final Driver driver;
    private final ConfigurableApplicationContext context;

    RunningLedger(EmbeddedPostgres server, String database, Driver driver, String version, String... properties) {
        this(createDatabase(server, database), driver, "state.postgresql", version, properties);
    }

    private static String createDatabase(EmbeddedPostgres server, String database) {
        new JdbcTemplate(server.getPostgresDatabase()).execute("create database " + database);
        return server.getJdbcUrl("postgres", database);
    }

    RunningLedger(String url, Driver driver, String type, String version, String... properties) {
        this.admin = new JdbcTemplate(new DriverManagerDataSource(url));
        admin.execute("create table entries (id varchar(100) primary key)");
        List<String> arguments = new ArrayList<>(List.of(
                "--spring.application.name=ledger",
                "--spring.main.banner-mode=off",
                "--spring.autoconfigure.exclude=" + driver.excluded,
                driver == Driver.R2DBC
                        ? "--spring.r2dbc.url=" + url.replaceFirst("jdbc:(.*//)(.*)\\?.*", "r2dbc:$1postgres@$2")
                        : "--spring.datasource.url=" + url,
                "--inlay.isolated=true",
                "--inlay.components.statestore.type=" + type,
                "--inlay.components.statestore.metadata.actorStateStore=true",
                "--inlay.components.statestore.init-timeout=60s",
                "--inlay.components.statestore.version=" + version));
        arguments.addAll(List.of(properties));
        this.context = new SpringApplicationBuilder(Ledger.class)
                .web(WebApplicationType.NONE)
                .run(arguments.toArray(String[]::new));
        this.driver = driver;
        this.isPostgres = type.equals("state.postgresql");
        this.isV1 = version.equals("v1");
        this.state = bean(StateClient.class);
        this.outside = bean(InlayRuntime.class).state();
    }

    <T> T bean(Class<T> type) {
        return context.getBean(type);
    }

    boolean isReactive() {
        return driver == Driver.R2DBC;
    }

    TransactionTemplate secondDatabase() {
        return new TransactionTemplate(context.getBean("secondManager", PlatformTransactionManager.class));
    }

    <T> Mono<T> inTransaction(Mono<T> work) {
        return inTransaction(TransactionDefinition.withDefaults(), work);
    }

    <T> Mono<T> inTransaction(TransactionDefinition definition, Mono<T> work) {
        return driver == Driver.R2DBC
                ? TransactionalOperator.create(bean(ReactiveTransactionManager.class), definition)
                        .transactional(work)
                : Mono.fromCallable(() -> new TransactionTemplate(bean(PlatformTransactionManager.class), definition)
                        .execute(status -> work.block()));
    }

    /** Continues on the thread of a JDBC transaction after the call. */
    <T> Mono<T> onOwnThread(Mono<T> call) {
        return driver == Driver.R2DBC ? call : Mono.fromCallable(call::block);
    }

    /** A statement of the application. */
    Mono<Void> sql(String statement) {
        return driver == Driver.R2DBC
                ? bean(DatabaseClient.class).sql(statement).then()
                : Mono.fromRunnable(() -> bean(JdbcTemplate.class).execute(statement));
    }

    Mono<Void> insert(String id) {
        return sql("insert into entries values ('" + id + "')");
    }

    boolean hasRow(String id) {
        return !admin.queryForList("select id from entries where id = ?", id).isEmpty();
    }

    boolean hasValue(String key) {
        return outside.blocking().get(key, byte[].class).isPresent();
    }

    boolean hasStatementThatWaitsForLock() {
        return !admin.queryForList(
                        isPostgres
                                ? "select pid from pg_stat_activity where datname = current_database() and wait_event_type = 'Lock'"
                                : "select id from information_schema.processlist where db = database() and info like 'INSERT%'")
                .isEmpty();
    }

    @Override
    public void close() {
        context.close();
    }
}
