package dev.inlay.component.redis.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.inlay.component.redis.internal.SteadyTraffic.Position;
import dev.inlay.state.StateStoreUnavailableException;
import dev.inlay.state.StateValue;
import dev.inlay.state.StoreSet;
import dev.inlay.testkit.internal.component.Calls;
import dev.inlay.testkit.process.FreePorts;
import io.lettuce.core.AclSetuserArgs;
import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisURI;
import io.lettuce.core.protocol.CommandType;
import io.lettuce.core.sentinel.api.sync.RedisSentinelCommands;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Future;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.publisher.Mono;
import redis.embedded.RedisSentinel;
import redis.embedded.core.RedisSentinelBuilder;

/** {@code SENTINEL FAILOVER} under steady traffic. The Sentinel that leads it is not the first of the manifest. */
@Tag("slow")
class SentinelFailoverTests {

    private static final String MASTER = "mymaster";

    private final List<RedisSentinel> sentinels = new ArrayList<>();
    private final RedisClient admin = RedisClient.create();
    private TestRedis primary;
    private TestRedis replica;
    private RedisSentinelCommands<String, String> leader;
    private List<Integer> sentinelPorts;

    @SuppressWarnings("NullAway.Init")
    private SteadyTraffic traffic;

    @BeforeEach
    void start() throws IOException {
        primary = TestRedis.startWithStores();
        replica = primary.startReplica();
        int first = startSentinel();
        int second = startSentinel();
        leader = admin.connectSentinel(RedisURI.create("127.0.0.1", second)).sync();
        sentinelPorts = List.of(first, second);
    }

    private void startTraffic() {
        String addresses = "127.0.0.1:" + sentinelPorts.get(0) + ",127.0.0.1:" + sentinelPorts.get(1);
        traffic = new SteadyTraffic("a", addresses, "failover", "true", "sentinelMasterName", MASTER);
    }

    @AfterEach
    void stop() throws IOException {
        traffic.close();
        admin.shutdown(Duration.ZERO, Duration.ofSeconds(2));
        for (RedisSentinel sentinel : sentinels) {
            sentinel.stop();
        }
        replica.close();
        primary.close();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void saves_and_events_leave_the_old_primary_although_it_still_accepts_them(boolean maySubscribe) {
        if (!maySubscribe) {
            sentinelPorts.forEach(port -> admin.connect(RedisURI.create("127.0.0.1", port))
                    .sync()
                    .aclSetuser("default", AclSetuserArgs.Builder.removeCommand(CommandType.PSUBSCRIBE)));
        }
        startTraffic();
        refuseNewRole(primary);
        Position replicated = traffic.position();
        primary.awaitReplication(replica);

        failOver();

        await("a save on the new primary")
                .atMost(Calls.TIMEOUT)
                .ignoreExceptions()
                .until(() -> {
                    boolean isPromoted = replica.commands().info("replication").contains("role:master");
                    String key = "app||" + System.nanoTime();
                    Calls.await(traffic.store.set(write(key)));
                    return isPromoted && replica.writes(key) == 1;
                });
        await("all connections to leave the old primary")
                .atMost(Calls.TIMEOUT)
                .until(() -> primary.commands()
                        .clientList()
                        .lines()
                        .noneMatch(client -> client.matches(".*cmd=(xadd|xreadgroup|evalsha).*")));
        Position moved = traffic.position();
        traffic.awaitService();
        assertThat(primary.commands().info("replication")).contains("role:master");
        traffic.assertKept(new Position(0, 0), replicated);
        traffic.assertKept(moved, traffic.position());
    }

    @Test
    void during_a_promotion_nothing_is_confirmed_and_health_is_down_but_not_for_ever() throws Exception {
        startTraffic();
        refuseNewRole(replica);

        // They begin before the failover, since the rejections last only for some seconds.
        Future<Throwable> save = firstFailure(() -> traffic.store.set(write("app||a")));
        Future<Throwable> storeHealth = firstFailure(traffic.store::ping);
        Future<Throwable> brokerHealth = firstFailure(traffic.client.broker()::ping);

        failOver();

        assertThat(List.of(save, storeHealth, brokerHealth))
                .allSatisfy(failure -> assertThat(failure).succeedsWithin(Calls.TIMEOUT));
        assertThat(save.get())
                .isInstanceOfSatisfying(
                        StateStoreUnavailableException.class,
                        error -> assertThat(error.isRetryable()).isTrue());
        traffic.awaitService();
        assertThat(leader.master(MASTER)).containsEntry("failover-state", "wait_promotion");
        traffic.assertKept(new Position(0, 0), traffic.position());
    }

    /** Repeats a call until it fails because of the promotion. */
    private static Future<Throwable> firstFailure(Supplier<Mono<?>> call) {
        return Mono.delay(Duration.ofMillis(20))
                .then(Mono.defer(() -> call.get().then(Mono.<Throwable>empty())))
                .onErrorResume(Mono::just)
                .repeat()
                .filter(error -> String.valueOf(error.getMessage()).contains("a failover is in progress"))
                .next()
                .timeout(Calls.TIMEOUT)
                .toFuture();
    }

    private void failOver() {
        await("the Sentinel to know a replica")
                .atMost(Calls.TIMEOUT)
                .ignoreExceptions()
                .until(() -> leader.failover(MASTER).equals("OK"));
    }

    /** Keeps a server in a state that otherwise lasts for a moment. */
    private static void refuseNewRole(TestRedis server) {
        server.commands()
                .aclSetuser(
                        "default",
                        AclSetuserArgs.Builder.removeCommand(CommandType.SLAVEOF)
                                .removeCommand(CommandType.REPLICAOF));
    }

    private int startSentinel() throws IOException {
        int port = FreePorts.find();
        RedisSentinel sentinel = new RedisSentinelBuilder()
                .executableProvider(TestRedis.executable())
                .bind("127.0.0.1")
                .port(port)
                .masterName(MASTER)
                .masterPort(primary.port())
                .quorumSize(2)
                .downAfterMilliseconds(60_000L)
                .failOverTimeout(180_000L)
                .onShutdownForceStop(true)
                .build();
        sentinel.start();
        sentinels.add(sentinel);
        return port;
    }

    private static StoreSet write(String key) {
        return new StoreSet(key, StateValue.raw(new byte[] {'1'}));
    }
}
