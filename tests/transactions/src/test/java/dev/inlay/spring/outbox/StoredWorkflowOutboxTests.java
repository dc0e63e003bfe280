package dev.inlay.spring.outbox;

import static com.example.bank.RunningBank.LIMIT;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

import com.example.bank.RunningBank;
import dev.inlay.formats.Fixture;
import dev.inlay.workflow.WorkflowCancellation;
import dev.inlay.workflow.WorkflowInfo;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The starts, signals and cancellations that a release has committed in one transaction, and not relayed. */
class StoredWorkflowOutboxTests {

    @Test
    void an_application_delivers_them_in_order_with_their_fields(@TempDir Path home) throws Exception {
        String url = "jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1;USER=sa";
        try (Connection connection = DriverManager.getConnection(url)) {
            new Fixture("after-cedbf669/workflow-outbox-h2.sql").loadInto(connection);
        }

        try (RunningBank bank = new RunningBank(RunningBank.Driver.JDBC, url, home)) {
            await().atMost(LIMIT)
                    .until(() -> bank.admin
                            .queryForList("SELECT id FROM inlay_outbox")
                            .isEmpty());

            assertThat(bank.result("東京")).isEqualTo("Zürich a b.");
            WorkflowInfo info = requireNonNull(bank.workflows.get("東京").block(LIMIT));
            assertThat(info.name()).isEqualTo("Tally");
            assertThat(info.tags()).isEqualTo(Map.of("customer", "7"));
            assertThatExceptionOfType(WorkflowCancellation.class).isThrownBy(() -> bank.result("cancelled"));
        }
    }
}
