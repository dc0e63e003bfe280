package dev.inlay.internal.text;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import dev.inlay.internal.component.LogLines;
import dev.inlay.internal.support.BooleanText;
import java.util.List;
import org.junit.jupiter.api.Test;

class BooleanTextTests {

    @Test
    void aMisspeltBooleanCountsAsFalseAndIsReportedOnce() {
        try (LogLines log = new LogLines(BooleanText.class)) {
            assertThat(List.of("true", " Yes", "1")).allMatch(value -> BooleanText.ofMetadata("correct", value));
            assertThat(List.of("", "False", "off")).noneMatch(value -> BooleanText.ofMetadata("correct", value));
            assertThat(List.of("ture", "flase")).noneMatch(value -> BooleanText.ofMetadata("misspelt", value));
            assertThat(BooleanText.ofMetadata("strict", "yes", "true"::equals)).isFalse();

            assertThat(log.at(Level.WARN))
                    .satisfiesExactly(
                            line -> assertThat(line).contains("'misspelt'", "counts as false"),
                            line -> assertThat(line).contains("'strict'"));
        }
    }
}
