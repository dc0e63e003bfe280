package dev.inlay.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.inlay.state.StateStore;
import dev.inlay.state.StateStoreUnavailableException;
import dev.inlay.state.StateValue;
import dev.inlay.state.StoreSet;
import dev.inlay.testkit.component.TestManifest;
import dev.inlay.testkit.internal.component.Calls;
import dev.inlay.testkit.internal.server.RedisNodes;
import dev.inlay.testkit.redis.EmbeddedRedis;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** The versions of Lettuce differ in the commands that they reject, and this module runs with that of each Spring Boot. */
@Tag("slow")
class RedisClusterTests {

    private static final int BURST = 20;

    /** One test, because a cluster takes seconds to form. */
    @Test
    void savesWaitForTheConnectionToANewPrimaryButNotForALostOne(@TempDir Path folder) throws IOException {
        try (EmbeddedRedis primary = RedisNodes.start(folder.resolve("primary.conf"), EmbeddedRedis::start);
                EmbeddedRedis replica = RedisNodes.start(folder.resolve("replica.conf"), EmbeddedRedis::start)) {
            RedisNodes.formCluster(primary);
            RedisNodes.addReplica(replica, primary, List.of(primary));
            StateStore store = TestManifest.of("state.redis")
                    .with("redisHost", primary.address())
                    .with("redisType", "cluster")
                    .create(StateStore.class);
            Calls.await(store.init());
            try {
                Calls.await(saveBurst(store, "before"));

                RedisNodes.promote(replica);
                await("the former primary to redirect")
                        .atMost(Calls.TIMEOUT)
                        .until(() -> !RedisNodes.isPrimary(primary));
                Calls.await(saveBurst(store, "after"));
                assertThat(replica.commands().keys("after*")).hasSize(BURST);

                replica.kill();
                await("a rejection instead of a timeout")
                        .atMost(Calls.TIMEOUT)
                        .untilAsserted(() -> assertThat(Calls.failureOf(save(store, "after0")))
                                .isInstanceOf(StateStoreUnavailableException.class)
                                .hasMessageContaining("not connected"));
            } finally {
                Calls.await(store.close());
            }
        }
    }

    private static Mono<Void> saveBurst(StateStore store, String prefix) {
        return Flux.range(0, BURST).flatMap(i -> save(store, prefix + i)).then();
    }

    private static Mono<Void> save(StateStore store, String key) {
        return store.set(new StoreSet(key, StateValue.raw(new byte[] {1})));
    }
}
