package dev.inlay.formats;

import static java.util.Objects.requireNonNull;

import dev.inlay.component.ComponentFactory;
import dev.inlay.internal.cluster.ClusterStore;
import dev.inlay.internal.job.store.JobStore;
import dev.inlay.internal.job.store.Replica;
import dev.inlay.testkit.component.TestManifest;
import java.time.Duration;
import java.util.Map;

/** The instance of {@code shop} that has written the fixture of a cluster, and is still registered for its jobs. */
final class KilledWriter {

    private static final Duration LIMIT = Duration.ofSeconds(60);

    private KilledWriter() {}

    /** Otherwise the next member would wait for the lease of the writer to end. */
    static void expel(ComponentFactory factory, Map<String, String> metadata, String namespace) {
        ClusterStore store = TestManifest.of(factory).with(metadata).create(ClusterStore.class);
        try {
            store.init().block(LIMIT);
            JobStore jobs = store.jobs(namespace, "shop");
            Replica own = requireNonNull(jobs.join("next", "").block(LIMIT));
            jobs.renew()
                    .flatMapIterable(all -> all)
                    .filter(replica -> !replica.isSameRun(own))
                    .concatMap(jobs::expel)
                    .blockLast(LIMIT);
            jobs.leave().block(LIMIT);
        } finally {
            store.close().block(LIMIT);
        }
    }
}
