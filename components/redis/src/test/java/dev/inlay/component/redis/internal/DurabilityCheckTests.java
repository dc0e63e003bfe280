package dev.inlay.component.redis.internal;

import static dev.inlay.testkit.internal.component.Calls.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.component.Component;
import dev.inlay.testkit.component.TestManifest;
import dev.inlay.testkit.internal.ConsoleOutput;
import dev.inlay.testkit.redis.EmbeddedRedis;
import java.io.IOException;
import org.junit.jupiter.api.Test;

class DurabilityCheckTests {

    private static String logOfStart(String type, EmbeddedRedis redis) {
        Component component =
                TestManifest.of(type).with("redisHost", redis.address()).create(Component.class);
        return ConsoleOutput.during(() -> await(component.init().then(component.close())));
    }

    @Test
    void a_store_and_a_broker_report_a_server_that_can_lose_their_data() throws IOException {
        try (EmbeddedRedis redis = EmbeddedRedis.start()) {
            redis.commands().configSet("appendonly", "no");
            redis.commands().configSet("maxmemory-policy", "volatile-lru");
            assertThat(logOfStart("pubsub.redis", redis))
                    .contains("appendonly yes")
                    .doesNotContain("noeviction");

            redis.commands().configSet("maxmemory", "1gb");
            assertThat(logOfStart("state.redis", redis)).contains("appendonly yes", "volatile-lru", "noeviction");
        }
    }

    @Test
    void an_append_only_file_or_a_replica_is_enough() {
        String info =
                "role:master\r\nmaxmemory:9\r\nmaxmemory_policy:noeviction\r\naof_enabled:%d\r\nconnected_slaves:%d\r\n";

        assertThat(DurabilityCheck.findings(info.formatted(0, 0))).hasSize(1);
        assertThat(DurabilityCheck.findings(info.formatted(1, 0))).isEmpty();
        assertThat(DurabilityCheck.findings(info.formatted(0, 1))).isEmpty();
        assertThat(DurabilityCheck.findings(""))
                .as("without the permission for INFO")
                .isEmpty();
    }
}
