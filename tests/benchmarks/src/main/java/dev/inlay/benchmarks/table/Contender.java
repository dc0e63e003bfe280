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
    SIDECAR,
    /** With the runtime of an earlier build in the application. */
    EMBEDDED_BEFORE,
    /** Through the sidecar of an earlier build. */
    SIDECAR_BEFORE;

    /** Returns the contender whose predecessor this is, or else this one. */
    public Contender current() {
        return switch (this) {
            case EMBEDDED_BEFORE -> EMBEDDED;
            case SIDECAR_BEFORE -> SIDECAR;
            case RAW, EMBEDDED, DAPRD, SIDECAR -> this;
        };
    }

    public boolean isPredecessor() {
        return current() != this;
    }

    public boolean isSidecar() {
        return this == DAPRD || current() == SIDECAR;
    }

    /** Returns the name in the table. */
    public String label() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
