package dev.inlay.internal.network.peer;

import com.google.protobuf.MessageLite;
import dev.inlay.codec.JsonCodec;
import dev.inlay.internal.network.app.CallTracingInterceptor;
import dev.inlay.internal.network.app.ConnectionFailureInterceptor;
import dev.inlay.internal.telemetry.GrpcCallListener;
import dev.inlay.message.InvokeRequest;
import dev.inlay.message.InvokeResponse;
import dev.inlay.time.TimeSource;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ChannelCredentials;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.ForwardingClientCallListener.SimpleForwardingClientCallListener;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.netty.NettyChannelBuilder;
import io.netty.channel.EventLoop;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import reactor.core.publisher.Mono;
import reactor.netty.resources.LoopResources;

/** One connection with a pool of streams, on an event loop of its own. It counts the streams that it opens. */
final class ReusingCaller implements ClientInterceptor, AutoCloseable {

    final AtomicInteger ownStreams = new AtomicInteger();
    final AtomicInteger reusedStreams = new AtomicInteger();
    final AtomicInteger closedStreams = new AtomicInteger();
    final AtomicInteger readyFrames = new AtomicInteger();
    final EventLoop loop;
    final ManagedChannel channel;
    private final LoopResources loops = LoopResources.create("caller", 1, true);

    ReusingCaller(int port, ChannelCredentials credentials, GrpcCallListener calls, TimeSource time) {
        PeerEventLoops own = new PeerEventLoops(loops);
        loop = own.servers().next();
        NettyChannelBuilder builder = NettyChannelBuilder.forAddress("127.0.0.1", port, credentials)
                .eventLoopGroup(loop)
                .channelType(own.clientChannel())
                .directExecutor()
                .disableRetry()
                .intercept(this)
                .intercept(new ConnectionFailureInterceptor("the callee"))
                .intercept(new CallerStreams(calls, time));
        channel = CallTracingInterceptor.addTo(builder, calls, time).build();
    }

    Mono<InvokeResponse> call(InvokeRequest request) {
        return Mono.create(sink -> new StreamingCall(
                        channel.newCall(StreamReuse.INVOCATIONS.carried(), CallerStreams.ONE_FRAME),
                        request,
                        JsonCodec.standard(),
                        sink)
                .start());
    }

    /** The counters of what is received change after the pool has seen it. */
    @Override
    public <Q, A> ClientCall<Q, A> interceptCall(MethodDescriptor<Q, A> method, CallOptions options, Channel next) {
        if (StreamReuse.ofStream(method.getFullMethodName()) == null) {
            ownStreams.incrementAndGet();
            return next.newCall(method, options);
        }
        reusedStreams.incrementAndGet();
        return new SimpleForwardingClientCall<>(next.newCall(method, options)) {
            @Override
            public void start(Listener<A> listener, Metadata headers) {
                super.start(
                        new SimpleForwardingClientCallListener<>(listener) {
                            @Override
                            public void onMessage(A frame) {
                                super.onMessage(frame);
                                if (((MessageLite) frame).getSerializedSize() == 0) {
                                    readyFrames.incrementAndGet();
                                }
                            }

                            @Override
                            public void onClose(Status status, Metadata trailers) {
                                super.onClose(status, trailers);
                                closedStreams.incrementAndGet();
                            }
                        },
                        headers);
            }
        };
    }

    @Override
    public void close() {
        channel.shutdownNow();
        loops.disposeLater(Duration.ZERO, Duration.ofSeconds(5)).block(Duration.ofSeconds(20));
    }
}
