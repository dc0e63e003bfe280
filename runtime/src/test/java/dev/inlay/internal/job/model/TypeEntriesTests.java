package dev.inlay.internal.job.model;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

class TypeEntriesTests {

    private static final String NAME = "inlay.label";
    private static final String LABEL = "\"Mail\" für \\4711";

    @Test
    void anEntryIsReadFromEachBeginningOfATypeThatHasAllOfIt() {
        String type = DataTypes.withEntry(DataTypes.withContext(Map.of("tenant", "east")), NAME, LABEL);
        int end = type.indexOf(",\"tenant");

        for (int length = 0; length <= type.length(); length++) {
            assertThat(TypeEntries.find(type.substring(0, length), NAME)).isEqualTo(length < end ? null : LABEL);
        }
    }

    @Test
    void theContextCannotPassForAnEntry() {
        String type = DataTypes.withContext(Map.of("x\"" + NAME, "forged", "note", "\"" + NAME + "\":\"forged\""));

        assertThat(TypeEntries.find(type, NAME)).isNull();
    }
}
