package dev.inlay.spring.internal.data;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inlay.InlayRuntime;
import dev.inlay.InlayRuntimes;
import dev.inlay.RuntimeOptions;
import dev.inlay.codec.JsonCodec;
import dev.inlay.component.ComponentManifest;
import dev.inlay.component.ResourceSource;
import dev.inlay.spring.data.StateRepository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.dao.OptimisticLockingFailureException;
import org.springframework.data.annotation.Id;
import org.springframework.data.annotation.Version;
import org.springframework.data.keyvalue.annotation.KeySpace;
import org.springframework.data.repository.CrudRepository;
import org.springframework.data.repository.NoRepositoryBean;

/** The entities that the repositories of a release have saved. The full name of {@link Price} is in its key. */
@SuppressWarnings("NullAway.Init")
class StoredEntitiesTests {

    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final Path FIXTURE = Path.of("../formats/fixtures/cedbf669/entities.sql");

    @KeySpace("order")
    record Order(
            @Id String id,
            String owner,
            Instant placed,
            List<String> products,
            @Version @Nullable String version) {}

    @KeySpace("shelf")
    record Shelf(@Id Long id, int count, @Version @Nullable Long version) {}

    enum Size {
        LARGE
    }

    @KeySpace("dev.inlay.spring.internal.data.StoredEntitiesTests$Price")
    record Price(@Id Size id, int cents) {}

    // The applications of the other tests scan this package.
    @NoRepositoryBean
    interface Orders extends StateRepository<Order, String> {}

    @NoRepositoryBean
    interface Shelves extends StateRepository<Shelf, Long> {}

    @NoRepositoryBean
    interface Prices extends StateRepository<Price, Size> {}

    private InlayRuntime runtime;
    private StateRepositoryFactory repositories;

    @BeforeEach
    void load(@TempDir Path folder) throws IOException, SQLException {
        Path file = folder.resolve("stored.db");
        try (Connection connection = DriverManager.getConnection("jdbc:sqlite:" + file);
                Statement statement = connection.createStatement()) {
            statement.executeUpdate(Files.readString(FIXTURE));
        }
        runtime = InlayRuntimes.builder(RuntimeOptions.of("shop").withHostAddress("127.0.0.1"))
                .component(ComponentManifest.of(
                        "store",
                        "state.sqlite",
                        "v1",
                        Map.of("connectionString", file.toString()),
                        ResourceSource.of("test")))
                .build();
        runtime.start().block(LIMIT);
        repositories = new StateRepositoryFactory(new BlockingStore(runtime, "store"), JsonCodec.standard());
    }

    @AfterEach
    void stop() {
        runtime.stop().block(LIMIT);
    }

    @Test
    void entitiesAreFoundByTheirIdsAndListedWithAllTheirFields() {
        Order order = new Order(
                "50%|Zürich\0",
                "ann",
                Instant.parse("2026-11-02T08:00:00.123Z"),
                List.of("tea", "mate"),
                "1df518b4-7b04-4543-8188-e8a2b6321d4c");

        assertFound(repositories.getRepository(Orders.class), order.id(), order);
        assertFound(repositories.getRepository(Shelves.class), 42L, new Shelf(42L, 7, 2L));
        assertFound(repositories.getRepository(Prices.class), Size.LARGE, new Price(Size.LARGE, 350));
    }

    @Test
    void aCounterContinuesWithTheVersionOfTheRelease() {
        Shelves shelves = repositories.getRepository(Shelves.class);

        assertThatThrownBy(() -> shelves.save(new Shelf(42L, 8, 1L)))
                .isInstanceOf(OptimisticLockingFailureException.class);
        assertThat(shelves.save(new Shelf(42L, 8, 2L)).version()).isEqualTo(3);
    }

    private static <T, I> void assertFound(CrudRepository<T, I> repository, I id, T entity) {
        assertThat(repository.findById(id)).contains(entity);
        assertThat(repository.findAll()).containsExactly(entity);
    }
}
