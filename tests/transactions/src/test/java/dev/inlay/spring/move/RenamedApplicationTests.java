package dev.inlay.spring.move;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.inlay.testkit.process.FreePorts;
import dev.inlay.testkit.redis.EmbeddedRedis;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.context.annotation.Import;

/** A new name does not leave the data behind. */
@Tag("slow")
class RenamedApplicationTests extends AbstractMoveTests {

    @SpringBootConfiguration
    @Import(MovingShop.class)
    static class Main {}

    static final class Other {

        @SpringBootConfiguration
        @Import(MovingShop.class)
        static class Main {}
    }

    private Shop start(Class<?> main, List<String> store, String... more) {
        List<String> properties = Stream.of(store, List.of(more), List.of("inlay.development=false"))
                .flatMap(List::stream)
                .toList();
        return new Shop(new SpringApplicationBuilder(main)
                .web(WebApplicationType.NONE)
                .run(MovingShop.arguments(home, properties)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"file", "postgresql", "mariadb"})
    void aRenamedApplicationIsToldItsFormerAppId(String kind) {
        List<String> store = kind.equals("file")
                ? List.of("inlay.state.embedded=true")
                : Server.valueOf(kind.toUpperCase(Locale.ROOT))
                        .create()
                        .dataSource()
                        .toList();
        String renamed = "spring.application.name=store";
        try (Shop shop = start(Main.class, store)) {
            shop.state().save("cart", "tea");
        }

        // A refused start must not make the new name known.
        assertRefused(() -> start(Main.class, store, renamed), "set inlay.app-id=shop", "set inlay.app-id=store");
        assertRefused(() -> start(Main.class, store, renamed), "set inlay.app-id=shop");

        try (Shop kept = start(Main.class, store, renamed, "inlay.app-id=shop")) {
            assertThat(kept.state().get("cart", String.class)).contains("tea");
        }
        try (Shop separate = start(Main.class, store, renamed, "inlay.app-id=store")) {
            assertThat(separate.state().get("cart", String.class)).isEmpty();
        }
        start(Other.Main.class, store, "spring.application.name=billing").close();
    }

    @Test
    void twoApplicationsWithoutANameDoNotShareTheirData() {
        List<String> store = Server.POSTGRESQL.create().dataSource().toList();
        start(Main.class, store, "spring.application.name=").close();

        assertRefused(
                () -> start(Other.Main.class, store, "spring.application.name="), "has no name", Main.class.getName());
    }

    @Test
    void aRenameIsNoticedWhenAStoreThatWasDownAtTheStartAnswers(CapturedOutput output) throws IOException {
        int port = FreePorts.find();
        List<String> store = List.of("spring.data.redis.host=127.0.0.1", "spring.data.redis.port=" + port);
        String[] settings = {"dir " + home, "appendonly yes", "appendfsync always"};
        try (EmbeddedRedis _ = EmbeddedRedis.start(port, settings)) {
            start(Main.class, store).close();
        }

        try (Shop renamed = start(Main.class, store, "spring.application.name=store");
                EmbeddedRedis _ = EmbeddedRedis.start(port, settings)) {
            await().atMost(LIMIT).until(() -> !renamed.context().isActive());
        }
        assertThat(output).contains("The application stops", "set inlay.app-id=shop");
    }
}
