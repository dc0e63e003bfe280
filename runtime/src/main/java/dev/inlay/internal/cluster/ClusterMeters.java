package dev.inlay.internal.cluster;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.function.Supplier;

/** What a member knows about its cluster, as gauges. They read memory, not the store. */
public final class ClusterMeters {

    private ClusterMeters() {}

    public static void register(Supplier<ClusterStatus> status, MeterRegistry registry) {
        Gauge.builder("inlay.cluster.lease", () -> status.get().hasLease() ? 1 : 0)
                .description("Whether this instance holds its lease in the cluster: 1 or 0.")
                .register(registry);
        Gauge.builder("inlay.cluster.members", () -> status.get().members().size())
                .description("The members in the last list that this instance has read.")
                .register(registry);
    }
}
