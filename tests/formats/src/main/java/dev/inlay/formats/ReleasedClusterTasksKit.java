package dev.inlay.formats;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import dev.inlay.internal.app.AppHealth;
import dev.inlay.internal.boot.ManagedRuntime;
import dev.inlay.internal.schedule.FailedTrigger;
import dev.inlay.internal.schedule.FailedTriggers;
import dev.inlay.job.JobClient;
import dev.inlay.job.JobRun;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.slf4j.event.Level;

/** The fixtures of 29c4e4d7 also have a task that has failed for good. */
public abstract class ReleasedClusterTasksKit extends StoredClusterTasksKit {

    @Test
    final void aFailedTaskKeepsItsLogAndCanBeRetriedWithItsContext() throws Exception {
        ManagedRuntime runtime = memberAt("2026-11-02T08:20:00Z");
        List<String> calls = RecordedJobMethods.addTo(runtime);
        runtime.start()
                .then(runtime.serve(null))
                .then(runtime.startInbound(AppHealth.alwaysHealthy()))
                .block(LIMIT);
        FailedTriggers failed = runtime.client(FailedTriggers.class);

        assertThat(runtime.client(JobClient.class).blocking().failedRuns("inlay.task:Mailer.fax:key.offer", 10))
                .flatMap(JobRun::log)
                .containsExactly(new JobRun.LogLine(CREATED, Level.WARN, "dialling 東京"));
        assertThat(requireNonNull(failed.list(10).block(LIMIT)).triggers())
                .extracting(FailedTrigger::due, FailedTrigger::failed, FailedTrigger::attempts, FailedTrigger::reason)
                .containsExactly(tuple(CREATED, CREATED, 1, "IllegalStateException: no line"));

        assertThat(failed.retry(null).block(LIMIT)).isOne();

        await().atMost(LIMIT)
                .untilAsserted(() -> assertThat(calls).containsOnlyOnce("Mailer.fax [\"offer\"] {mdc.tenant=north}"));
    }
}
