package dev.inlay.internal.job.scheduler;

import org.jspecify.annotations.Nullable;

/**
 * Identifies a scheduler service.
 *
 * @param file its database, if it is the scheduler of {@code inlay run}, whose address changes
 */
public record SchedulerLocation(String address, @Nullable String file) {

    /** No address has this form. Releases that know no clusters take it for one, and leave its jobs alone. */
    private static final String CLUSTER = "inlay.cluster.store=";

    /** @param store the kind of its database, such as {@code redis} */
    public static SchedulerLocation ofCluster(String store) {
        return new SchedulerLocation(CLUSTER + store, null);
    }

    boolean inCluster() {
        return address.startsWith(CLUSTER);
    }

    /** Addresses of services cannot tell: they change with the number of replicas. */
    boolean mayBeSameAs(SchedulerLocation other) {
        if (inCluster() || other.inCluster()) {
            return equals(other);
        }
        return file == null ? other.file == null : file.equals(other.file);
    }

    String describe() {
        if (inCluster()) {
            return "the database of the cluster (" + address + ")";
        }
        return file == null ? "the scheduler at " + address : "the scheduler of inlay run (" + file + ")";
    }
}
