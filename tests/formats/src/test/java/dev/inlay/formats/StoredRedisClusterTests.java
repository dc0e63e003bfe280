package dev.inlay.formats;

import dev.inlay.component.ComponentFactory;
import dev.inlay.component.redis.internal.RedisClusterStoreFactory;
import dev.inlay.testkit.redis.EmbeddedRedis;
import java.io.IOException;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;

/** The members and jobs of a cluster of instances, in one Redis server. */
@SuppressWarnings("NullAway.Init")
class StoredRedisClusterTests extends StoredClusterKit {

    @AutoClose
    private static EmbeddedRedis redis;

    @BeforeAll
    static void startServer() throws IOException {
        redis = EmbeddedRedis.start();
    }

    @Override
    protected Chosen chosen() {
        return new Chosen(
                1798369743127808L,
                "11aebfe6-ed97-44bd-b437-74f9cfd29525",
                37543,
                "f935a787-f103-42d0-b7f5-15d8529e00be",
                "c55d5a69cbd26e2a");
    }

    @Override
    protected ComponentFactory factory() {
        return new RedisClusterStoreFactory();
    }

    @Override
    protected Map<String, String> load() throws IOException {
        return replaceData("cedbf669/cluster.redis");
    }

    private static Map<String, String> replaceData(String fixture) throws IOException {
        redis.commands().flushall();
        RedisScript.load(new Fixture(fixture), redis);
        return Map.of("redisHost", redis.address(), "readTimeout", "60s");
    }

    @Nested
    class Tasks extends StoredClusterTasksKit {

        @Override
        protected Failure failure() {
            return new Failure(Instant.parse("2026-11-02T08:59:04.532127Z"), "978bb8be7f525d3d", "vm:24299");
        }

        @Override
        protected ComponentFactory factory() {
            return new RedisClusterStoreFactory();
        }

        @Override
        protected Map<String, String> load() throws IOException {
            return replaceData("after-89d4ba38/cluster-tasks.redis");
        }
    }

    @Nested
    class ReleasedTasks extends ReleasedClusterTasksKit {

        @Override
        protected Failure failure() {
            return new Failure(Instant.parse("2026-11-02T08:51:18.874559Z"), "889de6ce43fda2b5", "vm:15319");
        }

        @Override
        protected ComponentFactory factory() {
            return new RedisClusterStoreFactory();
        }

        @Override
        protected Map<String, String> load() throws IOException {
            return replaceData("29c4e4d7/cluster-tasks.redis");
        }
    }
}
