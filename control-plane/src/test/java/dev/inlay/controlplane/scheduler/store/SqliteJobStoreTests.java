package dev.inlay.controlplane.scheduler.store;

import dev.inlay.internal.job.store.JobStore;
import dev.inlay.testkit.internal.job.FailedTriggerRules;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import org.junit.jupiter.api.io.TempDir;

class SqliteJobStoreTests extends FailedTriggerRules {

    @TempDir
    Path folder;

    private final List<JdbcJobStore> stores = new ArrayList<>();

    @Override
    protected JobStore connect() {
        JdbcJobStore store = new JdbcJobStore("jdbc:sqlite:" + folder.resolve("jobs.db"), new Properties());
        stores.add(store);
        return store;
    }

    @Override
    protected void disconnect() {
        stores.forEach(JdbcJobStore::close);
    }
}
