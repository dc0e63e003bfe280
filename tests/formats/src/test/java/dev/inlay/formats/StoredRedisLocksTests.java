package dev.inlay.formats;

import dev.inlay.component.ComponentManifest;
import dev.inlay.testkit.redis.EmbeddedRedis;
import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;

@SuppressWarnings("NullAway.Init")
class StoredRedisLocksTests extends StoredLocksKit {

    @AutoClose
    private static EmbeddedRedis redis;

    @BeforeAll
    static void startServer() throws IOException {
        redis = EmbeddedRedis.start();
    }

    @Override
    protected ComponentManifest load() throws IOException {
        redis.commands().flushall();
        RedisScript.load(new Fixture("cedbf669/locks.redis"), redis);
        return manifest("lock.redis", Map.of("redisHost", redis.address()));
    }

    @Override
    protected long raiseToken(long amount) {
        return redis.commands().incrby("inlay:lock-token", amount);
    }
}
