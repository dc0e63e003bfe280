package dev.inlay.component.redis.internal;

import dev.inlay.time.TimeSource;
import io.lettuce.core.cluster.RedisClusterClient;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/**
 * Reloads the topology of a cluster while commands fail. Lettuce does so after a redirection, but a crashed primary
 * redirects nobody.
 */
final class TopologyRefresh {

    /** The least time between two refreshes, each of which connects to every node. */
    static final Duration INTERVAL = Duration.ofSeconds(1);

    private final RedisClusterClient client;
    private final TimeSource time;
    private final AtomicBoolean isBusy = new AtomicBoolean();

    TopologyRefresh(RedisClusterClient client, TimeSource time) {
        this.client = client;
        this.time = time;
    }

    void onFailure(Throwable error) {
        if (RedisFailures.isTemporary(error) && isBusy.compareAndSet(false, true)) {
            Mono.fromCompletionStage(client::refreshPartitionsAsync)
                    .subscribeOn(Schedulers.boundedElastic())
                    // The command's own failure tells the caller that the cluster is unavailable.
                    .onErrorComplete()
                    .then(Mono.delay(INTERVAL, time.scheduler()))
                    .subscribe(elapsed -> isBusy.set(false));
        }
    }
}
