package dev.inlay.peer;

import dev.inlay.app.GrpcCallRecorder;
import dev.inlay.telemetry.GrpcCallListener;
import dev.inlay.time.TimeSource;
import io.grpc.Metadata;
import io.grpc.ServerStreamTracer;
import io.grpc.Status;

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
        if (fullMethodName.equals(StreamReuse.METHOD.getFullMethodName())) {
            // Its calls report themselves.
            return new ServerStreamTracer() {};
        }
        return new Tracer(new GrpcCallRecorder(listener, time, fullMethodName));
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
