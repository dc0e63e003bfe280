package dev.inlay.brokers.deployment;

/** The versions of the application, in the order of their first deployments. */
enum Version {
    OLD,
    NEW,

    /** The new one, after the cures that the check of the contract names. */
    CURED
}
