package dev.inlay.component.sqlite.internal.name;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.inlay.component.AppIdentity;
import dev.inlay.component.InvalidComponentException;
import dev.inlay.peer.NameResolver;
import dev.inlay.peer.PeerAddress;
import dev.inlay.testkit.component.TestManifest;
import dev.inlay.time.TimeSource;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import reactor.core.publisher.Mono;
import reactor.test.scheduler.VirtualTimeScheduler;

class SqliteNameResolverTests {

    private static final AppIdentity ORDERS = new AppIdentity("order-service", "");
    private static final PeerAddress ADDRESS = new PeerAddress("127.0.0.1", 50002);

    @TempDir
    Path folder;

    private final VirtualTimeScheduler clock = VirtualTimeScheduler.create();
    private final List<NameResolver> open = new ArrayList<>();

    SqliteNameResolverTests() {
        clock.advanceTimeBy(Duration.ofDays(20_000));
    }

    @AfterEach
    void closeAll() {
        open.forEach(resolver -> await(resolver.close()));
    }

    @Test
    void instancesOfOneMachineFindEachOther() {
        NameResolver orders = resolver();
        NameResolver client = resolver();
        await(orders.register(ORDERS, ADDRESS));

        assertThat(await(client.resolve("order-service", ""))).containsExactly(ADDRESS);
        assertThat(await(client.registeredAppIds())).containsExactly("order-service");
    }

    @Test
    void anInstanceStaysAnnouncedWhileItLives() {
        NameResolver orders = resolver();
        NameResolver client = resolver();
        await(orders.register(ORDERS, ADDRESS));

        for (int seconds = 0; seconds < 60; seconds++) {
            clock.advanceTimeBy(Duration.ofSeconds(1));
            Awaitility.await()
                    .pollDelay(Duration.ZERO)
                    .atMost(Duration.ofSeconds(5))
                    .until(() -> await(client.resolve("order-service", "")).contains(ADDRESS));
        }
    }

    @Test
    void anAddressThatAnotherInstanceLeftBehindIsTakenOver() {
        await(resolver().register(new AppIdentity("crashed", ""), ADDRESS));
        await(resolver().register(ORDERS, ADDRESS));

        NameResolver client = resolver();
        assertThat(await(client.resolve("crashed", ""))).isEmpty();
        assertThat(await(client.resolve("order-service", ""))).containsExactly(ADDRESS);
    }

    @Test
    void aRegistryThatDaprHasMadeIsUsedAsItIs() throws SQLException {
        try (Connection daprd = connect();
                Statement statement = daprd.createStatement()) {
            statement.execute("CREATE TABLE metadata (key text NOT NULL PRIMARY KEY, value text NOT NULL)");
            statement.execute("CREATE TABLE hosts (registration_id TEXT NOT NULL PRIMARY KEY, address TEXT NOT NULL,"
                    + " app_id TEXT NOT NULL, namespace TEXT NOT NULL, last_update INTEGER NOT NULL)");
            statement.execute("CREATE UNIQUE INDEX hosts_address_idx ON hosts (address)");
            statement.execute("CREATE INDEX hosts_last_update_idx ON hosts (last_update)");
            statement.execute("INSERT INTO metadata VALUES ('nr-migrations', '1')");
            statement.execute("INSERT INTO hosts VALUES ('a', '10.0.0.7:50002', 'theirs', 'default', "
                    + Duration.ofDays(20_000).toSeconds() + ")");
        }
        NameResolver ours = resolver();
        await(ours.register(ORDERS, ADDRESS));

        assertThat(await(ours.resolve("theirs", ""))).containsExactly(new PeerAddress("10.0.0.7", 50002));
    }

    @Test
    void aRegistryTellsDaprThatItsTableIsUpToDate() throws SQLException {
        await(resolver().register(ORDERS, ADDRESS));

        try (Connection daprd = connect();
                Statement statement = daprd.createStatement();
                ResultSet row = statement.executeQuery("SELECT value FROM metadata WHERE key = 'nr-migrations'")) {
            assertThat(row.next()).isTrue();
            assertThat(row.getString(1)).isEqualTo("1");
        }
    }

    @Test
    void aDatabaseInMemoryIsRefusedBecauseNobodyElseSeesIt() {
        assertThatExceptionOfType(InvalidComponentException.class)
                .isThrownBy(() -> resolver(":memory:"))
                .withMessageContaining("connectionString");
    }

    @Test
    void aDiskThatWasFullForAMomentKeepsNobodyFromBeingAnnounced() throws SQLException {
        NameResolver orders = resolver(folder.resolve("registry.db") + "?_pragma=max_page_count(20)");
        open.add(orders);
        await(orders.init());
        AppIdentity tooLarge = new AppIdentity("a".repeat(20_000), "");
        try (Connection other = connect();
                Statement statement = other.createStatement()) {
            statement.execute("CREATE TABLE ballast AS SELECT randomblob(200000)");
            assertThatExceptionOfType(Exception.class)
                    .isThrownBy(() -> await(orders.register(tooLarge, ADDRESS)))
                    .withMessageContaining("full");
            statement.execute("DROP TABLE ballast");
        }
        await(orders.register(tooLarge, ADDRESS));

        assertThat(await(resolver().resolve(tooLarge.appId(), ""))).containsExactly(ADDRESS);
    }

    private Connection connect() throws SQLException {
        return DriverManager.getConnection("jdbc:sqlite:" + folder.resolve("registry.db"));
    }

    private NameResolver resolver() {
        NameResolver resolver = resolver(folder.resolve("registry.db").toString());
        open.add(resolver);
        await(resolver.init());
        return resolver;
    }

    private NameResolver resolver(String connectionString) {
        return TestManifest.of("nameresolution.sqlite")
                .with("connectionString", connectionString)
                .at(TimeSource.of(clock))
                .create(NameResolver.class);
    }

    @SuppressWarnings("NullAway") // tests know when there is a value
    private static <T> T await(Mono<T> result) {
        return result.block(Duration.ofSeconds(10));
    }
}
