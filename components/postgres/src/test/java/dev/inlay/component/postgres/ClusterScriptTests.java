package dev.inlay.component.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class ClusterScriptTests {

    @Test
    void theScriptForAdministratorsIsTheMigration() {
        String migration =
                String.join(";\n", PostgresClusterStore.format("inlay_cluster_").statementsAfter(0)) + ";";

        assertThat(PostgresClusterStore.class.getResourceAsStream("cluster.sql"))
                .asString(StandardCharsets.UTF_8)
                .isEqualToNormalizingWhitespace(migration);
    }
}
