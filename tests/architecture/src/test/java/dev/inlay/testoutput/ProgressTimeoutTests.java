package dev.inlay.testoutput;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class ProgressTimeoutTests {

    private static final ProgressTimeout LISTENER = new ProgressTimeout(Duration.ofMillis(300));
    private static final CompletableFuture<ProgressTimeout.Report> REPORT = new CompletableFuture<>();

    /** Surefire does not run static nested classes. */
    static class Sample {

        @Test
        void hangs() {
            // Not earlier, because a launcher may take longer than the timeout to start.
            LISTENER.watch(REPORT::complete);
            REPORT.orTimeout(60, SECONDS).join();
        }
    }

    @Test
    void aTestThatHangsIsNamedWithItsStackAndAThreadDump() {
        SampleRun.execute(LISTENER, selectClass(Sample.class));

        assertThat(REPORT).isCompleted();
        assertThat(REPORT.join().threadDump())
                .contains("Full thread dump", "Sample.hangs(")
                .doesNotContain("gcHeapInfo failed");
        assertThat(String.join("\n", REPORT.join().summary()))
                .containsSubsequence("the start of", "[method:hangs()]", "  at ", "Sample.hangs(");
    }
}
