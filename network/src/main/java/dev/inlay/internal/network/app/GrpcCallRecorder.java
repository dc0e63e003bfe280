package dev.inlay.internal.network.app;

import dev.inlay.internal.telemetry.GrpcCallListener;
import dev.inlay.message.GrpcOutcome;
import dev.inlay.time.TimeSource;
import io.grpc.Status;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Measures one gRPC call, on the client or the server. Thread-safe: requests and responses are counted on different
 * threads.
 */
public final class GrpcCallRecorder {

    private final GrpcCallListener listener;
    private final TimeSource time;
    private final String method;
    private final long start;
    private final AtomicLong received = new AtomicLong();
    private final AtomicLong sent = new AtomicLong();

    /**
     * Starts to measure a call.
     *
     * @param listener is notified when the call has ended
     * @param method the full name, without a leading slash
     */
    public GrpcCallRecorder(GrpcCallListener listener, TimeSource time, String method) {
        this.listener = listener;
        this.time = time;
        this.method = "/" + method;
        this.start = time.nanoTime();
    }

    /** Adds to the received bytes, counted uncompressed. */
    public void received(long bytes) {
        received.addAndGet(bytes);
    }

    /** Adds to the sent bytes, counted uncompressed. */
    public void sent(long bytes) {
        sent.addAndGet(bytes);
    }

    /** Reports the end of the call. Must be called once. */
    public void ended(Status status) {
        listener.callEnded(
                method,
                GrpcOutcome.name(status.getCode().value()),
                received.get(),
                sent.get(),
                time.nanoTime() - start);
    }
}
