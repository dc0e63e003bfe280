package dev.inlay.cli.workflow;

import java.util.Collection;
import java.util.Set;

/** The runtime status of a workflow. */
enum Status {
    PENDING,
    RUNNING,
    SUSPENDED,
    STALLED,
    COMPLETED,
    CONTINUED_AS_NEW,
    FAILED,
    CANCELED,
    TERMINATED;

    static final Set<Status> OPEN = Set.of(PENDING, RUNNING, SUSPENDED, STALLED);
    static final Set<Status> ENDED = Set.of(COMPLETED, CONTINUED_AS_NEW, FAILED, CANCELED, TERMINATED);

    /** Takes a name, because a later runtime may have more statuses. */
    static boolean isAmong(String name, Collection<Status> statuses) {
        return statuses.stream().anyMatch(status -> status.name().equals(name));
    }
}
