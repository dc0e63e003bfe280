package dev.inlay.spring.outbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.zaxxer.hikari.HikariDataSource;
import dev.inlay.InlayRuntime;
import dev.inlay.job.BlockingJobClient;
import dev.inlay.job.Durable;
import dev.inlay.job.Job;
import dev.inlay.job.JobClient;
import dev.inlay.job.JobOptions;
import dev.inlay.job.OnDuplicate;
import dev.inlay.job.ScheduledJob;
import dev.inlay.job.TaskOptions;
import dev.inlay.job.TaskReceipt;
import dev.inlay.job.TaskReceipt.Outcome;
import dev.inlay.job.internal.JobChanges;
import dev.inlay.job.internal.trigger.TaskNames;
import dev.inlay.pubsub.PublishRequest;
import io.r2dbc.spi.ConnectionFactory;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import jakarta.persistence.EntityManagerFactory;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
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
import org.springframework.r2dbc.connection.R2dbcTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.reactive.TransactionalOperator;
import org.springframework.transaction.support.DefaultTransactionDefinition;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Background tasks in transactions on PostgreSQL. Both applications have JPA with a pool of one connection, and R2DBC. */
@Tag("slow")
class TaskTransactionTests {

    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final TaskOptions LATER = TaskOptions.after(Duration.ofDays(1));
    private static final ThreadLocal<String> TENANT = new ThreadLocal<>();
    private static final Queue<String> RUNS = new ConcurrentLinkedQueue<>();

    @TempDir
    static Path home;

    private static EmbeddedPostgres postgres;
    private static Shop cluster;
    private static Shop alone;

    static class Mails {
        private static volatile Consumer<String> afterSend = text -> {};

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

    private record Shop(String name, ConfigurableApplicationContext context) {

        static Shop start(String name, String property) {
            new JdbcTemplate(database("postgres")).execute("create database " + name);
            return new Shop(
                    name,
                    new SpringApplicationBuilder(Application.class)
                            .web(WebApplicationType.NONE)
                            .run(
                                    property,
                                    "--spring.application.name=" + name,
                                    "--spring.datasource.url=" + postgres.getJdbcUrl("postgres", name),
                                    "--spring.r2dbc.url=r2dbc:postgresql://postgres@localhost:" + postgres.getPort()
                                            + "/" + name,
                                    "--inlay.background.context.mdc=user",
                                    "--inlay.host-address=127.0.0.1",
                                    "--inlay.isolated=false",
                                    "--HOME=" + home));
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

    private static DataSource database(String name) {
        return postgres.getDatabase("postgres", name);
    }

    @BeforeAll
    static void start() throws IOException {
        postgres = EmbeddedPostgres.builder().setPGStartupWait(LIMIT).start();
        cluster = Shop.start("cluster", "--inlay.cluster.store=postgresql");
        alone = Shop.start("alone", "--inlay.outbox.jobs=true");
        cluster.inJpa(status -> cluster.send("first"));
        cluster.assertRuns("first");
        assertThat(cluster.sql().queryForList("select 1 from pg_tables where tablename like '%outbox%'"))
                .as("a cluster needs no outbox")
                .isEmpty();
        RUNS.clear();
    }

    @AfterAll
    static void stop() throws IOException {
        shops().filter(Objects::nonNull).forEach(shop -> shop.context().close());
        postgres.close();
    }

    @AfterEach
    void reset() {
        TENANT.remove();
        MDC.clear();
        RUNS.clear();
    }

    static Stream<Shop> shops() {
        return Stream.of(cluster, alone);
    }

    @ParameterizedTest
    @MethodSource("shops")
    void a_task_runs_with_its_context_if_and_only_if_its_transaction_commits(Shop shop) {
        MDC.put("user", " by ann");
        shop.inJpa(status -> {
            shop.send("rolled back");
            shop.client().immediately().blocking().enqueue(Mails.class, mails -> mails.send("at once"));
            status.setRollbackOnly();
        });
        shop.inJpa(status -> {
            shop.send("now");
            shop.send("soon", TaskOptions.after(Duration.ofMillis(200)));
            shop.send("tomorrow", LATER);
            shop.jobs().schedule("named", JobOptions.after(Duration.ZERO));
        });
        MDC.clear();

        shop.assertRuns("at once by ann", "now by ann", "soon by ann", "named by ann");
    }

    @ParameterizedTest
    @MethodSource("shops")
    void a_savepoint_and_an_inner_transaction_have_their_own_tasks(Shop shop) {
        TENANT.set(shop.name());
        shop.inJdbc(TransactionDefinition.PROPAGATION_REQUIRED, outer -> {
            shop.inJdbc(TransactionDefinition.PROPAGATION_NESTED, nested -> {
                shop.send("rolled back", TaskOptions.now().withKey("same"));
                shop.inJdbc(
                        TransactionDefinition.PROPAGATION_REQUIRES_NEW,
                        inner -> shop.send("inner", TaskOptions.now().withKey("same")));
                nested.setRollbackOnly();
            });
            shop.send("outer");
        });

        shop.assertRuns("inner", "outer");
    }

    @ParameterizedTest
    @MethodSource("shops")
    void a_task_is_enqueued_at_once_in_a_read_only_transaction_and_after_the_commit(Shop shop) {
        TransactionTemplate reading = new TransactionTemplate(shop.context().getBean(JpaTransactionManager.class));
        reading.setReadOnly(true);
        reading.executeWithoutResult(status -> shop.send("reading"));
        shop.inJpa(
                status -> TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                    @Override
                    public void afterCommit() {
                        shop.send("committed");
                    }
                }));

