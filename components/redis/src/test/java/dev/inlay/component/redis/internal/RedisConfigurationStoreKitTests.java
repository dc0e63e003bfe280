package dev.inlay.component.redis.internal;

import static dev.inlay.testkit.internal.component.Calls.await;
import static dev.inlay.testkit.internal.component.Calls.failureOf;
import static dev.inlay.testkit.internal.component.Calls.result;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.component.InvalidComponentException;
import dev.inlay.configuration.ConfigurationItem;
import dev.inlay.configuration.ConfigurationStore;
import dev.inlay.testkit.component.TestManifest;
import dev.inlay.testkit.configuration.ConfigurationStoreKit;
import dev.inlay.testkit.internal.component.Calls;
import dev.inlay.testkit.process.FreePorts;
import dev.inlay.testkit.process.TcpProxy;
import io.lettuce.core.AclCategory;
import io.lettuce.core.AclSetuserArgs;
import io.lettuce.core.KillArgs;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Callable;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The Redis store keeps what every configuration store promises, on a real redis-server. */
@Tag("slow")
class RedisConfigurationStoreKitTests extends ConfigurationStoreKit {

    private static final String EVENTS = "notify-keyspace-events";

    private static @Nullable TestRedis shared;

    private final List<AutoCloseable> opened = new ArrayList<>();
    private final TcpProxy proxy = TcpProxy.to(Objects.requireNonNull(shared).port());
    private TestRedis primary = Objects.requireNonNull(shared);

    RedisConfigurationStoreKitTests() throws IOException {}

    @BeforeAll
    static void startServer() throws IOException {
        shared = TestRedis.startWithStores();
    }

    @AfterAll
    static void stopServer() throws IOException {
        Objects.requireNonNull(shared).close();
    }

    @AfterEach
    void closeAll() throws Exception {
        Collections.reverse(opened);
        for (AutoCloseable each : opened) {
            each.close();
        }
        proxy.close();
    }

    private <T extends AutoCloseable> T closeLater(T resource) {
        opened.add(resource);
        return resource;
    }

    private static TestManifest manifest(String address) {
        return TestManifest.of("configuration.redis").with("redisHost", address);
    }

    private ConfigurationStore open(TestManifest manifest) {
        ConfigurationStore store = manifest.create(ConfigurationStore.class);
        opened.add(() -> await(store.close()));
        await(store.init());
        return store;
    }

    @Override
    protected ConfigurationStore createStore() {
        return manifest("127.0.0.1:" + proxy.port()).with("readTimeout", "1s").create(ConfigurationStore.class);
    }

    @Override
    protected void write(Map<String, ConfigurationItem> items) {
        items.forEach((key, item) -> {
            if (item.isDeleted()) {
                primary.commands().del(key);
            } else {
                primary.commands().set(key, item.value() + (item.version().isEmpty() ? "" : "||" + item.version()));
            }
        });
    }

    @Override
    protected List<Outage> outages() {
        return List.of(this::silence, this::failOver, this::restart);
    }

    private void silence(Callable<?> write) throws Exception {
        proxy.silencePresent();
        write.call();
    }

    /** The former primary gets no changes any more. */
    private void failOver(Callable<?> write) throws Exception {
        MovingAddress failover = closeLater(new MovingAddress(primary, proxy));
        failover.demote();
        primary.commands()
                .replicaof(
                        "127.0.0.1",
                        closeLater(new ServerSocket(0, 1, InetAddress.getLoopbackAddress()))
                                .getLocalPort());
        primary = failover.next();
        write.call();
        failover.promote();
    }

    /** The new process has neither the data nor the setting for notifications. */
    private void restart(Callable<?> write) throws Exception {
        primary.kill();
        primary = closeLater(TestRedis.startWithStores());
        write.call();
        proxy.redirect(primary.port());
    }

    @Test
    void valuesAreReadAsDaprReadsThem() {
        primary.commands().mset(Map.of("two", "a||2", "empty", "", "versionOnly", "||1", "bar", "a|b"));
        primary.commands().hset("hash", "field", "value");

        assertThat(result(component().get(Set.of("two", "empty", "versionOnly", "bar", "hash"), Map.of())))
                .isEqualTo(
                        Map.of("two", new ConfigurationItem("a", "2", Map.of()), "bar", ConfigurationItem.of("a|b")));
    }

    @Test
    void aValueThatIsNotUtf8IsRefusedByNameAndLeftOutOfAllItems() {
        primary.commands().mset(Map.of("latin1", "caf", "utf8", "caf\u00e9 \ufffd"));
        // Appends the byte 0x80.
        primary.commands().setbit("latin1", 24, 1);

        assertThat(failureOf(component().get(Set.of("latin1"), Map.of())))
                .hasMessageContaining("'latin1' is not text in UTF-8");
        assertThat(result(component().get(Set.of(), Map.of())))
                .doesNotContainKey("latin1")
                .containsEntry("utf8", ConfigurationItem.of("caf\u00e9 \ufffd"));
    }

