package dev.inlay.formats;

import dev.inlay.component.redis.internal.RedisClusterStoreFactory;
import dev.inlay.formats.bakery.StoredBakeryKit;
import dev.inlay.testkit.redis.EmbeddedRedis;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;

/** A cluster in Redis. */
@SuppressWarnings("NullAway.Init")
class StoredRedisBakeryTests extends StoredBakeryKit {

    @AutoClose
    private static EmbeddedRedis redis;

    @Override
    protected List<String> load(Path folder) throws IOException, SQLException {
        redis = EmbeddedRedis.start();
        RedisScript.load(new Fixture("after-29c4e4d7/bakery.redis"), redis);
        KilledWriter.expel(
                new RedisClusterStoreFactory(), Map.of("redisHost", redis.address(), "readTimeout", "60s"), "default");
        return List.of(
                BakeryStores.h2("after-29c4e4d7/bakery-h2.sql"),
                "--inlay.cluster.store=redis",
                "--spring.data.redis.host=127.0.0.1",
                "--spring.data.redis.port=" + redis.port());
    }
}
