package dev.inlay.formats;

import dev.inlay.formats.bakery.StoredPlainBakeryKit;
import dev.inlay.testkit.redis.EmbeddedRedis;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.AutoClose;

/** A single instance, which finds its jobs, their documents and its failed tasks through indexes in the state store. */
@SuppressWarnings("NullAway.Init")
class StoredRedisPlainBakeryTests extends StoredPlainBakeryKit {

    @AutoClose
    private static EmbeddedRedis redis;

    @Override
    protected List<String> load(Path folder) throws IOException, SQLException {
        redis = EmbeddedRedis.start();
        RedisScript.load(new Fixture("b3e8a4e5/plain-bakery.redis"), redis);
        return BakeryStores.withoutCluster("b3e8a4e5/plain-bakery-h2.sql", "redis", "redisHost=" + redis.address());
    }
}
