package dev.inlay.spring.move;

import java.util.stream.Stream;

/** Where the application has its data before a move. */
enum Source {
    FILE,
    /** With events in the file. */
    REDIS,
    /** With events in Redis, as on Kubernetes. */
    REDIS_ONLY,
    CLUSTER_IN_REDIS;

    Stream<String> connection() {
        return this == FILE
                ? Stream.of()
                : Stream.of(
                        "spring.data.redis.host=127.0.0.1", "spring.data.redis.port=" + AbstractMoveTests.REDIS.port());
    }

    Stream<String> properties() {
        return Stream.concat(
                connection(),
                switch (this) {
                    case REDIS_ONLY -> Stream.of("inlay.pubsub.embedded=false");
                    case CLUSTER_IN_REDIS -> Stream.of("inlay.cluster.store=redis");
                    default -> Stream.of();
                });
    }
}
