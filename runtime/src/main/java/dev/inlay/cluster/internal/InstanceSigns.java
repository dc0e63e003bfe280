package dev.inlay.cluster.internal;

/** What the runtime and the outbox tell each other about other instances, which the runtime cannot see if they have other state stores. */
public interface InstanceSigns {

    /** Whether this instance has neither a cluster nor a control plane, so that it keeps workflows and jobs to itself. */
    boolean isStandalone();

    /** Another instance of this application has just shown that it is alive, in the outbox of the application's database. */
    void seenInOutbox();
}
