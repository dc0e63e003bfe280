package dev.inlay.formats.context;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.inlay.formats.Fixture;
import dev.inlay.formats.StoppedClock;
import io.micrometer.context.ContextRegistry;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.context.ConfigurableApplicationContext;

class StoredContextTests {

    @BeforeEach
    void registerTenant() {
        ContextRegistry.getInstance().registerThreadLocalAccessor("tenant", Reception.TENANT);
    }

    @AfterEach
    void removeTenant() {
        ContextRegistry.getInstance().removeThreadLocalAccessor("tenant");
    }

    @ParameterizedTest
    @ValueSource(strings = {"after-89d4ba38", "29c4e4d7"})
    void eventsRemindersAndActivitiesRunInTheContextThatWasStoredWithThem(String release, @TempDir Path folder)
            throws Exception {
        Path file = folder.resolve("stored.db");
        try (Connection database = DriverManager.getConnection("jdbc:sqlite:" + file)) {
            new Fixture(release + "/context.sql").loadInto(database);
        }

        try (ConfigurableApplicationContext shop = Reception.start(file, StoppedClock.at("2026-11-02T09:00:00Z"))) {
            await().atMost(Duration.ofSeconds(60))
                    .untilAsserted(() -> assertThat(shop.getBean(Reception.class).contexts)
                            .isEqualTo(Map.of(
                                    "event",
                                    "a&b = ö of 1",
                                    "reminder",
                                    "a&b = ö of 2",
                                    "reminder in the outbox",
                                    "a&b = ö of 3",
                                    "scheduled activity",
                                    "a&b = ö of 4",
                                    "next activity",
                                    "a&b = ö of 4")));
        }
    }
}
