package dev.inlay.testkit.internal.job;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Any;
import com.google.protobuf.ByteString;
import dev.inlay.internal.schedule.Progress;
import dev.inlay.internal.schedule.Retention;
import dev.inlay.job.internal.store.FailedTriggerStore;
import dev.inlay.job.internal.store.RetentionRules;
import dev.inlay.job.internal.trigger.JobKeys;
import dev.inlay.job.internal.trigger.TaskNames;
import dev.inlay.job.internal.trigger.Trigger;
import dev.inlay.scheduler.FailedTrigger;
import dev.inlay.scheduler.JobData;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Mono;

/** The {@link JobStoreRules}, and what the scheduler expects of failed triggers. */
public abstract class FailedTriggerRules extends JobStoreRules {

    private static final Instant NOW = Instant.parse("2030-01-01T00:00:00.123456Z");
    private static final String SHOP = JobKeys.failedOf("default", "shop");

    private Instant now = NOW;

    private Trigger create(String appId, String name, int bytes, boolean isClaimed) {
        Trigger trigger = TestJobs.trigger(name, TestJobs.ofApp(appId), NOW);
        Any data = Any.newBuilder()
                .setTypeUrl("zeros")
                .setValue(ByteString.copyFrom(new byte[bytes]))
                .build();
        get(store.create(trigger, isClaimed, data, true));
        return trigger;
    }

    private void fail(String appId, String name, int bytes) {
        now = now.plusSeconds(1);
        get(store.fail(create(appId, name, bytes, true), null, now, "no").thenReturn(true));
    }

    private List<FailedTrigger> failed(String prefix) {
        return get(store.failedTriggers().list(prefix, 10, now)).triggers();
    }

    private List<String> after(Mono<Void> trim) {
        return get(trim.then(store.failedTriggers().list(SHOP, 10, NOW))).triggers().stream()
                .map(trigger -> trigger.key().name())
                .toList();
    }

    @Test
    void theOldestGiveWayByNumberBytesAndAgeButNotToOtherApplications() {
        fail("shop2", "other", 3);
        List.of("a", "b", "c", "d").forEach(name -> fail("shop", name, 10_000));
        FailedTriggerStore kept = store.failedTriggers();

        assertThat(after(kept.trim(SHOP, new Retention(3, 1 << 20), now))).containsExactly("d", "c", "b");
        assertThat(after(kept.trim(SHOP, new Retention(3, 25_000), now))).containsExactly("d", "c");
        assertThat(after(kept.trim(SHOP, new Retention(3, 1), now))).containsExactly("d");
        assertThat(failed(JobKeys.failedOf("default", "shop2")))
                .singleElement()
                .returns(new JobData("zeros", new byte[3]), FailedTrigger::data);
        assertThat(after(kept.trim(
                        JobKeys.FAILED,
                        Retention.PER_METHOD,
                        now.plus(Retention.MAX_AGE).minusSeconds(1))))
                .containsExactly("d");
        assertThat(after(kept.trim(JobKeys.FAILED, Retention.PER_METHOD, now.plus(Retention.MAX_AGE))))
                .isEmpty();
    }

    @Test
    void theFailuresOfAMethodEvictOnlyItsOwnAndNoneIfItHasARetention() {
        RetentionRules rules =
                new RetentionRules(RetentionRules.Rule.DEFAULT, Map.of("kept", RetentionRules.Rule.FOREVER));
        get(store.failedTriggers().retain(SHOP, rules).thenReturn(true));
        Stream.of("payout:1", "kept:1", "kept:2", "mail:1", "mail:2", "mail:3")
                .forEach(task -> fail("shop", TaskNames.PREFIX + task, 10));

        assertThat(after(store.failedTriggers().trim(SHOP, new Retention(1, 1), now)))
                .map(name -> name.substring(TaskNames.PREFIX.length()))
                .containsExactly("mail:3", "kept:2", "kept:1", "payout:1");
    }

    @Test
    void aFailureDoesNotReplaceThatOfAnotherTaskWithTheSameId() {
        for (Instant created : List.of(NOW, NOW.plusSeconds(1))) {
            Trigger any = TestJobs.trigger(TaskNames.of("mail", "7"), TestJobs.ofApp("shop"), NOW);
            Trigger task = new Trigger(any.key(), -1, any.target(), new Progress(created, NOW, 0, 0), any.job(), 0);
            get(store.create(task, true, null, true));
            get(store.fail(task, null, NOW, "no").thenReturn(true));
        }

        assertThat(failed(SHOP)).extracting(FailedTrigger::id).hasSize(2).doesNotHaveDuplicates();
    }

    @Test
    void aNewFailureReplacesAnEarlierOneButNotAPendingRetry() {
        Trigger trigger = create("shop", "report", 1, true);
        for (String reason : List.of("retried", "replaced", "latest")) {
            get(store.create(trigger, true, null, true));
            get(store.fail(trigger, null, NOW, reason).thenReturn(true));
            if (reason.equals("retried")) {
                assertThat(get(store.failedTriggers().retry(SHOP, null, NOW))).isEqualTo(1);
            }
        }

        assertThat(failed(SHOP)).extracting(FailedTrigger::reason).containsExactly("latest");
        assertThat(get(store.claimDue(NOW, 10)).triggers())
                .singleElement()
                .matches(retry -> JobKeys.isFailed(retry.key()));
    }

    @Test
    void theTriggerOfAReplacedJobIsNotKept() {
        Trigger replaced = create("shop", "order", 1, true);
        create("shop", "order", 2, true);

        assertThat(after(store.fail(replaced, null, NOW, "no"))).isEmpty();
        assertThat(get(store.get(replaced.key())).getJob().getData().getValue()).hasSize(2);
    }
}