        shop.assertRuns("reading", "committed");
    }

    @ParameterizedTest
    @MethodSource("shops")
    void an_open_transaction_does_not_block_its_key_and_a_duplicate_does_not_abort_it(Shop shop) {
        shop.inJpa(status -> {
            shop.sql().execute("set transaction isolation level repeatable read");
            shop.send("duplicate", TaskOptions.now().withKey("taken"));
            shop.client()
                    .immediately()
                    .blocking()
                    .enqueue(Mails.class, mails -> mails.send("winner"), LATER.withKey("taken"));
            shop.send("duplicate", TaskOptions.now().withKey("taken"));
            shop.send("other", TaskOptions.now().withKey("other"));
        });

        shop.assertRuns("other");
    }

    @ParameterizedTest
    @MethodSource("shops")
    void a_duplicate_is_predicted_in_the_transaction_and_decided_after_its_commit(Shop shop) {
        TaskOptions replace = TaskOptions.now().withKey("replaced").onDuplicate(OnDuplicate.REPLACE);
        shop.send("old", LATER.withKey("replaced"));
        shop.send("kept", LATER.withKey("kept"));

        shop.inJpa(status -> {
            shop.send("rolled back", replace);
            status.setRollbackOnly();
        });
        shop.inJpa(status -> {
            assertThat(Stream.of(
                                    LATER.withKey("replaced").onDuplicate(OnDuplicate.REPLACE),
                                    TaskOptions.now().withKey("kept").onDuplicate(OnDuplicate.RUN_AGAIN),
                                    TaskOptions.now().withKey("kept").withConcurrencyKey("a"),
                                    LATER.withKey("new"))
                            .map(options -> shop.jobs().submit(Mails.class, mails -> mails.send("never"), options)))
                    .allMatch(TaskReceipt::isProvisional)
                    .extracting(TaskReceipt::outcome)
                    .containsExactly(Outcome.REPLACED, Outcome.DROPPED, Outcome.DROPPED, Outcome.ENQUEUED);
            shop.send("latest", replace.withConcurrencyKey("a"));
            shop.jobs().enqueueAll(Mails.class, List.of("a", "b"), Mails::send, TaskOptions.now()::withConcurrencyKey);
        });

        shop.assertRuns("latest", "a", "b");
    }

    @ParameterizedTest
    @MethodSource("shops")
    void a_running_task_is_followed_by_the_task_that_it_commits_under_its_own_key(Shop shop) {
        TaskOptions again = TaskOptions.now().withKey("chain").onDuplicate(OnDuplicate.RUN_AGAIN);
        Mails.afterSend = text -> {
            if (text.equals("first round")) {
                shop.inJpa(status -> shop.send("second round", again));
                await().atMost(LIMIT).until(() -> isStored(shop, "second round"));
            }
        };

        shop.send("first round", again);

        shop.assertRuns("first round", "second round");
    }

    private static boolean isStored(Shop shop, String text) {
        ScheduledJob task = shop.jobs().get(TaskNames.of("Mails.send", "chain"));
        return task != null && List.of(text).equals(task.data(List.class));
    }

    @ParameterizedTest
    @MethodSource("shops")
    void the_items_of_a_jdbc_transaction_are_stored_in_chunks_while_they_are_read(Shop shop) {
        List<String> texts =
                IntStream.range(0, 1_100).mapToObj(Integer::toString).toList();
        String stored = "select count(*) from " + (shop.equals(cluster) ? "inlay_cluster_jobs" : "inlay_outbox");
        shop.inJpa(status -> shop.jobs().enqueueAll(Mails.class, texts, Mails::send, text -> {
            if (text.equals("1099")) {
                assertThat(shop.sql().queryForObject(stored, Long.class)).isGreaterThanOrEqualTo(1_000);
            }
            return text.endsWith("0") ? TaskOptions.now() : TaskOptions.now().withKey(text);
        }));

        shop.assertRuns(texts.toArray(String[]::new));
    }

    @ParameterizedTest
    @MethodSource("shops")
    void tasks_are_part_of_a_reactive_transaction(Shop shop) {
        TransactionalOperator transaction = TransactionalOperator.create(
                new R2dbcTransactionManager(shop.context().getBean(ConnectionFactory.class)));
        Mono<Void> tasks = shop.client()
                .enqueue(Mails.class, mails -> mails.send("one"))
                .then(shop.client().enqueueAll(Mails.class, List.of("two", "three"), Mails::send));

        transaction
                .execute(status -> tasks.doOnSuccess(done -> status.setRollbackOnly()))
                .blockLast(LIMIT);
        transaction.transactional(tasks).block(LIMIT);

        shop.assertRuns("one", "two", "three");
    }

