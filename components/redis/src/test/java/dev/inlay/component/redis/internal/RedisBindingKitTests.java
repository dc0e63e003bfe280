package dev.inlay.component.redis.internal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.binding.BindingRequest;
import dev.inlay.binding.BindingResponse;
import dev.inlay.binding.OutputBinding;
import dev.inlay.testkit.binding.OutputBindingKit;
import dev.inlay.testkit.binding.Restart;
import dev.inlay.testkit.component.Failover;
import dev.inlay.testkit.component.TestManifest;
import dev.inlay.testkit.internal.component.Calls;
import dev.inlay.testkit.process.TcpProxy;
import io.lettuce.core.ScriptOutputType;
import java.io.IOException;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** {@code bindings.redis} on a real redis-server. */
@Tag("slow")
class RedisBindingKitTests extends OutputBindingKit {

    private static TestRedis redis;

    private final AtomicInteger keys = new AtomicInteger();
    private final TcpProxy address = TcpProxy.to(redis.port());
    private @Nullable MovingAddress failover;

    RedisBindingKitTests() throws IOException {}

    @BeforeAll
    static void startServer() throws IOException {
        redis = TestRedis.startWithStores();
    }

    @AfterAll
    static void stopServer() throws IOException {
        redis.close();
    }

    @AfterEach
    void reset() throws IOException {
        if (failover != null) {
            failover.close();
        }
        address.close();
        redis.commands().flushall();
    }

    private TestManifest manifest() {
        return TestManifest.of("bindings.redis").with("redisHost", "127.0.0.1:" + address.port());
    }

    @Override
    protected OutputBinding createBinding() {
        return manifest().create(OutputBinding.class);
    }

    @Override
    protected OutputBinding createBindingWithSecret(String wrongSecret) {
        return manifest()
                .with("redisUsername", "nobody")
                .with("redisPassword", wrongSecret)
                .create(OutputBinding.class);
    }

    @Override
    protected BindingRequest write(byte[] payload) {
        return new BindingRequest("create", payload, Map.of("key", "k" + keys.incrementAndGet()));
    }

    @Override
    protected List<byte[]> written() {
        TestRedis server = failover == null ? redis : failover.next();
        // The test's client reads text.
        String asHex =
                "return (redis.call('get', KEYS[1]):gsub('.', function(c) return string.format('%02x', c:byte()) end))";
        return server.commands().keys("k*").stream()
                .map(key -> HexFormat.of().parseHex(server.commands().<String>eval(asHex, ScriptOutputType.VALUE, key)))
                .toList();
    }

    @Override
    protected int largePayloadBytes() {
        return 64 * 1024;
    }

    @Override
    protected List<BindingRequest> invalidRequests() {
        redis.commands().set("text", "a");
        redis.commands().lpush("list", "a");
        return List.of(
                request("get"),
                request("get", "key", "list"),
                request("increment", "key", "text"),
                request("increment", "key", "text", "ttlInSeconds", "5"),
                request("create", "key", "k", "ttlInSeconds", "0"),
                request("create", "key", "k", "ttlInSeconds", "-1"),
                request("create", "key", "k", "ttl", "soon"));
    }

    @Override
    protected Restart restart() {
        return new Restart() {
            @Override
            public void stop() throws IOException {
                redis.kill();
            }

            @Override
            public void start() throws IOException {
                redis = TestRedis.startWithStores(redis.port());
            }
        };
    }

    @Override
    protected Failover plannedFailover() throws IOException {
        failover = new MovingAddress(redis, address);
        return failover;
    }

    private static BindingRequest request(String operation, String... metadata) {
        Map<String, String> entries = new HashMap<>();
        for (int i = 0; i < metadata.length; i += 2) {
            entries.put(metadata[i], metadata[i + 1]);
        }
        return new BindingRequest(operation, "41".getBytes(UTF_8), entries);
    }

    private @Nullable String call(String operation, String... metadata) {
        BindingResponse response = Calls.await(binding().invoke(request(operation, metadata)));
        return response == null ? null : new String(response.data(), UTF_8);
    }

    @Test
    void a_key_is_created_incremented_read_and_deleted() {
        assertThat(call("create", "key", "n")).isNull();
        assertThat(call("increment", "key", "n")).isNull();
        assertThat(call("get", "key", "n")).isEqualTo("42");
        assertThat(call("get", "key", "n", "delete", "true")).isEqualTo("42");
        assertThat(call("get", "key", "n")).isEmpty();

        call("increment", "key", "n");
        assertThat(redis.commands().get("n")).isEqualTo("1");
        call("delete", "key", "n");
        assertThat(redis.commands().exists("n")).isZero();
    }

    @Test
    void a_write_sets_the_ttl_and_only_create_removes_it() {
        call("create", "key", "n", "ttlInSeconds", "1000");
        call("increment", "key", "n");
        assertThat(redis.commands().ttl("n")).isBetween(900L, 1_000L);

        call("increment", "key", "n", "TTL", "1h");
        assertThat(redis.commands().ttl("n")).isBetween(3_500L, 3_600L);
        assertThat(redis.commands().get("n")).isEqualTo("43");

        call("create", "key", "n");
        assertThat(redis.commands().ttl("n")).isEqualTo(-1);
    }
}
