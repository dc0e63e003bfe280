package dev.inlay.internal.telemetry;

/** Is notified of gRPC calls that have ended. Called on event loops, so it must not block. Thread-safe. */
@FunctionalInterface
public interface GrpcCallListener {

    /** A no-op listener. */
    GrpcCallListener NONE = (method, status, received, sent, nanos) -> {};

    /**
     * A call has ended.
     *
     * @param method its full name, with a leading slash
     * @param status the status code as Go's gRPC library names it, as {@code NotFound}; Dapr's metrics use it
     * @param received the size of all received messages, uncompressed, in bytes
     * @param sent the size of all sent messages, uncompressed, in bytes
     * @param nanos the duration in nanoseconds
     */
    void callEnded(String method, String status, long received, long sent, long nanos);
}
