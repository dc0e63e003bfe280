package dev.inlay.formats.bakery;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.inlay.InlayRuntime;
import dev.inlay.job.BlockingJobClient;
import dev.inlay.workflow.BlockingWorkflowClient;
import dev.inlay.workflow.WorkflowInfo;
import dev.inlay.workflow.WorkflowStatus;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.context.ConfigurableApplicationContext;

/** The bakery, started on a fixture half an hour after the crash of its writer. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(120)
@SuppressWarnings("NullAway.Init")
abstract class OpenedBakery {

    static final Duration LIMIT = Duration.ofSeconds(60);

    ConfigurableApplicationContext bakery;
    InlayRuntime runtime;
    BlockingJobClient jobs;
    BlockingWorkflowClient workflows;
    Calls calls;

    private final Class<?>[] moreBeans;

    OpenedBakery(Class<?>... moreBeans) {
        this.moreBeans = moreBeans;
    }

    /** Loads the fixture, and returns the arguments with which the application finds it. */
    protected abstract List<String> load(Path folder) throws Exception;

    @BeforeAll
    final void open(@TempDir Path folder) throws Exception {
        bakery = Bakery.start(folder, "2026-11-02T08:30:00Z", load(folder), moreBeans);
        runtime = bakery.getBean(InlayRuntime.class);
        jobs = bakery.getBean(BlockingJobClient.class);
        workflows = bakery.getBean(BlockingWorkflowClient.class);
        calls = bakery.getBean(Calls.class);
    }

    @AfterAll
    final void close() {
        bakery.close();
    }

    final void assertCalls(String subject, String... expected) {
        eventually(() -> assertThat(calls.of(subject)).as(subject).hasSizeGreaterThanOrEqualTo(expected.length));
        assertThat(calls.of(subject)).as(subject).containsExactly(expected);
    }

    final void assertCompletes(String id, String result) {
        assertEnds(id, WorkflowStatus.COMPLETED);
        assertThat(workflows.result(id, String.class)).as(id).isEqualTo(result);
    }

    final void assertEnds(String id, WorkflowStatus status) {
        eventually(() -> {
            WorkflowInfo info = info(id);
            assertThat(info.status())
                    .as("%s (stuck: %s)", id, info.stuckReason())
                    .matches(WorkflowStatus::hasEnded, "ended");
        });
        assertThat(info(id).status()).as(id).isEqualTo(status);
    }

    final WorkflowInfo info(String id) {
        return requireNonNull(workflows.get(id), id);
    }

    static void eventually(ThrowingRunnable assertion) {
        await().pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(20))
                .atMost(LIMIT)
                .untilAsserted(assertion);
    }
}
