package dev.inlay.internal.cluster;

import java.util.function.BooleanSupplier;

/**
 * What the runtime and the outbox tell each other about other instances, which the runtime cannot see if they have other state stores. It is
 * a client of the runtime.
 *
 * @param isStandalone whether this instance has neither a cluster nor a control plane, so that it keeps workflows and jobs to itself
 * @param seenInOutbox to be run when another instance of this application has shown that it is alive, in the outbox of the application's database
 * @param isWaiting whether another instance has the lease of the state store, so that only that one can take jobs and workflows from the outbox
 */
public record InstanceSigns(boolean isStandalone, Runnable seenInOutbox, BooleanSupplier isWaiting) {}
