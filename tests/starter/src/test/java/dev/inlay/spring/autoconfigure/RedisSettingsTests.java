package dev.inlay.spring.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.inlay.component.redis.internal.RedisAddress;
import dev.inlay.component.redis.internal.RedisConnectionSettings;
import dev.inlay.component.redis.internal.RedisConnectionSettings.Cluster;
import dev.inlay.component.redis.internal.RedisConnectionSettings.Login;
import dev.inlay.component.redis.internal.RedisConnectionSettings.Sentinel;
import dev.inlay.spring.internal.redis.InlayRedisAutoConfiguration;
import dev.inlay.spring.internal.redis.RedisConnectionProperties;
import dev.inlay.spring.internal.runtime.InlayAutoConfiguration;
import dev.inlay.state.StateClient;
import dev.inlay.testkit.internal.server.RedisNodes;
import dev.inlay.testkit.process.FreePorts;
import dev.inlay.testkit.redis.EmbeddedRedis;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.mock.env.MockEnvironment;

/** The forms of {@code spring.data.redis}. */
class RedisSettingsTests {

    private static final Duration LIMIT = Duration.ofSeconds(20);

    @Test
    void findsTheMasterByItsRoleAlsoAfterAPromotion(@TempDir Path folder) throws Exception {
        try (EmbeddedRedis master = EmbeddedRedis.start();
                EmbeddedRedis replica = EmbeddedRedis.start()) {
            RedisNodes.replicateInMemory(master, replica);
            replica.commands().replicaof("127.0.0.1", master.port());
            RedisNodes.awaitReplication(master, replica);
            String nodes = String.join(",", "127.0.0.1:" + FreePorts.find(), replica.address(), master.address());
            new ApplicationContextRunner()
                    .withConfiguration(
                            AutoConfigurations.of(InlayAutoConfiguration.class, InlayRedisAutoConfiguration.class))
                    .withPropertyValues("HOME=" + folder, "spring.application.name=orders")
                    .withPropertyValues(
                            "spring.data.redis.masterreplica.nodes=" + nodes, "spring.data.redis.database=2")
                    .run(context -> {
                        StateClient state = context.getBean(StateClient.class);
                        state.save("before", 1).block(LIMIT);
                        master.commands().select(2);
                        assertThat(master.commands().hget("orders||before", "data"))
                                .isEqualTo("1");

                        replica.commands().replicaofNoOne();
                        master.commands().replicaof("127.0.0.1", replica.port());

                        await().atMost(LIMIT)
                                .ignoreExceptions()
                                .untilAsserted(() -> state.save("after", 2).block(LIMIT));
                        replica.commands().select(2);
                        assertThat(replica.commands().hget("orders||after", "data"))
                                .isEqualTo("2");
                    });
        }
    }

    @Test
    void emptyPlaceholdersSetNothing() {
        RedisConnectionSettings settings = settingsOf(
                "host=redis.example.org",
                "url=",
                "username=",
                "password=",
                "sentinel.master=",
                "sentinel.nodes=",
                "cluster.nodes=",
                "masterreplica.nodes=");

        assertThat(settings).isEqualTo(settingsOf("host=redis.example.org"));
    }

    @Test
    void aUrlGivesSentinelsTheLoginAndTheDatabaseAndAClusterHasNone() {
        String url = "url=redis://me:secret@unused:6379/3";
        RedisConnectionSettings watched =
                settingsOf(url, "sentinel.master=main", "sentinel.nodes=[::1]:26379", "cluster.nodes=other:7000");
        assertThat(watched.topology())
                .isEqualTo(new Sentinel("main", List.of(new RedisAddress("::1", 26379)), Login.NONE));
        assertThat(watched.login()).isEqualTo(new Login("me", "secret"));
        assertThat(watched.database()).isEqualTo(3);

        RedisConnectionSettings cluster = settingsOf(url, "cluster.nodes=::1:7000", "masterreplica.nodes=other:6379");
        assertThat(cluster.topology()).isEqualTo(new Cluster(List.of(new RedisAddress("::1", 7000))));
        assertThat(cluster.database()).isZero();
        assertThat(settingsOf("url=redis://[::1]:6380").address()).isEqualTo("[::1]:6380");
    }

    private static RedisConnectionSettings settingsOf(String... properties) {
        MockEnvironment environment = new MockEnvironment();
        for (String property : properties) {
            String[] parts = property.split("=", 2);
            environment.setProperty("spring.data.redis." + parts[0], parts[1]);
        }
        return RedisConnectionProperties.of(environment).settings(null);
    }
}
