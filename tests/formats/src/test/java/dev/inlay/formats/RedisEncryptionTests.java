package dev.inlay.formats;

import dev.inlay.formats.clinic.EncryptionKit;
import dev.inlay.testkit.redis.EmbeddedRedis;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;

/** A cluster in Redis, with the outbox in H2. */
@Tag("slow")
class RedisEncryptionTests extends EncryptionKit {

    @AutoClose
    private final EmbeddedRedis redis = EmbeddedRedis.start("rdbcompression no");

    RedisEncryptionTests() throws IOException {}

    @Override
    protected Stores create(Path home) {
        String h2 = "jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1;USER=sa";
        List<String> arguments = List.of(
                "--spring.datasource.url=" + h2,
                "--inlay.cluster.store=redis",
                "--spring.data.redis.host=127.0.0.1",
                "--spring.data.redis.port=" + redis.port());
        return new Stores(arguments, 3, payloads -> {
            payloads.searchDatabase(h2);
            redis.commands()
                    .keys("*")
                    .forEach(key -> payloads.search(redis.commands().dump(key)));
        });
    }
}
