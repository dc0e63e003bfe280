package dev.inlay.component.redis.internal;

import static dev.inlay.testkit.internal.component.Calls.await;
import static dev.inlay.testkit.internal.component.Calls.failureOf;
import static dev.inlay.testkit.internal.component.Calls.result;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Any;
import com.google.protobuf.ByteString;
import dev.inlay.internal.cluster.ClusterStore;
import dev.inlay.internal.job.model.JobKeys;
import dev.inlay.internal.job.model.QueueTarget;
import dev.inlay.internal.job.model.Trigger;
import dev.inlay.internal.job.store.JobStore;
import dev.inlay.internal.job.store.ListTooLongException;
import dev.inlay.internal.job.store.QueuedFailedTriggers;
import dev.inlay.internal.schedule.FailedTrigger;
import dev.inlay.protocol.internal.scheduler.NamedJob;
import dev.inlay.testkit.internal.job.FailedTriggerRules;
import dev.inlay.testkit.internal.job.TestJobs;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Flux;

/** The jobs of a cluster on a real redis-server. */
@Tag("slow")
@SuppressWarnings("NullAway.Init")
class RedisJobStoreTests extends FailedTriggerRules {

    private static final Instant NOW = Instant.parse("2030-01-01T00:00:00.123456Z");
    private static final String SHOP = new QueueTarget.Application("default", "shop").text();
    private static final String FAILED = JobKeys.failedOf("default", "shop");
    private static final String KEY = "{inlay.cluster/default/shop}:";

    /** Several pages of a script. */
    private static final int MANY = 600;

    private static TestRedis redis;
    private static TestClusterStores stores;
    private static ClusterStore cluster;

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
    protected JobStore connect() {
        return cluster.jobs("default", "shop");
    }

    @Override
    protected void disconnect() {
        redis.commands().flushall();
    }

    private JobStore join(String id) {
        JobStore jobs = connect();
        result(jobs.join(id, "host:1"));
        return jobs;
    }

    private static Trigger create(JobStore jobs, String name, Instant due, @Nullable Any data) {
        Trigger trigger = TestJobs.trigger(name, TestJobs.ofApp("shop"), due);
        result(jobs.create(trigger, false, data, true));
        return trigger;
    }

    private static List<Trigger> claimMany(JobStore jobs) {
        List<Trigger> triggers = IntStream.range(0, MANY)
                .mapToObj(i -> TestJobs.trigger("job-%04d".formatted(i), TestJobs.ofApp("shop"), NOW))
                .toList();
        await(Flux.fromIterable(triggers)
                .flatMap(trigger -> jobs.create(trigger, true, Any.getDefaultInstance(), false))
                .then());
        return triggers;
    }

    private static Any bytes(int count) {
        byte[] value = new byte[count];
        IntStream.range(0, count).forEach(i -> value[i] = (byte) i);
        return Any.newBuilder().setValue(ByteString.copyFrom(value)).build();
    }

    @Test
    void operationsOnManyJobsReachAllOfThemAndLeaveNoKeys() {
        JobStore jobs = join("leaving");
        List<String> keys = claimMany(jobs).stream().map(Trigger::key).toList();

        assertThat(result(jobs.claimed())).hasSize(MANY);
        assertThat(result(jobs.list(SHOP)).stream().map(job -> SHOP + job.getName()))
                .isEqualTo(keys);
        assertThat(result(jobs.scan(keys.get(9), 500)).stream().map(Trigger::key))
                .isEqualTo(keys.subList(10, 510));
        await(jobs.leave());
        assertThat(result(join("next").claimDue(NOW, MANY)).triggers()).hasSize(MANY);

        await(jobs.deleteAll(SHOP));
        assertThat(redis.commands().keys(KEY + "*")).containsExactlyInAnyOrder(KEY + "replicas", KEY + "runs");
    }

