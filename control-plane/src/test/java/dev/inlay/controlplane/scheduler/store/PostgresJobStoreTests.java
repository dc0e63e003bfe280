package dev.inlay.controlplane.scheduler.store;

import static org.awaitility.Awaitility.await;

import dev.inlay.job.internal.store.JobStore;
import dev.inlay.testkit.internal.job.FailedTriggerRules;
import java.io.IOException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
@Tag("boot4")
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

    @Override
    protected void disconnect() {
        stores.forEach(JdbcJobStore::close);
    }
}
