package com.example.harbor;

import static com.example.harbor.Harbor.DONE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.example.harbor.Harbor.Cart;
import com.example.harbor.Harbor.Work;
import com.example.runs.Server;
import dev.inlay.actor.ActorClient;
import dev.inlay.job.BlockingJobClient;
import dev.inlay.job.OnDuplicate;
import dev.inlay.job.TaskOptions;
import dev.inlay.job.TaskQuery;
import dev.inlay.job.TaskState;
import dev.inlay.pubsub.BlockingPublishClient;
import dev.inlay.pubsub.CloudEvent;
import dev.inlay.spring.outbox.Inbox;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.support.TransactionTemplate;

/** What was accepted is handled, what was withdrawn is not, and trouble in one place stays there. */
@Tag("slow")
abstract class DeliveryTests {

    /** Below the timeout of a statement, after which a blocked instance would go on by itself. */
    private static final Duration LIMIT = Duration.ofSeconds(15);

    private final Server server;
    private final String url;

    @TempDir
    Path home;

    DeliveryTests(Server server) {
        this.server = server;
        this.url = server.newDatabase();
    }

    @BeforeEach
    void reset() {
        DONE.clear();
        Harbor.isSlow = true;
    }

    private static void awaitDone(String... expected) {
        await().atMost(LIMIT).untilAsserted(() -> assertThat(DONE).contains(expected));
    }

    private static BlockingJobClient jobs(ConfigurableApplicationContext app) {
        return app.getBean(BlockingJobClient.class);
    }

    private static void commit(ConfigurableApplicationContext app, Runnable work) {
        app.getBean(TransactionTemplate.class).executeWithoutResult(_ -> work.run());
    }

    @Test
    void a_reminder_or_timer_that_is_changed_while_it_waits_for_its_turn_does_not_fire() throws Exception {
        try (var app = Harbor.start(home, url);
                ExecutorService callers = Executors.newVirtualThreadPerTaskExecutor()) {
            List<Callable<Object>> calls = List.of("deleted", "replaced", "kept").stream()
                    .<Callable<Object>>map(how -> () -> {
                        Cart cart = app.getBean(ActorClient.class).proxy(Cart.class, how);
                        cart.begin();
                        cart.change(how);
                        return how;
                    })
                    .toList();
            for (Future<Object> call : callers.invokeAll(calls)) {
                call.get();
            }

            await().atMost(LIMIT)
                    .during(Duration.ofSeconds(2))
                    .untilAsserted(() -> assertThat(DONE).containsExactlyInAnyOrder("reminder kept", "timer kept"));
        }
    }

    @Test
    void the_locked_row_of_one_task_holds_up_only_its_key() throws SQLException {
        TaskOptions later = TaskOptions.after(Duration.ofDays(1)).withKey("frozen");
        try (var app = Harbor.start(home, url);
                Connection frozen = DriverManager.getConnection(url)) {
            String task = jobs(app).enqueue(Work.class, work -> work.note("first"), later);
            String key = app.getBean(JdbcTemplate.class)
                    .queryForObject(
                            "select job_key from inlay_cluster_jobs where job_key like ?", String.class, "%" + task);
            frozen.setAutoCommit(false);
            try (var delete = frozen.prepareStatement("delete from inlay_cluster_jobs where job_key = ?")) {
                delete.setString(1, key);
                assertThat(delete.executeUpdate()).isOne();
            }

            for (OnDuplicate choice : List.of(OnDuplicate.DROP, OnDuplicate.REPLACE)) {
                TaskOptions now = TaskOptions.now().onDuplicate(choice);
                commit(app, () -> {
                    jobs(app).enqueue(Work.class, work -> work.note("frozen " + choice), now.withKey("frozen"));
                    jobs(app).enqueue(Work.class, work -> work.note("other " + choice), now.withKey(choice.name()));
                });
                awaitDone("other " + choice);
            }
            TaskOptions replacing = TaskOptions.now().withKey("frozen").onDuplicate(OnDuplicate.REPLACE);
            CompletableFuture<String> waiting = CompletableFuture.supplyAsync(
                    () -> jobs(app).enqueue(Work.class, work -> work.note("frozen REPLACE"), replacing));
            await().during(Duration.ofSeconds(1)).until(() -> !waiting.isDone());
            jobs(app).enqueue(Work.class, work -> work.note("without key"));
            awaitDone("without key");

            frozen.commit();
            assertThat(waiting).succeedsWithin(LIMIT);
            awaitDone("frozen REPLACE");
            assertThat(DONE).doesNotContain("frozen DROP");
        }
    }

