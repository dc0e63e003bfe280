package dev.inlay.component.redis.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import dev.inlay.component.ComponentMetadata;
import dev.inlay.testkit.internal.component.Calls;
import dev.inlay.time.TimeSource;
import io.lettuce.core.ScriptOutputType;
import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class ServerProfileTests {

    @Test
    void a_busy_server_is_not_taken_for_one_without_replicas_or_features() throws IOException {
        try (TestRedis redis = TestRedis.startWithStores("lua-time-limit 10")) {
            RedisConnectionSettings settings = RedisMetadata.settings(
                    ComponentMetadata.of(new RedisStateStoreFactory().fields(), Map.of("redisHost", redis.address())));
            RedisConnection link = Calls.await(RedisConnection.open(settings, null, TimeSource.system()));
            RedisConnection blocker = Calls.await(RedisConnection.open(settings, null, TimeSource.system()));
            var commands = redis.commands();
            blocker.call(script -> script.eval("while true do end", ScriptOutputType.STATUS))
                    .onErrorComplete()
                    .subscribe();
            try {
                await().atMost(Calls.TIMEOUT)
                        .untilAsserted(
                                () -> assertThat(catchThrowable(commands::ping)).isNotNull());

                assertThatThrownBy(() -> Calls.await(ServerProfile.countReplicas(link)))
                        .hasMessageContaining("BUSY");
                assertThatThrownBy(() -> Calls.await(ServerProfile.read(link))).hasMessageContaining("BUSY");
            } finally {
                commands.scriptKill();
                Calls.await(link.close().then(blocker.close()));
            }
        }
    }
}
