package dev.inlay.job.internal.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.Test;

class FailureTextTests {

    @Test
    void aLongChainIsShortenedAndKeepsItsRootCause() {
        Throwable failure = new IOException("the root");
        for (int i = 0; i < 20; i++) {
            failure = new IllegalStateException("x".repeat(5000), failure);
        }

        String text = FailureText.of(failure);

        assertThat(text.lines())
                .hasSize(6 * (1 + 8))
                .allMatch(line -> line.length() <= "Caused by: …".length() + 1000)
                .contains("Caused by: java.io.IOException: the root");
    }

    @Test
    void aCircularChainHasEachCauseOnce() {
        Throwable first = new IOException("one failure");
        first.initCause(new IOException("another failure", first));

        assertThat(FailureText.of(first)).containsOnlyOnce("one failure").containsOnlyOnce("another failure");
    }
}