    @Test
    void aValueMayContainTheSeparator() {
        primary.commands().mset(Map.of("rule", "large || member||3", "unversioned", "a || b||"));

        assertThat(result(component().get(Set.of("rule", "unversioned"), Map.of())))
                .containsEntry("rule", new ConfigurationItem("large || member", "3", Map.of()))
                .containsEntry("unversioned", ConfigurationItem.of("a || b"));
    }

    @Test
    void aSubscriptionKeepsTheFlagsOfOthersAndSeesAnExpiryInItsOwnDatabase() {
        primary.commands().configSet(EVENTS, "El");
        primary.commands().set("expiring", "of database 0");
        primary.commands().move("expiring", 3);
        Map<String, ConfigurationItem> view =
                follow(open(manifest(primary.address()).with("redisDB", "3")));
        assertThat(view).containsOnlyKeys("expiring");
        assertThat(primary.commands().configGet(EVENTS).get(EVENTS)).contains("E", "l", "K", "g", "$", "x", "e");

        primary.commands().select(3);
        primary.commands().pexpire("expiring", 20);
        primary.commands().select(0);

        eventually(() -> assertThat(view).isEmpty());
    }

    @Test
    void aCancelledSubscriptionClosesItsConnection() {
        result(component().watch(Set.of("cancelled"), Map.of()).next());

        eventually(() ->
                assertThat(primary.commands().pubsubChannels("*cancelled")).isEmpty());
    }

    @Test
    void changesArriveWhereConfigIsForbidden() throws IOException {
        TestRedis managed = closeLater(TestRedis.startWithStores("rename-command CONFIG \"\""));
        Map<String, ConfigurationItem> view =
                follow(open(manifest(managed.address()).with("pollInterval", "20ms")), "a");

        managed.commands().set("a", "1");

        eventually(() -> assertThat(view).containsEntry("a", ConfigurationItem.of("1")));
    }

    @Test
    void aUserWhoMayOnlyReadGetsChangesAndAWrongPasswordIsNamed() {
        primary.commands()
                .aclSetuser(
                        "reader",
                        AclSetuserArgs.Builder.on()
                                .addPassword("s3cret")
                                .allKeys()
                                .resetChannels()
                                .addCategory(AclCategory.READ)
                                .addCategory(AclCategory.CONNECTION));
        TestManifest reader =
                manifest(primary.address()).with("redisUsername", "reader").with("pollInterval", "20ms");
        Map<String, ConfigurationItem> view = follow(open(reader.with("redisPassword", "s3cret")), "read");

        primary.commands().set("read", "1");

        eventually(() -> assertThat(view).containsKey("read"));
        assertThat(failureOf(reader.with("redisPassword", "wr0ng")
                        .create(ConfigurationStore.class)
                        .init()))
                .isInstanceOf(InvalidComponentException.class)
                .hasMessageContaining("password")
                .hasMessageNotContaining("wr0ng");
    }

    @Test
    void aSubscriptionFollowsTheFailoverOfSentinel() throws IOException {
        TestRedis first = closeLater(TestRedis.startWithStores());
        TestRedis second = closeLater(first.startReplica());
        int port = FreePorts.find();
        opened.add(RedisSentinelTests.startSentinel(port, first.port(), 300, 2_000)::stop);
        Map<String, ConfigurationItem> view = follow(open(manifest("127.0.0.1:" + port)
                .with("failover", "true")
                .with("sentinelMasterName", RedisSentinelTests.MASTER)));
        RedisSentinelTests.awaitThatSentinelKnowsAReplica(first);

        first.kill();
        // Sentinel disconnects the clients of the server that it promotes.
        Awaitility.await()
                .atMost(Calls.TIMEOUT)
                .ignoreExceptions()
                .until(() -> second.commands().set("a", "1").equals("OK"));

        eventually(() -> assertThat(view).containsOnlyKeys("a"));
    }

    @Test
    void allNodesOfAClusterAreReadAndWatched(@TempDir Path folder) throws IOException {
        TestCluster cluster = closeLater(TestCluster.start(folder));
        ConfigurationStore store = open(manifest(cluster.left().address()).with("redisType", "cluster"));
        assertThat(cluster.nodeOf("a")).isNotSameAs(cluster.nodeOf("b"));
        Map<String, ConfigurationItem> ofAll = follow(store);
        Map<String, ConfigurationItem> ofTwo = follow(store, "a", "b");

        List.of("a", "b", "c").forEach(key -> cluster.nodeOf(key).commands().set(key, "1"));

        eventually(() -> assertThat(ofAll).containsOnlyKeys("a", "b", "c"));
        eventually(() -> assertThat(ofTwo).containsOnlyKeys("a", "b"));
        assertThat(result(store.get(Set.of(), Map.of()))).containsOnlyKeys("a", "b", "c");

        cluster.nodeOf("a").commands().clientKill(KillArgs.Builder.typePubsub());
        cluster.nodeOf("a").commands().del("a");
        eventually(() -> assertThat(ofTwo).containsOnlyKeys("b"));
    }
}
