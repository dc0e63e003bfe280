package dev.inlay.internal.network.peer;

import dev.inlay.internal.network.app.GrpcCallRecorder;
import dev.inlay.internal.telemetry.GrpcCallListener;
import dev.inlay.time.TimeSource;
import io.grpc.Metadata;
import io.grpc.ServerStreamTracer;
import io.grpc.Status;
import org.jspecify.annotations.Nullable;

/** Reports every call on a server to a {@link GrpcCallListener} when it has ended. */
final class ServerCallTracerFactory extends ServerStreamTracer.Factory {

    private final GrpcCallListener listener;
    private final TimeSource time;

    ServerCallTracerFactory(GrpcCallListener listener, TimeSource time) {
        this.listener = listener;
        this.time = time;
    }

    @Override
    public ServerStreamTracer newServerStreamTracer(String fullMethodName, Metadata headers) {
        StreamReuse<?, ?> protocol = StreamReuse.ofStream(fullMethodName);
        if (protocol != null) {
            return new ReusedStreamTracer(protocol);
        }
        return new Tracer(new GrpcCallRecorder(listener, time, fullMethodName));
    }

    /** Reports each call on {@linkplain StreamReuse a reused stream}. A call ends with its last frame, or with the stream. */
    private final class ReusedStreamTracer extends ServerStreamTracer {

        private final StreamReuse<?, ?> protocol;
        private @Nullable GrpcCallRecorder call;
        private boolean hasResponse;

        ReusedStreamTracer(StreamReuse<?, ?> protocol) {
            this.protocol = protocol;
        }

        @Override
        public synchronized void inboundMessage(int number) {
            call = new GrpcCallRecorder(listener, time, protocol.carried().getFullMethodName());
            hasResponse = false;
        }

        @Override
        public synchronized void inboundUncompressedSize(long bytes) {
            if (call != null) {
                call.received(bytes);
            }
        }

        @Override
        public synchronized void outboundMessageSent(int number, long optionalWireSize, long uncompressedSize) {
            if (call != null && protocol.isResponse(uncompressedSize)) {
                call.sent(uncompressedSize);
                hasResponse = true;
            }
            if (protocol.endsCall(uncompressedSize)) {
                streamClosed(Status.OK);
            }
        }

        /** A request that gets the status OK without a response is sent again, and counts then. */
        @Override
        public synchronized void streamClosed(Status status) {
            if (call != null && (hasResponse || !status.isOk())) {
                call.ended(status);
            }
            call = null;
        }
    }

    private static final class Tracer extends ServerStreamTracer {

        private final GrpcCallRecorder call;

        Tracer(GrpcCallRecorder call) {
            this.call = call;
        }

        @Override
        public void inboundUncompressedSize(long bytes) {
            call.received(bytes);
        }

        @Override
        public void outboundUncompressedSize(long bytes) {
            call.sent(bytes);
        }

        @Override
        public void streamClosed(Status status) {
            call.ended(status);
        }
    }
}
