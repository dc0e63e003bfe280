package dev.inlay.spring.move;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.example.catalog.Catalog;
import dev.inlay.component.sqlite.internal.SqliteFiles;
import dev.inlay.lock.LockClient;
import dev.inlay.state.StateStoreException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;

/** Where the data is if no property of Inlay says so. */
@Tag("slow")
class AutomaticClusterTests extends AbstractMoveTests {

    private static final String DEPLOYED = "K_SERVICE=shop";

    @ParameterizedTest
    @EnumSource
    void replicasShareTheDatabaseOfTheirDataSource(Server server, @TempDir Path otherHome) {
        Database database = server.create();

        try (Shop first = start(database.dataSource(), DEPLOYED);
                Shop second = startOn(otherHome, database.dataSource(), DEPLOYED)) {
            first.state().save("order", "paid");
            first.counter("c").add(5);
            first.events().publish("pubsub", "orders", new MovingShop.Placed(1));

            assertThat(second.state().get("order", String.class)).contains("paid");
            assertThat(second.counter("c").add(1)).isEqualTo(6);
            assertThat(first.context().getBean(LockClient.class).blocking().tryLock("import"))
                    .isPresent();
            assertThat(second.context().getBean(LockClient.class).blocking().tryLock("import"))
                    .isEmpty();
            await().atMost(LIMIT).until(() -> runs("event").equals(List.of("event 1")));
        }
        assertThat(home).isEmptyDirectory();
    }

    @Test
    void anApplicationThatStoresNothingNeedsNoTableAndAcceptsNoData() {
        Database database = Server.POSTGRESQL.create();
        String[] arguments = MovingShop.arguments(
                home, Stream.concat(database.dataSource(), Stream.of(DEPLOYED)).toList());

        try (ConfigurableApplicationContext catalog = new SpringApplicationBuilder(Catalog.class)
                .web(WebApplicationType.NONE)
                .run(arguments)) {
            assertThat(database.count("information_schema.tables where table_schema = 'public'"))
                    .isZero();
            assertThatThrownBy(() -> new Shop(catalog).state().save("unseen", 1))
                    .isInstanceOf(StateStoreException.class);
        }
        assertThat(stateFile()).doesNotExist();
    }

    @Test
    void aDeployedContainerWithoutADatabaseUsesFilesOnlyIfTheyAreChosen() {
        assertRefused(() -> start(Stream.of(DEPLOYED)), "runs in a container", "set inlay.state.embedded=true");
        assertRefused(
                () -> start(Server.POSTGRESQL.create().dataSource(), DEPLOYED, "inlay.cluster.store=none"),
                "has no database");

        try (Shop chosen = start(Server.POSTGRESQL.create().dataSource(), DEPLOYED, "inlay.state.embedded=true")) {
            chosen.state().save("cart", "tea");
            chosen.events().publish("pubsub", "orders", new MovingShop.Placed(1));
        }
        try (Shop development = start(Stream.of())) {
            assertThat(development.state().get("cart", String.class)).contains("tea");
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"POSTGRESQL", "MARIADB"})
    void theFilesMoveOnceIntoANewDataSource(Server server) throws IOException {
        Database database = server.create();
        try (Shop former = start(Stream.of())) {
            former.state().saveAll(Map.of("cart", "tea", "old", "milk"));
            former.counter("c").add(5);
        }
        leaveEvents(Source.FILE, 0, 2);

        try (Shop member = start(database.dataSource())) {
            assertThat(member.state().get("cart", String.class)).contains("tea");
            assertThat(member.counter("c").add(1)).isEqualTo(6);
            await().atMost(LIMIT).until(() -> database.count("inlay_pubsub_messages") == 0);
            member.state().delete("old");
        }

        // As after a move by a release that wrote no marker.
        Files.delete(Path.of(stateFile() + ".moved"));
        try (Shop member = start(database.dataSource())) {
            assertThat(member.state().get("old", String.class)).isEmpty();
        }
        assertThat(runs("event")).containsExactly("event 0", "event 1");
        assertRefused(() -> start(Stream.of()), "has been moved into a cluster");
        start(database.dataSource(), DEPLOYED).close();
        assertRefused(() -> start(server.create().dataSource(), DEPLOYED), "not into this database", "move-from=file");
        try (Shop inAnotherDatabase = start(server.create().dataSource())) {
            assertThat(inAnotherDatabase.state().get("cart", String.class)).isEmpty();
        }
    }

    @Test
    void aFileIsNotAddedUnaskedToADatabaseInWhichTheApplicationHasRun(@TempDir Path otherHome) {
        Database database = Server.POSTGRESQL.create();
        try (Shop developer = start(Stream.of())) {
            developer.jobs().enqueue(MovingShop.Mails.class, mails -> mails.send("test"), LATER);
        }

        try (Shop production = startOn(otherHome, database.dataSource())) {
            production.state().save("cart", "tea");
            assertRefused(() -> start(database.dataSource()), stateFile().toString(), "move-from=file", WITHOUT_MOVE);
        }
        assertRefused(() -> start(database.dataSource()), stateFile().toString(), "move-from=file", WITHOUT_MOVE);

        start(database.dataSource(), WITHOUT_MOVE).close();
        assertThat(database.count("inlay_cluster_documents where name like 'move/%'"))
                .isZero();
    }

