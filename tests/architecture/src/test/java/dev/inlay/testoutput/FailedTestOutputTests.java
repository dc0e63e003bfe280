package dev.inlay.testoutput;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectMethod;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.platform.engine.DiscoverySelector;

class FailedTestOutputTests {

    private static PrintStream out;

    /** Surefire does not run static nested classes. */
    static class Sample {

        @BeforeAll
        static void start() {
            out.println("server started");
        }

        @Test
        void passes() {
            out.println("all is well");
        }

        @Test
        void fails() {
            out.println("Zürich is unavailable");
            fail();
        }

        @Test
        void floods() {
            out.println("first line");
            out.println("x".repeat(3 * FailedTestOutput.LIMIT_BYTES));
            out.println("last line");
            fail();
        }
    }

    @Test
    void aTestThatPassesShowsNothing() {
        assertThat(consoleAfter("passes")).isEmpty();
    }

    @Test
    void aTestThatFailsShowsItsOwnOutputAndThatOfItsSetUp() {
        assertThat(consoleAfter("passes", "fails"))
                .containsSubsequence("[method:fails()]", "server started", "Zürich is unavailable")
                .doesNotContain("all is well");
    }

    @Test
    void ofLongOutputTheEndIsShown() {
        assertThat(consoleAfter("floods"))
                .contains("(cut;", "last line")
                .doesNotContain("first line")
                .hasSizeLessThan(FailedTestOutput.LIMIT_BYTES + 1000);
    }

    private static String consoleAfter(String... methods) {
        ByteArrayOutputStream console = new ByteArrayOutputStream();
        FailedTestOutput listener = new FailedTestOutput(new PrintStream(console, true, UTF_8));
        out = listener.capture();
        SampleRun.execute(
                listener,
                Stream.of(methods)
                        .map(method -> selectMethod(Sample.class, method))
                        .toArray(DiscoverySelector[]::new));
        return console.toString(UTF_8);
    }
}
