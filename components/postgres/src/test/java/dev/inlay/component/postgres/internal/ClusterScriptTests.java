package dev.inlay.component.postgres.internal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.internal.sql.SqlFormat;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class ClusterScriptTests {

    @Test
    void theScriptsForAdministratorsAreTheMigrations() {
        assertScript("cluster.sql", new PostgresMembers("inlay_cluster_").format());
        assertScript("pubsub.sql", BrokerSchema.withPrefix("inlay_").format());
        assertScript("locks.sql", new PostgresLocks("inlay_locks").format());
    }

    private static void assertScript(String name, SqlFormat format) {
        assertThat(PostgresMembers.class.getResourceAsStream("/dev/inlay/component/postgres/" + name))
                .asString(StandardCharsets.UTF_8)
                .isEqualToNormalizingWhitespace(String.join(";\n", format.statementsAfter(0)) + ";");
    }
}