    @Test
    void theFileOfEachReplicaMovesOrStopsItsStart(@TempDir Path otherHome) {
        Database database = Server.POSTGRESQL.create();
        try (Shop first = start(Stream.of());
                Shop second = startOn(otherHome, Stream.of())) {
            first.state().saveAll(Map.of("first", 1, "both", 1, "deleted", 1));
            second.state().saveAll(Map.of("second", 2, "both", 2));
        }
        try (Shop first = start(database.dataSource())) {
            first.state().delete("deleted");
        }

        assertRefused(() -> startOn(otherHome, database.dataSource()), "another replica", "move-from=each-file");
        assertRefused(() -> startOn(otherHome, database.moving(Source.FILE).stream()), "move-from=each-file");

        startOn(otherHome, database.dataSource(), "inlay.cluster.move-from=each-file")
                .close();
        try (Shop first = start(database.dataSource(), "inlay.cluster.move-from=each-file");
                Shop second = startOn(otherHome, database.dataSource())) {
            assertThat(Stream.of("first", "second", "both", "deleted")
                            .map(key -> second.state().get(key, Integer.class).orElse(0)))
                    .containsExactly(1, 2, 1, 0);
            assertThat(first.state().get("second", Integer.class)).contains(2);
        }
    }

    @Test
    void dataInRedisStopsTheStartOnANewDataSourceUntilItHasMoved() {
        Database database = Server.POSTGRESQL.create();
        String[] redis = Source.REDIS.connection().toArray(String[]::new);
        try (Shop former = start(Source.REDIS_ONLY.properties())) {
            former.state().save("cart", "tea");
        }

        assertRefused(
                () -> start(database.dataSource(), redis), "has data in the application's Redis", "move-from=redis");

        assertRefused(
                () -> start(Stream.concat(database.dataSource(), Stream.of(WITHOUT_MOVE)), redis),
                "ignore-data-in=redis");

        start(Stream.concat(database.dataSource(), Stream.of("inlay.cluster.move-from=redis")), redis)
                .close();
        try (Shop member = start(database.dataSource(), redis)) {
            assertThat(member.state().get("cart", String.class)).contains("tea");
        }
    }

    @Test
    void aPublisherDoesNotLeaveTheRedisInWhichAnotherApplicationSubscribes() {
        Database database = Server.POSTGRESQL.create();
        String[] redis = Source.REDIS.connection().toArray(String[]::new);
        subscribe(Source.REDIS_ONLY, "spring.application.name=billing");

        assertRefused(() -> start(database.dataSource(), redis), "inlay.components.pubsub.type=pubsub.redis");

        start(Stream.concat(database.dataSource(), Stream.of("inlay.components.pubsub.type=pubsub.redis")), redis)
                .close();
    }

    @Test
    void aCacheBesideTheDatabaseIsSearchedOnceAndGetsNoData() {
        Database database = Server.POSTGRESQL.create();
        REDIS.commands().set("products::1", "tea");
        try (Shop member = start(Stream.concat(database.dataSource(), Source.REDIS.connection()))) {
            member.state().save("cart", "tea");
        }
        assertThat(REDIS.commands().keys("*")).containsExactly("products::1");

        try (Shop whileTheCacheIsDown =
                start(database.dataSource(), "spring.data.redis.host=127.0.0.1", "spring.data.redis.port=1")) {
            assertThat(whileTheCacheIsDown.state().get("cart", String.class)).contains("tea");
        }
    }

    @Test
    void anAddedRedisDoesNotReplaceAFileWithData() {
        try (Shop former = start(Stream.of())) {
            former.state().save("cart", "tea");
        }

        assertRefused(() -> start(Source.REDIS.connection()), "set inlay.state.path=" + stateFile());
        assertRefused(
                () -> start(Source.CLUSTER_IN_REDIS.properties()), stateFile().toString(), WITHOUT_MOVE);

        try (Shop kept = start(Source.REDIS.connection(), "inlay.state.path=" + stateFile())) {
            assertThat(kept.state().get("cart", String.class)).contains("tea");
        }
    }

    @Test
    void eventsThatReachAnotherApplicationThroughTheFileDoNotChangeTheirWayUnasked() {
        Database database = Server.POSTGRESQL.create();
        subscribe(Source.FILE, "spring.application.name=billing");
        start(Stream.of()).close();

        assertRefused(
                () -> start(database.dataSource()),
                "Other applications subscribe to",
                "orders",
                "inlay.pubsub.embedded=true");

        try (Shop member = start(database.dataSource(), "inlay.pubsub.embedded=true", "shop.listens=false")) {
            member.events().publish("pubsub", "orders", new MovingShop.Placed(1));
            await().atMost(LIMIT).until(() -> SqliteFiles.hasWaitingMessages(eventFile(), "billing", Instant.EPOCH));
        }
    }

    @Test
    void aSubscriberIsToldOfAPublisherThatStillUsesTheFile() {
        Database database = Server.POSTGRESQL.create();
        leaveEvents(Source.FILE, 0, 1);
        start(database.dataSource()).close();
        start(database.dataSource()).close();
        try (Shop other = start(Stream.of(), "spring.application.name=billing", "shop.listens=false")) {
            other.events().publish("pubsub", "orders", new MovingShop.Placed(1));
        }

        assertRefused(
                () -> start(database.dataSource()), "Another application publishes", "inlay.pubsub.embedded=true");
    }

    @Test
    void anUnreadableFileOfEventsIsNotTakenForAnEmptyOne() throws IOException {
        Files.createDirectories(eventFile().getParent());
        Files.writeString(eventFile(), "no database ".repeat(100));

        assertRefused(() -> start(Server.POSTGRESQL.create().dataSource()), eventFile() + " may have data");
    }
}
