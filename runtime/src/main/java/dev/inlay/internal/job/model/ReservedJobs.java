package dev.inlay.internal.job.model;

/** The names of the jobs that hold Inlay's own data, and never run. */
public final class ReservedJobs {

    /** The job with the declarations. */
    public static final String REGISTRY = "inlay.declared-jobs";

    /** A dormant schedule. The name of the declared job follows. */
    public static final String DORMANT_PREFIX = "inlay.dormant:";

    private ReservedJobs() {}

    public static boolean contains(String name) {
        return name.equals(REGISTRY) || name.startsWith(DORMANT_PREFIX);
    }
}
