package dev.inlay.benchmarks.table;

import java.util.Locale;

/** A way to do a piece of work. */
public enum Contender {
    /** Without a runtime: the client of the server alone, or the plain application. */
    RAW,
    /** With the runtime in the application. */
    EMBEDDED,
    /** Through Dapr's sidecar. */
    DAPRD,
    /** Through Inlay's sidecar. */
    SIDECAR;

    /** Returns the name in the table. */
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }
}
