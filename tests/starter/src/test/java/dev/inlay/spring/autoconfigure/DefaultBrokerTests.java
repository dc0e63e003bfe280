package dev.inlay.spring.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.InlayRuntime;
import dev.inlay.component.ComponentStatus;
import dev.inlay.pubsub.PublishClient;
import dev.inlay.spring.internal.redis.InlayRedisAutoConfiguration;
import dev.inlay.spring.internal.runtime.InlayAutoConfiguration;
import dev.inlay.testkit.redis.EmbeddedRedis;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.assertj.AssertableApplicationContext;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

/** The broker of an application that configures none, but has Redis. */
class DefaultBrokerTests {

    private static final Duration LIMIT = Duration.ofSeconds(20);

    @Test
    void isRedisWhereApplicationsCannotShareAFile(@TempDir Path folder) throws Exception {
        try (EmbeddedRedis redis = EmbeddedRedis.start("dir " + folder, "appendonly yes")) {
            ApplicationContextRunner application = new ApplicationContextRunner()
                    .withConfiguration(
                            AutoConfigurations.of(InlayAutoConfiguration.class, InlayRedisAutoConfiguration.class))
                    .withPropertyValues(
                            "HOME=" + folder, "spring.application.name=shop", "spring.data.redis.port=" + redis.port());

            application.run(context -> assertThat(brokers(context)).containsExactly("pubsub (pubsub.sqlite/v1)"));
            application
                    .withPropertyValues("spring.main.cloud-platform=kubernetes")
                    .run(context -> {
                        assertThat(brokers(context)).containsExactly("pubsub (pubsub.redis/v1)");
                        context.getBean(PublishClient.class)
                                .publish("pubsub", "orders", 1)
                                .block(LIMIT);
                        assertThat(redis.commands().xlen("orders")).isOne();
                    });
        }
    }

    private static List<String> brokers(AssertableApplicationContext context) {
        return context.getBean(InlayRuntime.class).components().stream()
                .map(ComponentStatus::displayName)
                .filter(name -> name.contains("pubsub."))
                .toList();
    }
}
