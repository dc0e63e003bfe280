package dev.inlay.brokers;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.testkit.internal.kafka.KafkaServer;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The broker that other tests use. */
class KafkaServerTests {

    @Test
    void a_killed_broker_comes_back_with_its_data(@TempDir Path folder) throws Exception {
        try (KafkaServer server = KafkaServer.start(folder);
                Admin admin = Admin.create(Map.of(AdminClientConfig.BOOTSTRAP_SERVERS_CONFIG, server.address()))) {
            admin.createTopics(Set.of(new NewTopic("orders", 3, (short) 1)))
                    .all()
                    .get();

            server.kill();
            server.restart();

            assertThat(admin.listTopics().names().get()).contains("orders");
        }
    }
}
