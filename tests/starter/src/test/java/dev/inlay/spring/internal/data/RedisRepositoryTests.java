package dev.inlay.spring.internal.data;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.spring.apps.ApplicationLauncher;
import dev.inlay.spring.data.EnableStateRepositories;
import dev.inlay.testkit.redis.EmbeddedRedis;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;

/** An application that also has repositories of Spring Data Redis, which Spring Boot configures. */
@Tag("slow")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class RedisRepositoryTests extends RepositoryRules {

    @EnableAutoConfiguration
    @EnableStateRepositories(considerNestedRepositories = true)
    static class Application {}

    private @Nullable EmbeddedRedis redis;
    private @Nullable ConfigurableApplicationContext application;

    @BeforeAll
    void start(@TempDir Path folder) throws IOException {
        EmbeddedRedis server = EmbeddedRedis.start();
        redis = server;
        application = new ApplicationLauncher(folder)
                .start(
                        Application.class,
                        "shop",
                        WebApplicationType.NONE,
                        "--inlay.components.pubsub.type=pubsub.in-memory",
                        "--spring.data.redis.host=127.0.0.1",
                        "--spring.data.redis.port=" + server.port());
    }

    @AfterAll
    void stop() throws IOException {
        application().close();
        Objects.requireNonNull(redis).close();
    }

    @Override
    public ConfigurableApplicationContext application() {
        return Objects.requireNonNull(application);
    }

    @Test
    void eachModuleKeepsItsOwnRepositories() {
        tickets().save(new Ticket("1", "ann", 0, null));
        application().getBean(Visitors.class).save(new Visitors.Visitor("1", "bob"));

        EmbeddedRedis server = Objects.requireNonNull(redis);
        assertThat(server.commands().hget("shop||ticket:1", "data")).contains("\"owner\":\"ann\"");
        assertThat(server.commands().hget("visitor:1", "name")).isEqualTo("bob");
    }
}
