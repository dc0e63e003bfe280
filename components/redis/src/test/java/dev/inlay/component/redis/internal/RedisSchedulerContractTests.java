package dev.inlay.component.redis.internal;

import static dev.inlay.testkit.internal.Proxies.proxy;
import static dev.inlay.testkit.internal.component.Calls.result;

import dev.inlay.internal.app.JobMessages;
import dev.inlay.internal.cluster.ClusterSettings;
import dev.inlay.internal.cluster.ClusterStore;
import dev.inlay.internal.job.scheduler.ClusterJobScheduler;
import dev.inlay.internal.job.store.JobStore;
import dev.inlay.internal.schedule.JobScheduler;
import dev.inlay.internal.schedule.JobSpec;
import dev.inlay.testkit.internal.job.JobMethodContract;
import dev.inlay.testkit.internal.job.TestJobs;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import reactor.core.publisher.Mono;

/** The scheduler of a cluster on a real redis-server. */
@Tag("slow")
@SuppressWarnings("NullAway.Init")
class RedisSchedulerContractTests extends JobMethodContract {

    private static TestRedis redis;
    private static TestClusterStores stores;
    private static ClusterStore cluster;

    private final JobStore jobs = cluster.jobs("default", UUID.randomUUID().toString());

    @BeforeAll
    static void startServer() throws IOException {
        redis = TestRedis.startWithStores();
        stores = new TestClusterStores();
        cluster = stores.open(redis.address());
    }

    @AfterAll
    static void stopServer() throws IOException {
        stores.close();
        redis.close();
    }

    @Override
    protected JobScheduler start() {
        return new ClusterJobScheduler(
                Mono.just(withSlowFailures(jobs)), SHOP, ClusterSettings.DEFAULT_LEASE, LIMIT, time);
    }

    /** Gives the duplicate of a failed task the time to run and end, if it may begin before the failure is stored. */
    private static JobStore withSlowFailures(JobStore real) {
        return proxy(JobStore.class, (store, call, arguments) -> {
            Object result = call.invoke(real, arguments);
            return call.getName().equals("fail")
                    ? ((Mono<?>) result)
                            .delayUntil(
                                    isKept -> isKept.equals(true) ? Mono.empty() : Mono.delay(Duration.ofMillis(500)))
                    : result;
        });
    }

    @Override
    protected void stop() {}

    @Override
    protected void store(JobSpec job, Instant due) {
        var definition = JobMessages.write(job, dev.inlay.protocol.internal.scheduler.Job.newBuilder())
                .clearData()
                .build();
        result(jobs.create(
                TestJobs.trigger(job.key().name(), TestJobs.ofApp(SHOP.appId()), definition, due), false, null, true));
    }
}
