package dev.inlay.internal.state;

/** Metadata of a write that only some stores need. */
public final class WriteHints {

    /** With the value {@code true}, the ETag of a single save does not match a missing key. Redis otherwise accepts it, as in Dapr. */
    public static final String MUST_EXIST = "inlay.mustExist";

    private WriteHints() {}
}
