package dev.inlay.process.internal.log;

import dev.inlay.internal.host.HostNames;

/** Reads the name of this host. */
public final class HostName {

    private HostName() {}

    /** Prefers the name that the kernel reports: Java queries the name service, which can take seconds. */
    public static String current() {
        return HostNames.current();
    }
}
