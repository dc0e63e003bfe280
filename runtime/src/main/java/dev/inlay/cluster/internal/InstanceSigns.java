package dev.inlay.cluster.internal;

/**
 * What the runtime and the outbox tell each other about other instances, which the runtime cannot see if they have other state stores. It is
 * a client of the runtime.
 *
 * @param isStandalone whether this instance has neither a cluster nor a control plane, so that it keeps workflows and jobs to itself
 * @param seenInOutbox to be run when another instance of this application has shown that it is alive, in the outbox of the application's database
 */
public record InstanceSigns(boolean isStandalone, Runnable seenInOutbox) {}
