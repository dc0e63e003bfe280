package dev.inlay.internal.peer;

/** The other instance violated the internal protocol. The texts are Dapr's. */
public final class ProtocolViolationException extends RuntimeException {

    ProtocolViolationException(String message) {
        super(message, null, false, false);
    }

    public static ProtocolViolationException incompleteRequest() {
        return new ProtocolViolationException("request does not contain the required fields in the leading chunk");
    }

    public static ProtocolViolationException incompleteResponse() {
        return new ProtocolViolationException("response does not contain the required fields in the leading chunk");
    }

    public static ProtocolViolationException lateRequestEnvelope() {
        return new ProtocolViolationException("request metadata found in non-leading chunk");
    }

    public static ProtocolViolationException lateResponseEnvelope() {
        return new ProtocolViolationException("response metadata found in non-leading chunk");
    }

    public static ProtocolViolationException sequence(long received, long expected) {
        return new ProtocolViolationException("invalid sequence number received: " + Long.toUnsignedString(received)
                + " (expected: " + expected + ")");
    }

    public static ProtocolViolationException length(long received, long announced) {
        return new ProtocolViolationException(
                "the body has " + received + " bytes, but content-length announced " + announced);
    }
}