    @Test
    void a_tenant_with_its_own_schema_reaches_the_jobs_and_finds_its_task_right_after_the_commit() {
        AtomicReference<String> name = new AtomicReference<>("");
        cluster.inJpa(status -> {
            cluster.sql().execute("set local search_path = tenant");
            name.set(cluster.send("found", LATER.withKey("found")));
        });

        assertThat(cluster.jobs().runNow(String.valueOf(name.get()))).isTrue();
        cluster.assertRuns("found");
    }

    @Test
    void tasks_run_although_their_instance_has_not_seen_the_commit() {
        cluster.inJpa(status -> {
            cluster.send("plain");
            cluster.send("keyed", TaskOptions.now().withKey("crash"));
            cluster.send("duplicate", TaskOptions.now().withKey("crash"));
            cluster.send(
                    "chosen",
                    TaskOptions.now()
                            .withKey("choice")
                            .onDuplicate(OnDuplicate.REPLACE)
                            .withConcurrencyKey("a"));
            cluster.sql().execute("commit");
            status.setRollbackOnly();
        });

        cluster.assertRuns("plain", "keyed", "chosen");
    }

    @Test
    void a_task_is_refused_in_the_database_of_a_tenant() {
        TENANT.set("postgres");
        assertThatThrownBy(() -> cluster.inJpa(status -> cluster.send("refused")))
                .isInstanceOf(MissingTableException.class);
        TENANT.set("alone");
        assertThatThrownBy(() -> cluster.inJpa(status -> cluster.send("refused")))
                .hasMessageContainingAll("routed to a database", "immediately()");
    }

    @ParameterizedTest
    @MethodSource("shops")
    void a_task_is_refused_in_a_transaction_of_an_unknown_resource(Shop shop) {
        TransactionTemplate unknown = new TransactionTemplate(new JdbcTransactionManager(database("postgres")));

        assertThatThrownBy(() -> unknown.executeWithoutResult(status -> shop.send("refused")))
                .hasMessageContainingAll("a transaction manager that is a bean", "immediately()");
    }

    @Test
    void the_tasks_of_an_actor_wait_for_the_commit_of_its_turn() {
        JobChanges changes = cluster.context().getBean(InlayRuntime.class).client(JobChanges.class);
        List<PublishRequest> turn = new ArrayList<>();

        changes.client((topic, change) -> Mono.just(turn.add(change.get())))
                .blocking()
                .enqueueAll(Mails.class, List.of("a", "b"), Mails::send);
        cluster.assertRuns();
        Flux.fromIterable(turn).concatMap(changes.orElse(event -> Mono.empty())).blockLast(LIMIT);

        cluster.assertRuns("a", "b");
    }

    @Test
    void a_deletion_that_later_tasks_would_overtake_is_refused() {
        String name = cluster.send("kept", LATER);

        assertThatThrownBy(() -> cluster.inJpa(status -> cluster.jobs().delete(name)))
                .hasMessageContaining("cure: call cancel");
        assertThat(cluster.jobs().status(name)).isNotNull();
        cluster.jobs().delete(name);
        assertThat(cluster.jobs().status(name)).isNull();
    }

    @ParameterizedTest
    @MethodSource("shops")
    void a_task_is_neither_found_nor_run_before_the_commit(Shop shop) {
        shop.inJpa(status -> {
            String name = shop.send("committed", TaskOptions.now());
            shop.client().immediately().blocking().enqueue(Mails.class, mails -> mails.send("at once"));
            await().atMost(LIMIT).until(() -> !RUNS.isEmpty());

            assertThat(shop.jobs().status(name)).isNull();
            assertThat(shop.jobs().cancel(name)).isFalse();
            assertThat(RUNS).containsExactly("at once");
        });

        shop.assertRuns("at once", "committed");
    }

    @ParameterizedTest
    @MethodSource("shops")
    void the_arguments_of_a_task_in_a_transaction_have_at_most_512_kib(Shop shop) {
        String largest = "x".repeat(512 * 1024 - "[\"\"]".length());

        shop.inJpa(status -> {
            assertThatThrownBy(() -> shop.send(largest + "x"))
                    .hasMessageContaining("at most")
                    .hasMessageNotContaining("xxx");
            shop.send(largest);
        });

        shop.assertRuns(largest);
    }

    @Test
    void a_user_who_may_not_insert_jobs_enqueues_through_the_outbox() {
        // Each transaction of a tenant has a new connection, so the role ends with it.
        TENANT.set("cluster");
        cluster.sql()
                .execute(
                        "create role clerk; grant all on all tables in schema public to clerk;"
                                + " alter default privileges grant all on tables to clerk; revoke insert on inlay_cluster_jobs from clerk");

        cluster.inJpa(status -> {
            cluster.sql().execute("set role clerk");
            cluster.send("relayed");
            assertThat(cluster.sql().queryForList("select pubsub from inlay_outbox", String.class))
                    .containsExactly("inlay:tasks");
        });

        cluster.assertRuns("relayed");
    }
}
