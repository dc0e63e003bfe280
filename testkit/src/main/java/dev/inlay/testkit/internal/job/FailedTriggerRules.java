package dev.inlay.testkit.internal.job;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Any;
import com.google.protobuf.ByteString;
import dev.inlay.component.AppIdentity;
import dev.inlay.internal.job.model.EnvelopeCodec;
import dev.inlay.internal.job.model.JobKeys;
import dev.inlay.internal.job.model.TaskEnvelope;
import dev.inlay.internal.job.model.TaskNames;
import dev.inlay.internal.job.model.Trigger;
import dev.inlay.internal.job.scheduler.ClusterJobExport;
import dev.inlay.internal.job.scheduler.JobImport;
import dev.inlay.internal.job.store.FailedTriggerStore;
import dev.inlay.internal.job.store.JobExport;
import dev.inlay.internal.job.store.RetentionRules;
import dev.inlay.internal.schedule.FailedTrigger;
import dev.inlay.internal.schedule.JobData;
import dev.inlay.internal.schedule.JobKey;
import dev.inlay.internal.schedule.JobSpec;
import dev.inlay.internal.schedule.JobTarget;
import dev.inlay.internal.schedule.Progress;
import dev.inlay.job.OnDuplicate;
import dev.inlay.protocol.internal.scheduler.NamedJob;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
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
    void aReplacedTriggerIsKeptOnceWithTheGivenDataAndItsReplacementStays() {
        Trigger replaced = create("shop", "a", 1, true);
        Trigger replacement = TestJobs.trigger("a", TestJobs.ofApp("shop"), NOW.plusSeconds(1));
        get(store.create(replacement, true, null, true));
        Any data = Any.newBuilder().setValue(ByteString.copyFromUtf8("[7]")).build();
        Instant failed = NOW.plusSeconds(5);

        assertThat(get(store.fail(replaced, null, failed, "no"))).isFalse();
        get(store.keep(replaced, data, failed, "no").repeat(1).then().thenReturn(true));

        assertThat(failed(SHOP)).singleElement().satisfies(kept -> {
            assertThat(List.of(kept.key().name(), kept.failed(), kept.attempts(), kept.reason()))
                    .isEqualTo(List.of("a", failed, 1, "no"));
            assertThat(kept.data().value()).isEqualTo(data.getValue().toByteArray());
        });
        assertThat(get(store.fail(replacement, null, failed, "no"))).isTrue();
        assertThat(failed(SHOP)).hasSize(2);
    }

    @Test
    void withoutARetentionNothingExpiresAndThatOfAnApplicationConcernsNoOther() {
        fail("shop2", "other", 3);
        fail("shop", "a", 10);
        FailedTriggerStore kept = store.failedTriggers();
        assertThat(after(kept.trim(JobKeys.FAILED, now.plus(Duration.ofDays(3650)))))
                .containsExactly("a");

        RetentionRules week = new RetentionRules(RetentionRules.Rule.parse("retention", "7d"), Map.of());
        get(kept.retain(SHOP, week).thenReturn(true));
        Instant end = now.plus(Duration.ofDays(7));

        assertThat(after(kept.trim(JobKeys.FAILED, end.minusSeconds(1)))).containsExactly("a");
        assertThat(after(kept.trim(JobKeys.FAILED, end))).isEmpty();
        assertThat(failed(JobKeys.failedOf("default", "shop2")))
                .singleElement()
                .returns(new JobData("zeros", new byte[3]), FailedTrigger::data);
    }

    @Test
    void anInstanceReplacesOnlyTheRetentionsOfItsOwnMethods() {
        RetentionRules.Rule month = RetentionRules.Rule.parse("retention", "30d");
        RetentionRules.Rule hour = RetentionRules.Rule.parse("retention", "1h");
        RetentionRules.Rule forever = RetentionRules.Rule.FOREVER;
        FailedTriggerStore kept = store.failedTriggers();
        Stream.of("payout:1", "mail:1", "print:1").forEach(task -> fail("shop", TaskNames.PREFIX + task, 10));
        fail("shop", "report", 10);

        for (RetentionRules rules : List.of(
                new RetentionRules(hour, Map.of("payout", month, "print", hour)),
                new RetentionRules(forever, Map.of("print", forever, "mail", hour)))) {
            get(kept.retain(SHOP, rules).thenReturn(true));
        }

        assertThat(after(kept.trim(SHOP, now.plus(Duration.ofDays(1)))))
                .containsExactly("report", TaskNames.PREFIX + "print:1", TaskNames.PREFIX + "payout:1");
        assertThat(after(kept.trim(SHOP, now.plus(Duration.ofDays(31)))))
                .containsExactly("report", TaskNames.PREFIX + "print:1");
    }

    @Test
    void aMoveKeepsTheConcurrencyKeyOfATaskAndTheMethodOfAFailedJob() {
        AppIdentity shop = new AppIdentity("shop", "default");
        JobExport.Entry task = exported(
                TaskNames.of("mail", null),
                EnvelopeCodec.encode(TaskEnvelope.NONE.withOptions("ada", OnDuplicate.DROP)),
                null);
        JobExport.Entry job =
                exported("report-1", "", new JobExport.Failure("0123456789abcdef", "report-*", NOW, "no", false));
        JobImport target = new JobImport(store, shop);

        get(target.add(task).then(target.add(job)).thenReturn(true));

        assertThat(get(store.find(target.key(task))).trigger().concurrencyKey()).isEqualTo("ada");
        assertThat(get(new ClusterJobExport(store, shop)
                        .jobs()
                        .mapNotNull(JobExport.Entry::failure)
                        .collectList()))
                .containsExactly(job.failure());
    }

    private static JobExport.Entry exported(String name, String dataType, JobExport.@Nullable Failure failure) {
        JobSpec job = new JobSpec(
                new JobKey(JobTarget.APPLICATION, name),
                null,
                "0s",
                null,
                null,
                new JobData(dataType, new byte[1]),
                null);
        return new JobExport.Entry(job, new Progress(NOW, NOW, 0, failure == null ? 0 : 1), failure);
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
    void a_repeating_job_keeps_the_latest_failure_of_each_hour() {
        Trigger once = TestJobs.trigger("report", TestJobs.ofApp("shop"), NOW);
        NamedJob.Builder job = once.job().toBuilder();
        job.getJobBuilder().setSchedule("@every 30m");
        for (int minutes : List.of(0, 30, 60, 1440)) {
            Progress progress = new Progress(NOW, NOW.plusSeconds(60L * minutes), minutes / 30, 0);
            Trigger trigger = new Trigger(once.key(), once.generation(), once.target(), progress, job.build(), 0);
            get(store.create(trigger, true, null, true));
            get(store.fail(trigger, null, progress.due(), "after " + minutes).thenReturn(true));
        }

        assertThat(failed(SHOP))
                .extracting(FailedTrigger::reason)
                .containsExactly("after 1440", "after 60", "after 30");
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

        assertThat(after(store.fail(replaced, null, NOW, "no").then())).isEmpty();
        assertThat(get(store.get(replaced.key())).getJob().getData().getValue()).hasSize(2);
    }
}
