package dev.inlay.internal.job.control;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.inlay.formats.Fixture;
import dev.inlay.internal.job.model.ExtraFields;
import dev.inlay.internal.job.model.SchedulerDocuments;
import dev.inlay.internal.schedule.JobData;
import dev.inlay.internal.schedule.TriggerOutcome;
import dev.inlay.protocol.internal.scheduler.WatchJobsRequestResult;
import java.io.IOException;
import java.time.Duration;
import java.util.HexFormat;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** During an upgrade, a scheduler reads what the instances of the earlier release report about their tasks. */
class StoredTaskReportsTests {

    private static final Fixture REPORTS = new Fixture("after-29c4e4d7/task-reports.txt");

    @Test
    void aRunningTaskKeepsTheTextsThatItsDuplicateHasOverwritten() throws IOException {
        RunReport.Active active = SchedulerDocuments.decode(
                        "running", REPORTS.entry("running"), RunningJobs.Reported.class)
                .active();

        assertThat(active.texts().entrySet())
                .extracting(
                        entry -> Objects.requireNonNull(active.running().get(entry.getKey()))
                                .job(),
                        entry -> entry.getValue())
                .containsExactly(tuple(
                        "inlay.task:Oven.bake:key.dough",
                        new TaskText("dough", "Dough 5", "[\"slow old\",\"followed\"]")));
    }

    @Test
    void theResultOfAFailedTaskHasItsTraceAndItsData() throws IOException {
        WatchJobsRequestResult result =
                WatchJobsRequestResult.parseFrom(HexFormat.of().parseHex(REPORTS.entry("result")));

        assertThat(ExtraFields.outcome(result))
                .isEqualTo(new TriggerOutcome(
                        TriggerOutcome.Kind.FAILED,
                        "IllegalStateException: no sugar",
                        new TriggerOutcome.RetryDecision(Duration.ofSeconds(10)),
                        "java.lang.IllegalStateException: no sugar\n\tat Oven.bake(Oven.java:1)",
                        new TriggerOutcome.FailedTask(
                                new JobData(
                                        "inlay.dev/context;{\"mdc.tenant\":\"north\"}", "[\"rye\"]".getBytes(UTF_8)),
                                true)));
    }
}