    @Test
    void a_timeout_on_a_virtual_thread_ends_its_statement_and_frees_its_rows() {
        try (var app = Harbor.start(home, url, "--spring.threads.virtual.enabled=true")) {
            JdbcTemplate database =
                    new JdbcTemplate(app.getBean(JdbcTemplate.class).getDataSource());
            database.execute("create table reports (runs int)");
            database.update("insert into reports values (0)");
            String slow =
                    server == Server.POSTGRESQL ? "select pg_sleep(100)" : "select benchmark(9999999999, md5('a'))";

            jobs(app).enqueue(Work.class, work -> work.report(slow));
            awaitDone("report");

            database.setQueryTimeout((int) LIMIT.toSeconds());
            assertThat(database.queryForObject("select runs from reports for update", Integer.class))
                    .isZero();
        }
    }

    @Test
    void a_retry_on_a_virtual_thread_waits_for_a_statement_outside_a_transaction() {
        try (var app = Harbor.start(home, url, "--spring.threads.virtual.enabled=true")) {
            app.getBean(JdbcTemplate.class).execute("create table archive (id int)");
            String slow =
                    "insert into archive select " + (server == Server.POSTGRESQL ? "1 from pg_sleep(3)" : "sleep(3)");

            jobs(app).enqueue(Work.class, work -> work.archive(slow));

            awaitDone("began after 0", "began after 1");
        }
    }

    @Test
    void an_instance_whose_workers_are_busy_leaves_tasks_to_an_idle_one() {
        try (var busy = Harbor.start(home, url, "--inlay.jobs.workers=1")) {
            jobs(busy).enqueue(Work.class, work -> work.export("archive"));
            awaitDone("began archive");
            jobs(busy).enqueue(Work.class, work -> work.note("early"));

            try (var _ = Harbor.start(home, url)) {
                jobs(busy).enqueue(Work.class, work -> work.note("late"));
                awaitDone("early", "late");
            }

            jobs(busy).enqueue(Work.class, work -> work.note("afterwards"));
            Harbor.isSlow = false;
            awaitDone("afterwards");
        }
    }

    @Test
    void a_task_that_is_cut_off_is_repeated_before_its_successor_or_kept_beside_a_duplicate() {
        TaskOptions replacing = TaskOptions.now().withKey("export").onDuplicate(OnDuplicate.REPLACE);
        try (var old = Harbor.start(home, url)) {
            jobs(old)
                    .enqueue(Work.class, work -> work.page(1), TaskOptions.now().withKey("import"));
            jobs(old).enqueue(Work.class, work -> work.export("monday"), replacing);
            awaitDone("began page 1", "began monday");
            jobs(old).enqueue(Work.class, work -> work.export("tuesday"), replacing);
        }
        Harbor.isSlow = false;

        try (var next = Harbor.start(home, url)) {
            awaitDone("page 2", "tuesday");
            assertThat(DONE).containsSubsequence("page 1", "page 2").containsOnlyOnce("page 2");
            assertThat(jobs(next).search(TaskQuery.inState(TaskState.FAILED)).tasks())
                    .singleElement()
                    .satisfies(task -> assertThat(task.arguments()).contains("monday"));
        }
    }

    @Test
    void the_first_subscriber_gets_earlier_events_and_its_inbox_tells_topics_apart() {
        CloudEvent<String> order = new CloudEvent<>("1", "shop", "order", null, null, "tea", Map.of());
        CloudEvent<String> known = new CloudEvent<>("2", "shop", "order", null, null, "jam", Map.of());
        try (var shop = Harbor.start(home, url, "--spring.application.name=shop")) {
            BlockingPublishClient events = shop.getBean(BlockingPublishClient.class);
            events.publish("pubsub", "placed", order);

            try (var harbor = Harbor.start(home, url, "--harbor.listens=true")) {
                awaitDone("placed tea true");
                events.publish("pubsub", "paid", order);
                awaitDone("paid tea true");
                events.publish("pubsub", "paid", order);
                awaitDone("paid tea false");

                // As a release without topics in its inbox has recorded it.
                commit(harbor, () -> harbor.getBean(Inbox.class).firstTime("shop/2"));
                events.publish("pubsub", "placed", known);
                awaitDone("placed jam false");
            }
        }
    }
}
