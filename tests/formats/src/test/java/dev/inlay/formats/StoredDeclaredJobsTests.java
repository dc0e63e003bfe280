package dev.inlay.formats;

import static dev.inlay.formats.LoadedStore.LIMIT;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.InlayRuntime;
import dev.inlay.internal.job.client.Declarations;
import dev.inlay.internal.job.client.DeclaredJobs;
import dev.inlay.internal.job.client.RawJobClient;
import dev.inlay.internal.job.model.ReservedJobs;
import dev.inlay.internal.schedule.JobSpec;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The release has declared the schedules of {@code nightly} and {@code hourly} at 08:00. */
@SuppressWarnings("NullAway.Init")
class StoredDeclaredJobsTests {

    private static final String FIXTURE = "cedbf669/declared-jobs.sql";

    @TempDir
    Path folder;

    @ParameterizedTest
    @CsvSource({"2026-11-02T08:00:59.999Z, true", "2026-11-02T08:01:00Z, false"})
    void aDeclarationHoldsForAMinuteAfterItsRenewal(String now, boolean holds) throws Exception {
        try (LoadedStore store = new LoadedStore(FIXTURE, folder, now)) {
            RawJobClient jobs = store.start(store.manifest()).client(RawJobClient.class);

            Set<String> declared = jobs.get(ReservedJobs.REGISTRY)
                    .map(registry -> Declarations.decode(registry.data().value()))
                    .map(stored -> stored.alive(Instant.parse(now)).jobs().keySet())
                    .block(LIMIT);

            assertThat(declared).isEqualTo(holds ? Set.of("nightly", "hourly") : Set.of());
        }
    }

    /** A job is deleted only if it has the schedule of its declaration. */
    @Test
    void aJobThatIsNoLongerDeclaredIsDeletedAndAnotherStaysAsItIs() throws Exception {
        try (LoadedStore store = new LoadedStore(FIXTURE, folder, "2026-11-02T08:30:00Z")) {
            String nightly = "shop||dapr.internal.jobs||app||nightly";
            String etag = store.get(nightly).etag();
            InlayRuntime runtime = store.start(store.manifest());
            RawJobClient jobs = runtime.client(RawJobClient.class);
            assertThat(jobs.get("hourly").map(JobSpec::schedule).block(LIMIT)).isEqualTo("@every 1h");

            runtime.client(DeclaredJobs.class)
                    .start(Map.of("nightly", "0 30 2 * * *"))
                    .block(LIMIT);

            assertThat(jobs.list().map(job -> job.key().name()).collectList().block(LIMIT))
                    .contains("nightly")
                    .doesNotContain("hourly");
            assertThat(store.get(nightly).etag()).isEqualTo(etag);
        }
    }
}
