package dev.inlay.spring.internal.data;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.context.ConfigurableApplicationContext;

@Tag("slow")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class SqliteRepositoryTests extends RepositoryRules {

    private String[] properties = {};
    private @Nullable ConfigurableApplicationContext application;

    @BeforeAll
    void start(@TempDir Path folder) {
        properties = new String[] {
            "--inlay.isolated=false",
            "--HOME=" + folder,
            "--inlay.components.pubsub.type=pubsub.in-memory",
            "--inlay.components.statestore.type=state.sqlite",
            "--inlay.components.statestore.metadata.connectionString=" + folder.resolve("state.db"),
            "--inlay.name-resolution.type=sqlite",
            "--inlay.name-resolution.configuration.connectionString=" + folder.resolve("registry.db")
        };
        application = StateRepositoryTests.start(properties);
    }

    @AfterAll
    void stop() {
        application().close();
    }

    @Override
    public ConfigurableApplicationContext application() {
        return Objects.requireNonNull(application);
    }

    @Test
    void entitiesSurviveARestart() {
        Ticket saved = tickets().save(new Ticket("1", "ann", 0, null));
        stop();
        application = StateRepositoryTests.start(properties);

        assertThat(tickets().findAll()).containsExactly(saved);
    }
}
