package dev.inlay.component.redis.internal;

import static dev.inlay.testkit.internal.component.Calls.await;

import dev.inlay.internal.cluster.ClusterStore;
import dev.inlay.testkit.component.TestManifest;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import reactor.core.publisher.Flux;

/** The stores of type {@code cluster.redis} that a test has opened. */
final class TestClusterStores implements AutoCloseable {

    private final List<ClusterStore> opened = new ArrayList<>();

    ClusterStore open(String address) {
        return open(Map.of("redisHost", address));
    }

    ClusterStore open(Map<String, String> metadata) {
        ClusterStore store = TestManifest.of(new RedisClusterStoreFactory())
                // Hundreds of calls at once take long on a busy machine.
                .with("readTimeout", "30s")
                .with(metadata)
                .create(ClusterStore.class);
        opened.add(store);
        await(store.init());
        return store;
    }

    @Override
    public void close() {
        await(Flux.fromIterable(opened).flatMap(ClusterStore::close).then());
    }
}
