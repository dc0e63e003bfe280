package dev.inlay.component.redis;

import io.lettuce.core.LettuceVersion;
import io.lettuce.core.cluster.RedisClusterClient;
import io.lettuce.core.cluster.api.StatefulRedisClusterConnection;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Connects to a Redis Cluster. */
final class ClusterConnections {

    /** Lettuce 6 lets the first command for a node wait for its connection. Lettuce 7, which Spring Boot 4 has, rejects that command. */
    private static final boolean REJECTS_FIRST_COMMAND =
            !String.valueOf(LettuceVersion.getVersion()).startsWith("6.");

    private ClusterConnections() {}

    static CompletionStage<StatefulRedisClusterConnection<String, byte[]>> open(RedisClusterClient cluster) {
        CompletionStage<StatefulRedisClusterConnection<String, byte[]>> opened =
                cluster.refreshPartitionsAsync().thenCompose(known -> cluster.connectAsync(RedisConnection.CODEC));
        return REJECTS_FIRST_COMMAND ? opened.thenCompose(ClusterConnections::withPrimaries) : opened;
    }

    /** A primary that is down fails only the commands for its own slots. */
    private static CompletionStage<StatefulRedisClusterConnection<String, byte[]>> withPrimaries(
            StatefulRedisClusterConnection<String, byte[]> connection) {
        CompletableFuture<?>[] primaries = connection.getPartitions().stream()
                .filter(node -> !node.hasNoSlots())
                .map(node -> connection.getConnectionAsync(
                        node.getUri().getHost(), node.getUri().getPort()))
                .toArray(CompletableFuture<?>[]::new);
        return CompletableFuture.allOf(primaries).handle((all, failure) -> connection);
    }
}
