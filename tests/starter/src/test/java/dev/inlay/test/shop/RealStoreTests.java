package dev.inlay.test.shop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inlay.test.InlayTest;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;

/** The store of the state, the actors and the jobs is a file, with threads of its own. */
@Tag("slow")
@InlayTest(
        startTime = "2030-01-07T08:00:00Z",
        properties = {
            "spring.main.web-application-type=none",
            "inlay.components.statestore.type=state.sqlite",
            "inlay.components.retrying.type=pubsub.in-memory"
        })
@DirtiesContext
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class RealStoreTests extends ShopFixture {

    @TempDir
    static Path folder;

    @DynamicPropertySource
    static void file(DynamicPropertyRegistry properties) {
        properties.add(
                "inlay.components.statestore.metadata.connectionString",
                () -> folder.resolve("state.db").toString());
    }

    @Test
    @Order(1)
    void timeWaitsForARealStoreWhichCanFail() {
        state.blocking().save("order", "tea");
        basket.add();
        basket.remindIn(30);

        time.advance(Duration.ofDays(1));

        // The reminder has published an event, so the reminder of the actor's outbox follows ten seconds later.
        assertThat(script.journal()).containsExactly("reminder 30M", "expired 30M", "deactivated 1H30M10S");
        assertThat(basket.add()).isEqualTo(1);
        faults.fail("statestore");
        assertThatThrownBy(() -> state.blocking().delete("order")).hasMessageContaining("unavailable");
    }

    @Test
    @Order(2)
    void aRealStoreIsNotWiped() {
        assertThat(state.blocking().get("order", String.class)).contains("tea");
        assertThat(basket.add()).isEqualTo(2);
        assertThat(jobs.blocking().get("Script.invoices")).isNotNull();
    }
}
