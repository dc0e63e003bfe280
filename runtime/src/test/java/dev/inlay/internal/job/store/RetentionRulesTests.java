package dev.inlay.internal.job.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.inlay.internal.job.model.SchedulerDocuments;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RetentionRulesTests {

    @ParameterizedTest
    @ValueSource(strings = {"", "30", "0d", "-1d", "never", "40000d"})
    void aRetentionThatMayNotMeanWhatItsAuthorThinksIsRefused(String text) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> RetentionRules.Rule.parse("failedRetention", text))
                .withMessageContainingAll("failedRetention is '" + text + "'", "forever", "30d");
    }

    @Test
    void storedRulesOpenAndOnlyAChosenOneDeletes() {
        String stored = """
                {"standard":{"maxAge":null,"hasSizeLimit":false},"methods":{"Mails.send":{"maxAge":"PT168H","hasSizeLimit":true},"Pay.out":{"maxAge":"PT720H","hasSizeLimit":false}}}""";

        assertThat(SchedulerDocuments.decode("rules", stored, RetentionRules.class))
                .isEqualTo(new RetentionRules(
                        RetentionRules.Rule.FOREVER,
                        Map.of(
                                "Mails.send",
                                RetentionRules.Rule.FOREVER,
                                "Pay.out",
                                RetentionRules.Rule.parse("failedRetention", "30d"))));
    }
}
