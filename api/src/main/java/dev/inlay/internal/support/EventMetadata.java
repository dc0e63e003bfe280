package dev.inlay.internal.support;

/** Dapr's names for the metadata of a publication. */
public final class EventMetadata {

    public static final String TTL = "ttlInSeconds";
    public static final String RAW_PAYLOAD = "rawPayload";

    private EventMetadata() {}
}
