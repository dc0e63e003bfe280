package dev.inlay.spring.move;

import static dev.inlay.spring.move.MovingShop.RUNS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.inlay.spring.move.MovingShop.Placed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.context.ConfigurableApplicationContext;

/** Only one of the instances has the files. */
@Tag("slow")
class MoveFromAnotherHostTests extends AbstractMoveTests {

    @Test
    void anInstanceWithoutTheFileWaitsForTheOneThatHasIt(@TempDir Path otherHome, CapturedOutput output)
            throws IOException {
        Database database = Server.POSTGRESQL.create();
        Path file = home.resolve("own.db");
        try (Shop former = start(Stream.of(), "inlay.state.path=" + file)) {
            former.state().save("cart", "tea");
        }
        assertThatThrownBy(() -> move(Source.FILE, database, "inlay.cluster.init-timeout=5s"))
                .hasStackTraceContaining("This instance does not have " + stateFile());
        int seen = output.length();

        CompletableFuture<Shop> other = CompletableFuture.supplyAsync(
                () -> new Shop(MovingShop.start(MovingShop.arguments(otherHome, database.moving(Source.FILE)))),
                NEW_THREAD);
        await().atMost(LIMIT).until(() -> output.toString().indexOf("Waiting for another instance", seen) > 0);
        move(Source.FILE, database, "inlay.state.path=" + file).close();
        try (Shop member = other.join()) {
            assertThat(member.state().get("cart", String.class)).contains("tea");
        }

        assertRefused(() -> start(Stream.of(), "inlay.state.path=" + file), "has been moved into a cluster");
        Files.delete(Path.of(file + ".moved"));
        try (Shop former = start(Stream.of(), "inlay.state.path=" + file)) {
            former.state().save("cart", "coffee");
        }
        assertRefused(
                () -> move(Source.FILE, database, "inlay.state.path=" + file),
                file + " has data that the cluster may lack");
    }

    @ParameterizedTest
    @EnumSource(names = {"POSTGRESQL", "MARIADB"})
    void theEventsInAFileFollowIfAnInstanceWithoutItHasMovedFromRedis(
            Server server, @TempDir Path otherHome, CapturedOutput output) {
        Database database = server.create();
        leaveEvents(Source.REDIS, 0, 3);
        ConfigurableApplicationContext other =
                MovingShop.start(MovingShop.arguments(otherHome, database.moving(Source.REDIS)));
        try (other) {
            assertThat(output).contains("This instance does not have " + otherHome);

            move(Source.REDIS, database, "shop.listens=false").close();
            await().atMost(LIMIT).until(() -> RUNS.contains("event 2"));
            move(Source.REDIS, database, "shop.listens=false").close();
        }
        assertEventsArrive(database, 3);
        assertThat(output)
                .containsOnlyOnce("waiting events: 3; dead letters: 0")
                .doesNotContain("may not be in the cluster");

        try (Shop former = start(Source.REDIS.properties(), "shop.listens=false")) {
            former.events().publish("pubsub", "orders", new Placed(3));
        }
        move(Source.REDIS, database).close();
        assertThat(output).contains(eventFile() + " may not be in the cluster");
    }

    @Test
    void anInstanceWithoutTheFileNeitherBeginsAMoveOfItsEventsAloneNorResumesOne(@TempDir Path otherHome) {
        Database database = Server.POSTGRESQL.create();
        leaveEvents(Source.REDIS, 0, 2);
        String lack = "This instance does not have " + otherHome.resolve(".inlay/events.db");
        List<String> eventsAlone = new ArrayList<>(database.moving(Source.FILE));
        eventsAlone.addAll(List.of(STATE_IN_REDIS, "inlay.cluster.init-timeout=5s"));
        Source.REDIS.connection().forEach(eventsAlone::add);
        assertThatThrownBy(() -> MovingShop.start(MovingShop.arguments(otherHome, eventsAlone)))
                .hasStackTraceContaining(lack);

        createTables(database);
        database.jdbc().execute("alter table inlay_pubsub_messages add constraint full_disk check (id <= 1)");
        assertThatThrownBy(() -> move(Source.REDIS, database)).hasStackTraceContaining("full_disk");
        database.jdbc().execute("alter table inlay_pubsub_messages drop constraint full_disk");
        List<String> resuming = new ArrayList<>(database.moving(Source.REDIS));
        resuming.add("inlay.cluster.init-timeout=5s");
        assertThatThrownBy(() -> MovingShop.start(MovingShop.arguments(otherHome, resuming)))
                .hasStackTraceContaining(lack);
    }
}
