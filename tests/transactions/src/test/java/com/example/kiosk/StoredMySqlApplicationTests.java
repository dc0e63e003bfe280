package com.example.kiosk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.inlay.formats.Fixture;
import dev.inlay.formats.StoppedClock;
import dev.inlay.state.StateClient;
import dev.inlay.testkit.internal.server.MySqlServer;
import dev.inlay.workflow.BlockingWorkflowClient;
import dev.inlay.workflow.WorkflowClient;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.context.ConfigurableApplicationContext;

/** All tables of an application whose cluster is in MySQL, as 29c4e4d7 has left them in a crash right after a commit. */
@Tag("slow")
@Timeout(300)
class StoredMySqlApplicationTests {

    @Test
    void theOutboxTheTaskAndTheWorkflowContinueWithTheirContext(@TempDir Path home) throws IOException {
        MySqlServer server = MySqlServer.shared(MySqlServer.Vendor.MYSQL);
        String database = server.createDatabase();
        server.execute("USE " + database + ";\n" + new Fixture("29c4e4d7/application-mysql.sql").text());

        try (ConfigurableApplicationContext kiosk =
                Kiosk.start(server.jdbcUrl(database), home, StoppedClock.at("2026-11-02T08:30:00Z"))) {
            BlockingWorkflowClient workflows =
                    kiosk.getBean(WorkflowClient.class).blocking();
            List<String> calls = kiosk.getBean(Kiosk.class).calls;

            await().atMost(Duration.ofMinutes(1)).untilAsserted(() -> {
                assertThat(calls).hasSizeGreaterThanOrEqualTo(6);
                assertThat(server.execute("SELECT id FROM " + database + ".inlay_outbox"))
                        .isEmpty();
            });

            assertThat(workflows.result("open", String.class)).isEqualTo("tea by cash");
            assertThat(workflows.result("new", String.class)).isEqualTo("mate by card");
            assertThat(calls)
                    .containsExactlyInAnyOrder(
                            "event 東京 of north",
                            "task of north",
                            "job of north",
                            "cash of north",
                            "mate of north",
                            "card of north");
            assertThat(kiosk.getBean(StateClient.class).blocking().get("city", String.class))
                    .contains("Zürich");
        }
    }
}
