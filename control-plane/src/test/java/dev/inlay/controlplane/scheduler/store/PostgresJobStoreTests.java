package dev.inlay.controlplane.scheduler.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

import dev.inlay.internal.job.model.Trigger;
import dev.inlay.internal.job.store.JobStore;
import dev.inlay.internal.job.store.Replica;
import dev.inlay.internal.job.store.StoreException;
import dev.inlay.testkit.internal.component.Calls;
import dev.inlay.testkit.internal.job.FailedTriggerRules;
import dev.inlay.testkit.internal.job.TestJobs;
import dev.inlay.testkit.process.FreePorts;
import java.io.IOException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Mono;

@Tag("slow")
class PostgresJobStoreTests extends FailedTriggerRules {

    private final List<JdbcJobStore> stores = new ArrayList<>();
    private String url = "";

    @BeforeEach
    @Override
    protected void join() throws Exception {
        url = TestDatabase.create();
        super.join();
    }

    @Override
    protected JobStore connect() throws IOException, SQLException {
        JdbcJobStore store = new JdbcJobStore(url, new Properties());
        stores.add(store);
        return store;
    }

    @Test
    void connectsAgainAfterTheDatabaseHasClosedItsConnections() throws Exception {
        JobStore store = connect();
        store.join("scheduler-1", "host-1:50006").block();
        store.get("any").block();
        try (Connection other = DriverManager.getConnection(url);
                Statement statement = other.createStatement()) {
            statement.execute(
                    "select pg_terminate_backend(pid) from pg_stat_activity where datname = current_database()"
                            + " and pid <> pg_backend_pid()");
        }

        await().ignoreExceptions().until(() -> store.renew().blockOptional().isPresent());
        await().ignoreExceptions().until(() -> store.get("any").blockOptional().isEmpty());
    }

    @Test
    void renewalsAndEvictionsWaitForNoLockedRow() throws Exception {
        JobStore store = joined("scheduler-1");
        JobStore silent = joined("scheduler-2");
        joined("scheduler-3");
        Trigger trigger = TestJobs.trigger("order", TestJobs.ofApp("shop"), Instant.EPOCH);
        silent.create(trigger, true, null, true).block(Calls.TIMEOUT);

        CompletableFuture<Void> deletion;
        try (Connection other = DriverManager.getConnection(url);
                Statement statement = other.createStatement()) {
            statement.execute("begin; select from inlay_jobs for update;"
                    + " select from inlay_scheduler_replicas where id = 'scheduler-3' for update");
            deletion = store.delete(trigger.key()).toFuture();

            List<Replica> registered =
                    store.renew().blockOptional(Calls.TIMEOUT).orElseThrow();
            store.expel(registered.get(2)).block(Calls.TIMEOUT);
            store.expel(registered.get(3)).block(Calls.TIMEOUT);

            assertThat(store.renew().block(Calls.TIMEOUT))
                    .extracting(Replica::id)
                    .containsExactly("scheduler-0", "scheduler-1", "scheduler-3");
            assertThat(deletion).isNotDone();
        }
        assertThat(deletion).succeedsWithin(Calls.TIMEOUT);
    }

    @Test
    void aWriteWhoseConnectionBreaksMayBeDone() throws Exception {
        JobStore store = joined("scheduler-1");
        try (Connection other = DriverManager.getConnection(url);
                Statement statement = other.createStatement()) {
            statement.execute("begin; lock table inlay_jobs");
            CompletableFuture<Void> deletion = store.delete("any").toFuture();

            await().atMost(Calls.TIMEOUT)
                    .until(() -> statement
                            .executeQuery(
                                    "select pg_terminate_backend(pid) from pg_locks where not granted"
                                            + " and relation = 'inlay_jobs'::regclass"
                                            + " and database = (select oid from pg_database where datname = current_database())")
                            .next());

            assertThatExceptionOfType(StoreException.class)
                    .isThrownBy(() -> Mono.fromFuture(deletion).block(Calls.TIMEOUT))
                    .matches(StoreException::mayBeDone);
        }
    }

    @Test
    void aWriteWithoutAConnectionIsNotDone() {
        try (JdbcJobStore store =
                new JdbcJobStore("jdbc:postgresql://127.0.0.1:" + FreePorts.find() + "/jobs", new Properties())) {
            assertThatExceptionOfType(StoreException.class)
                    .isThrownBy(() -> store.delete("any").block(Calls.TIMEOUT))
                    .matches(failure -> !failure.mayBeDone());
        }
    }

    private JobStore joined(String id) throws IOException, SQLException {
        JobStore store = connect();
        store.join(id, id + ":50006").block(Calls.TIMEOUT);
        return store;
    }

    @Override
    protected void disconnect() {
        stores.forEach(JdbcJobStore::close);
    }
}
