package dev.inlay.internal.job.model;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.job.OnDuplicate;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TaskDataTests {

    @ParameterizedTest
    @ValueSource(
            strings = {
                "inlay.concurrency",
                "{\"inlay.concurrency\":\"bob\"}",
                "\",\"inlay.duplicate\":\"RUN_AGAIN",
                "\\"
            })
    void aLabelOrAContextIsNotTakenForAnOption(String text) {
        String context = DataTypes.withContext(Map.of("mdc." + text, text));
        String options = TaskData.withConcurrencyKey(TaskData.withOnDuplicate(context, OnDuplicate.REPLACE), "ada");
        String labelled = DataTypes.withStamp(DataTypes.withEntry(options, "inlay.label", text), "1");

        assertThat(TaskData.hasOptions(DataTypes.withEntry(context, "inlay.label", text)))
                .isFalse();
        assertThat(TaskData.concurrencyKeyOf(labelled)).isEqualTo("ada");
        assertThat(TaskData.onDuplicateOf(labelled)).isEqualTo(OnDuplicate.REPLACE);
    }
}
