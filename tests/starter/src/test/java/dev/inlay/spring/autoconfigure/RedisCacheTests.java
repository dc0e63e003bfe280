package dev.inlay.spring.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.inlay.InlayRuntime;
import dev.inlay.job.JobClient;
import dev.inlay.lock.LockClient;
import dev.inlay.pubsub.PublishClient;
import dev.inlay.spring.internal.redis.InlayRedisAutoConfiguration;
import dev.inlay.spring.internal.runtime.InlayAutoConfiguration;
import dev.inlay.state.StateClient;
import dev.inlay.testkit.process.FreePorts;
import dev.inlay.testkit.redis.EmbeddedRedis;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.service.connection.ConnectionDetails;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import reactor.core.publisher.Mono;

/** A deployed application whose Redis can lose data. */
@ExtendWith(OutputCaptureExtension.class)
class RedisCacheTests {

    private static final Duration LIMIT = Duration.ofSeconds(20);

    @TempDir
    Path folder;

    record Carts(StateClient state) {}

    record Reports(JobClient jobs) {}

    record News(PublishClient events) {}

    record Imports(LockClient locks) {}

    /** Has the name of Spring Boot's class, which needs Docker. */
    static final class RedisContainerConnectionDetails implements ConnectionDetails {}

    private ApplicationContextRunner deployed(int port) {
        return new ApplicationContextRunner()
                .withConfiguration(
                        AutoConfigurations.of(InlayAutoConfiguration.class, InlayRedisAutoConfiguration.class))
                .withPropertyValues(
                        "HOME=" + folder,
                        "spring.application.name=orders",
                        "spring.main.cloud-platform=heroku",
                        "spring.data.redis.host=127.0.0.1",
                        "spring.data.redis.port=" + port);
    }

    @Test
    void anApplicationThatStoresDoesNotStartUnlessItHasChosenThisRedis() throws IOException {
        try (EmbeddedRedis cache = EmbeddedRedis.start()) {
            for (Class<?> bean : List.of(Carts.class, Reports.class, News.class, Imports.class)) {
                deployed(cache.port())
                        .withBean(bean)
                        .run(context -> assertThat(context)
                                .getFailure()
                                .hasMessageContainingAll(
                                        cache.address(), "appendonly yes", "inlay.cluster.store=redis"));
            }

            ApplicationContextRunner storing = deployed(cache.port()).withBean(Carts.class);
            for (ApplicationContextRunner exempt : List.of(
                    storing.withPropertyValues("inlay.cluster.store=redis"),
                    storing.withPropertyValues("inlay.components.statestore.type=state.redis"),
                    storing.withPropertyValues("inlay.development=true"),
                    storing.withBean(RedisContainerConnectionDetails.class))) {
                cache.commands().del("orders||cart");
                exempt.run(context ->
                        context.getBean(Carts.class).state().save("cart", 1).block(LIMIT));
                assertThat(cache.commands().hget("orders||cart", "data")).isEqualTo("1");
            }
        }
    }

    @Test
    void aRedisThatHidesItsSettingsIsNotTakenForDurable() throws IOException {
        try (EmbeddedRedis hidden = EmbeddedRedis.start(FreePorts.find(), "user default on nopass ~* &* +@all -info")) {
            deployed(hidden.port())
                    .withBean(Carts.class)
                    .run(context -> assertThat(context)
                            .getFailure()
                            .hasMessageContainingAll("+info", "inlay.cluster.store=redis"));
        }
    }

    @Test
    void anApplicationThatStoresNothingIsHealthyAndSilent(CapturedOutput output) throws IOException {
        try (EmbeddedRedis cache = EmbeddedRedis.start()) {
            deployed(cache.port())
                    .run(context -> context.getBean(InlayRuntime.class)
                            .ping("statestore")
                            .block(LIMIT));

            assertThat(cache.commands().dbsize()).isZero();
            assertThat(output).doesNotContain("appendonly");
        }
    }

    @Test
    void aRedisThatComesUpLaterRefusesWritesUntilItHasTheSetting() {
        int port = FreePorts.find();
        deployed(port).withBean(Carts.class).run(context -> {
            List<Mono<?>> writes = List.of(
                    Mono.defer(() -> context.getBean(StateClient.class).save("cart", 1)),
                    Mono.defer(() -> context.getBean(PublishClient.class).publish("pubsub", "news", 1)),
                    Mono.defer(() -> context.getBean(LockClient.class).tryLock("import")));
            try (EmbeddedRedis cache = EmbeddedRedis.start(
                    port, "dir " + folder, "appendonly yes", "maxmemory 1gb", "maxmemory-policy allkeys-lru")) {
                for (Mono<?> write : writes) {
                    await().atMost(LIMIT)
                            .untilAsserted(() -> assertThatThrownBy(() -> write.block(LIMIT))
                                    .hasMessageContainingAll("allkeys-lru", "noeviction", "inlay.cluster.store=redis"));
                }
                assertThat(cache.commands().dbsize()).isZero();

                cache.commands().configSet("maxmemory-policy", "noeviction");

                writes.forEach(write -> write.block(LIMIT));
                assertThat(cache.commands().keys("*")).contains("orders||cart", "news");
            }
        });
    }
}
