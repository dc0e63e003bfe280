package dev.inlay.brokers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.inlay.component.AppIdentity;
import dev.inlay.component.postgres.internal.PostgresClusterStoreFactory;
import dev.inlay.internal.app.JobMessages;
import dev.inlay.internal.cluster.ClusterStore;
import dev.inlay.internal.job.model.Trigger;
import dev.inlay.internal.job.scheduler.ClusterJobScheduler;
import dev.inlay.internal.job.store.JobStore;
import dev.inlay.internal.job.store.Replica;
import dev.inlay.internal.schedule.JobData;
import dev.inlay.internal.schedule.JobKey;
import dev.inlay.internal.schedule.JobScheduler;
import dev.inlay.internal.schedule.JobSpec;
import dev.inlay.internal.schedule.JobTarget;
import dev.inlay.scheduler.FailurePolicy;
import dev.inlay.testkit.component.TestManifest;
import dev.inlay.testkit.internal.job.FailedTriggerRules;
import dev.inlay.testkit.internal.job.JobMethodContract;
import dev.inlay.testkit.internal.job.TestJobs;
import dev.inlay.testkit.internal.postgres.PgBouncer;
import dev.inlay.time.TimeSource;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import reactor.core.publisher.Mono;

/** The jobs of a cluster on a real server. */
@SuppressWarnings("NullAway.Init")
class PostgresClusterJobStoreTests {

    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final Duration LEASE = Duration.ofSeconds(5);
    private static final AtomicInteger NAMES = new AtomicInteger();

    private static PostgresServer server;
    private static String database;
    private static ClusterStore shared;

    @BeforeAll
    static void startServer() throws IOException, SQLException {
        server = PostgresServer.start();
        database = server.createDatabase();
        // The store must not depend on the default.
        execute("alter database " + database + " set default_transaction_isolation = 'serializable'");
        shared = open(manifest());
    }

    @AfterAll
    static void stopServer() throws IOException {
        shared.close().block(LIMIT);
        server.close();
    }

    private static void execute(String sql) throws SQLException {
        try (Connection connection = server.database(database).getConnection();
                Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    private static TestManifest manifest() {
        return TestManifest.of(new PostgresClusterStoreFactory()).with("connectionString", server.url(database));
    }

    private static ClusterStore open(TestManifest manifest) {
        ClusterStore store = manifest.create(ClusterStore.class);
        store.init().block(LIMIT);
        return store;
    }

    private static String newName() {
        return "app" + NAMES.incrementAndGet();
    }

    /** Each test is an application of its own, among the rows of the others. */
    @Nested
    class Jobs extends FailedTriggerRules {

        private final String appId = newName();

        @Override
        protected JobStore connect() {
            return shared.jobs("default", appId);
        }

        @Override
        protected void disconnect() {}
    }

    @Nested
    class Scheduling extends JobMethodContract {

        private final JobStore jobs = shared.jobs("default", newName());

        @Override
        protected JobScheduler start() {
            return new ClusterJobScheduler(Mono.just(jobs), SHOP, LEASE, LIMIT, time);
        }

        @Override
        protected void stop() {}

        @Override
        protected void store(JobSpec job, Instant due) {
            var definition = JobMessages.write(job, dev.inlay.protocol.internal.scheduler.Job.newBuilder())
                    .clearData()
                    .build();
            jobs.create(
                            TestJobs.trigger(job.key().name(), TestJobs.ofApp(SHOP.appId()), definition, due),
                            false,
                            null,
                            true)
                    .block(LIMIT);
        }
    }

    @Test
    void applicationsShareNothingEvenUnderEqualKeys() {
        JobStore own = shared.jobs("a", "b");
        Trigger reminder = TestJobs.trigger("expire", TestJobs.ofActor("Cart", "42"), Instant.EPOCH);
        own.join("one", "").then(own.create(reminder, true, null, true)).block(LIMIT);

        for (JobStore other : List.of(shared.jobs("a", "b/"), shared.jobs("a", "bb"), shared.jobs("c", "b"))) {
            assertThat(other.join("two", "").then(other.renew()).block(LIMIT))
                    .extracting(Replica::id)
                    .containsExactly("two");
            assertThat(other.scan("", 1).block(LIMIT)).isEmpty();
            other.deleteAll(reminder.target().text()).block(LIMIT);
        }

        assertThat(own.claimed().block(LIMIT)).containsExactly(reminder);
    }

    @Test
    void aUserWithoutDdlRightsRunsJobsThroughPgBouncerAfterTheScript(@TempDir Path folder) throws Exception {
        try (InputStream script = getClass().getResourceAsStream("/dev/inlay/component/postgres/cluster.sql")) {
            execute("create user plain; create schema limited; grant usage on schema limited to plain;"
                    + " set search_path = limited; " + new String(script.readAllBytes(), StandardCharsets.UTF_8)
                    + " grant select, insert, update, delete on all tables in schema limited to plain");
        }
        try (PgBouncer pooler = new PgBouncer(server.port(), "transaction", 2, folder)) {
            ClusterStore store = open(manifest()
                    .with("user", "plain")
                    .with("port", Integer.toString(pooler.port()))
                    .with("tablePrefix", "limited.inlay_"));
            JobScheduler scheduler = new ClusterJobScheduler(
                    Mono.just(store.jobs("default", "shop")),
                    new AppIdentity("shop", ""),
                    LEASE,
                    LIMIT,
                    TimeSource.system());
            scheduler.startJobs(job -> Mono.error(new IllegalStateException("out of paper")));
            JobKey key = new JobKey(JobTarget.APPLICATION, "report");

            scheduler
                    .schedule(new JobSpec(key, null, "20ms", null, null, JobData.NONE, new FailurePolicy.Drop()), false)
                    .block(LIMIT);

            await().atMost(LIMIT)
                    .until(() -> scheduler.failedTriggers().list(1).block(LIMIT), page -> page.total() == 1);
            assertThat(store.put("member", "{}", LEASE).block(LIMIT)).isFalse();
            scheduler.close().then(store.close()).block(LIMIT);
        }
    }
}