    @Test
    void manyFailedTriggersAreListedRetriedTrimmedAndDiscarded() {
        JobStore jobs = join("failing");
        QueuedFailedTriggers failed = (QueuedFailedTriggers) jobs.failedTriggers();
        await(Flux.fromIterable(claimMany(jobs))
                .flatMap(trigger -> jobs.fail(trigger, null, NOW, "no"))
                .then());
        List<FailedTrigger> listed = result(failed.list(FAILED, 300, NOW)).triggers();
        assertThat(listed.stream().map(FailedTrigger::id).toList()).hasSize(300).doesNotHaveDuplicates();
        String id = listed.get(0).id();

        assertThat(result(failed.discard(FAILED, "", NOW))).isZero();
        assertThat(result(failed.retry(FAILED, id, NOW))).isOne();
        assertThat(result(failed.discard(FAILED, id, NOW)))
                .as("a pending retry")
                .isZero();
        assertThat(result(failed.retry(FAILED, null, NOW))).isEqualTo(MANY - 1);

        List<Trigger> retries = result(jobs.claimDue(NOW, MANY)).triggers();
        assertThat(retries).hasSize(MANY).allMatch(retry -> retry.progress().failures() == 0);
        await(Flux.fromIterable(retries)
                .flatMap(retry -> jobs.fail(retry, null, NOW, "again"))
                .then());
        assertThat(result(failed.discard(FAILED, null, NOW))).isEqualTo(MANY);
        assertThat(redis.commands().keys(KEY + "*")).containsExactlyInAnyOrder(KEY + "replicas", KEY + "runs");
    }

    @Test
    void bytesAndTimesThatLuaCannotHoldStayExact() {
        JobStore jobs = join("exact");
        Instant far = Instant.parse("9999-12-31T23:59:59.999998Z");
        Trigger early = create(jobs, "grüß 😀", Instant.parse("1969-12-31T23:59:59.999999Z"), bytes(256));
        create(jobs, "b", far, null);
        create(jobs, "a", far.plusNanos(1_000), null);

        JobStore.Claimed claimed = result(jobs.claimDue(far, 10));

        assertThat(claimed.triggers().stream().map(each -> each.progress().due()))
                .containsExactly(early.progress().due(), far);
        assertThat(claimed.nextDue()).isEqualTo(far.plusNanos(1_000));
        assertThat(result(jobs.load(claimed.triggers())))
                .containsExactly(Optional.of(bytes(256)), Optional.of(Any.getDefaultInstance()));
        assertThat(result(jobs.list(SHOP + "grü")))
                .extracting(NamedJob::getName)
                .containsExactly("grüß 😀");
    }

    @Test
    void aListHasALimitInBytes() {
        JobStore jobs = connect();
        Any large = bytes(1 << 20);
        IntStream.range(0, 16).forEach(i -> create(jobs, "job-" + i, NOW, large));

        assertThat(failureOf(jobs.list(SHOP)))
                .isInstanceOf(ListTooLongException.class)
                .hasMessageContaining("more than 16 MiB");
        assertThat(result(jobs.list(SHOP + "job-1"))).hasSize(7);
    }

    @Test
    void applicationsAndClustersShareNoJobs() {
        create(cluster.jobs("a/b", "c"), "order", NOW, null);
        ClusterStore other = stores.open(Map.of("redisHost", redis.address(), "keyPrefix", "other:"));

        for (JobStore jobs : List.of(cluster.jobs("a", "b/c"), cluster.jobs("a/b", "c}"), other.jobs("a/b", "c"))) {
            assertThat(result(jobs.scan("", 1))).isEmpty();
        }
        assertThat(redis.commands().keys("*||*"))
                .as("keys that look like state")
                .isEmpty();
    }

    @Test
    void jobsThatAreDamagedOrEvictedStopNoOthers() {
        JobStore jobs = join("damaged");
        redis.commands().hdel(KEY + "jobs", create(jobs, "evicted", NOW, null).key());
        redis.commands().hset(KEY + "data", create(jobs, "data", NOW, bytes(1)).key(), "\u007f");
        create(jobs, "whole", NOW, bytes(1));

        JobStore.Claimed claimed = result(jobs.claimDue(NOW, 10));

        assertThat(claimed.nextDue()).isNull();
        assertThat(result(jobs.load(claimed.triggers()))).containsExactly(Optional.empty(), Optional.of(bytes(1)));
    }
}
