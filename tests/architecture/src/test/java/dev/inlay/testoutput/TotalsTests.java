package dev.inlay.testoutput;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;
import static org.junit.jupiter.api.Assumptions.abort;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import java.io.IOException;
import org.junit.jupiter.api.Disabled;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The line with which {@code mvnw} ends. */
class TotalsTests {

    /** Surefire does not run static nested classes. */
    static class Sample {

        @Test
        void passes() {}

        @Test
        void fails() {
            fail();
        }

        @Test
        void aborts() {
            abort();
        }
    }

    @Disabled("is counted")
    static class DisabledSample extends Sample {}

    @Test
    void theTestsOfAllPlansOfAJvmAreCounted() {
        ResultLine results = new ResultLine();

        for (Class<?> tests : new Class<?>[] {Sample.class, DisabledSample.class}) {
            SampleRun.execute(results, selectClass(tests));
        }

        assertThat(results).hasToString("1 passed, 1 failed, 4 skipped");
    }

    @ParameterizedTest
    @CsvSource({"0, SUCCESS", "3, FAILURE"})
    void theLastLineHasTheOutcomeOfMavenAndTheSumOfAllJvms(int exitCode, String outcome) throws IOException {
        String maven = "echo built; printf '5 0 1\\n#1 note\\n7 2 0\\n' >>\"$INLAY_TEST_TOTALS\"; exit " + exitCode;

        Process build = new ProcessBuilder("sh", "../../.mvn/with-totals.sh", "sh", "-c", maven).start();

        assertThat(new String(build.getInputStream().readAllBytes(), UTF_8))
                .isEqualTo("built\n1 note\n" + outcome + ": 12 passed, 2 failed, 1 skipped\n");
        assertThat(build.onExit().join().exitValue()).isEqualTo(exitCode);
    }
}
