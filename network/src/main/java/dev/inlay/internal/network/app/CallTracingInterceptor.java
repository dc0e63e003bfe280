package dev.inlay.internal.network.app;

import dev.inlay.internal.telemetry.GrpcCallListener;
import dev.inlay.time.TimeSource;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ClientStreamTracer;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.netty.NettyChannelBuilder;

/** Reports every call on a client channel to a {@link GrpcCallListener} when it has ended. */
public final class CallTracingInterceptor implements ClientInterceptor {

    private final GrpcCallListener listener;
    private final TimeSource time;

    private CallTracingInterceptor(GrpcCallListener listener, TimeSource time) {
        this.listener = listener;
        this.time = time;
    }

    /** Adds the interceptor to a channel, unless the listener is a no-op. */
    public static NettyChannelBuilder addTo(NettyChannelBuilder channel, GrpcCallListener listener, TimeSource time) {
        return listener == GrpcCallListener.NONE
                ? channel
                : channel.intercept(new CallTracingInterceptor(listener, time));
    }

    @Override
    public <Q, A> ClientCall<Q, A> interceptCall(MethodDescriptor<Q, A> method, CallOptions options, Channel next) {
        return next.newCall(method, options.withStreamTracerFactory(new Factory(method.getFullMethodName())));
    }

    private final class Factory extends ClientStreamTracer.Factory {

        private final String method;

        Factory(String method) {
            this.method = method;
        }

        @Override
        public ClientStreamTracer newClientStreamTracer(ClientStreamTracer.StreamInfo info, Metadata headers) {
            return new Tracer(new GrpcCallRecorder(listener, time, method));
        }
    }

    private static final class Tracer extends ClientStreamTracer {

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
