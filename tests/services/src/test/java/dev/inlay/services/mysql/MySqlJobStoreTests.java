package dev.inlay.services.mysql;

import dev.inlay.internal.app.JobMessages;
import dev.inlay.internal.cluster.ClusterStore;
import dev.inlay.internal.job.model.Trigger;
import dev.inlay.internal.job.scheduler.ClusterJobScheduler;
import dev.inlay.internal.job.store.JobStore;
import dev.inlay.internal.schedule.JobScheduler;
import dev.inlay.internal.schedule.JobSpec;
import dev.inlay.testkit.internal.component.Calls;
import dev.inlay.testkit.internal.job.FailedTriggerRules;
import dev.inlay.testkit.internal.job.JobMethodContract;
import dev.inlay.testkit.internal.job.TestJobs;
import dev.inlay.testkit.internal.server.MySqlServer;
import dev.inlay.testkit.internal.server.MySqlServer.Vendor;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import reactor.core.publisher.Mono;

/** The jobs of a cluster. Each test is an application of its own, among the rows of the others. */
class MySqlJobStoreTests {

    private static final Map<Vendor, ClusterStore> STORES = new EnumMap<>(Vendor.class);
    private static final AtomicInteger NAMES = new AtomicInteger();

    @BeforeAll
    static void open() {
        for (Vendor vendor : Vendor.values()) {
            MySqlServer server = MySqlServer.shared(vendor);
            ClusterStore store = Components.manifest("ClusterStore", server.jdbcUrl(server.createDatabase()))
                    .create(ClusterStore.class);
            STORES.put(vendor, store);
            Calls.await(store.init());
        }
    }

    @AfterAll
    static void close() {
        STORES.values().forEach(store -> Calls.await(store.close()));
    }

    @Nested
    class JobsOnMariaDb extends Jobs {
        JobsOnMariaDb() {
            super(Vendor.MARIADB);
        }
    }

    @Nested
    class JobsOnMySql extends Jobs {
        JobsOnMySql() {
            super(Vendor.MYSQL);
        }
    }

    @Nested
    class SchedulingOnMariaDb extends Scheduling {
        SchedulingOnMariaDb() {
            super(Vendor.MARIADB);
        }
    }

    @Nested
    class SchedulingOnMySql extends Scheduling {
        SchedulingOnMySql() {
            super(Vendor.MYSQL);
        }
    }

    abstract static class Jobs extends FailedTriggerRules {

        private final String appId = "app" + NAMES.incrementAndGet();
        private final Vendor vendor;

        Jobs(Vendor vendor) {
            this.vendor = vendor;
        }

        @Override
        protected JobStore connect() {
            return STORES.get(vendor).jobs("default", appId);
        }

        @Override
        protected void disconnect() {}
    }

    abstract static class Scheduling extends JobMethodContract {

        private final JobStore jobs;

        Scheduling(Vendor vendor) {
            jobs = STORES.get(vendor).jobs("default", "app" + NAMES.incrementAndGet());
        }

        @Override
        protected JobScheduler start() {
            return new ClusterJobScheduler(Mono.just(jobs), SHOP, Duration.ofSeconds(5), Duration.ofMinutes(1), time);
        }

        @Override
        protected void stop() {}

        @Override
        protected void store(JobSpec job, Instant due) {
            var definition = JobMessages.write(job, dev.inlay.protocol.internal.scheduler.Job.newBuilder())
                    .clearData()
                    .build();
            Trigger first = TestJobs.trigger(job.key().name(), TestJobs.ofApp(SHOP.appId()), definition, due);
            Calls.await(jobs.create(first, false, null, true));
        }
    }
}
