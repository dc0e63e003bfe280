package dev.inlay.api.tests;

import io.grpc.CallOptions;
import io.grpc.InsecureServerCredentials;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.ServerInterceptors;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.AbstractBlockingStub;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.ServerCalls;
import io.grpc.stub.StreamObserver;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;

/** An application with a gRPC service of its own, which is not part of Dapr's API. */
final class GrpcEchoApp implements AutoCloseable {

    static final MethodDescriptor<String, String> SAY = method("Say", MethodDescriptor.MethodType.UNARY);
    static final MethodDescriptor<String, String> FAIL = method("Fail", MethodDescriptor.MethodType.UNARY);
    static final MethodDescriptor<String, String> CHAT = method("Chat", MethodDescriptor.MethodType.BIDI_STREAMING);

    final BlockingQueue<Metadata> receivedMetadata = new LinkedBlockingQueue<>();
    private final Server server;
    private final ManagedChannel channel;

    GrpcEchoApp() {
        ServerServiceDefinition service = ServerServiceDefinition.builder("test.Echo")
                .addMethod(SAY, ServerCalls.asyncUnaryCall((text, response) -> {
                    response.onNext("said " + text);
                    response.onCompleted();
                }))
                .addMethod(
                        FAIL,
                        ServerCalls.asyncUnaryCall((text, response) -> response.onError(Status.FAILED_PRECONDITION
                                .withDescription("no " + text)
                                .asRuntimeException())))
                .addMethod(CHAT, ServerCalls.asyncBidiStreamingCall(GrpcEchoApp::chat))
                .build();
        server = NettyServerBuilder.forAddress(
                        new InetSocketAddress("127.0.0.1", 0), InsecureServerCredentials.create())
                .addService(ServerInterceptors.intercept(service, new MetadataRecorder(receivedMetadata)))
                .build();
        try {
            server.start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        channel = NettyChannelBuilder.forAddress("127.0.0.1", port())
                .usePlaintext()
                .build();
    }

    private static StreamObserver<String> chat(StreamObserver<String> responses) {
        return new StreamObserver<>() {
            @Override
            public void onNext(String text) {
                responses.onNext(text + "!");
            }

            @Override
            public void onError(Throwable cancelled) {
                // The caller has cancelled the call.
            }

            @Override
            public void onCompleted() {
                responses.onCompleted();
            }
        };
    }

    private record MetadataRecorder(BlockingQueue<Metadata> received) implements ServerInterceptor {
        @Override
        public <Q, A> ServerCall.Listener<Q> interceptCall(
                ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
            received.add(headers);
            return next.startCall(call, headers);
        }
    }

    private static MethodDescriptor<String, String> method(String name, MethodDescriptor.MethodType type) {
        return MethodDescriptor.newBuilder(Text.INSTANCE, Text.INSTANCE)
                .setType(type)
                .setFullMethodName(MethodDescriptor.generateFullMethodName("test.Echo", name))
                .build();
    }

    int port() {
        return server.getPort();
    }

    ManagedChannel channel() {
        return channel;
    }

    @Override
    public void close() {
        channel.shutdownNow();
        server.shutdownNow();
    }

    /** A client stub like those that the protobuf compiler generates. */
    static final class Stub extends AbstractBlockingStub<Stub> {

        Stub(io.grpc.Channel channel, CallOptions options) {
            super(channel, options);
        }

        @Override
        protected Stub build(io.grpc.Channel channel, CallOptions options) {
            return new Stub(channel, options);
        }

        String say(String text) {
            return ClientCalls.blockingUnaryCall(getChannel(), SAY, getCallOptions(), text);
        }

        String fail(String text) {
            return ClientCalls.blockingUnaryCall(getChannel(), FAIL, getCallOptions(), text);
        }
    }

    private enum Text implements MethodDescriptor.Marshaller<String> {
        INSTANCE;

        @Override
        public InputStream stream(String text) {
            return new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8));
        }

        @Override
        public String parse(InputStream stream) {
            try {
                return new String(stream.readAllBytes(), StandardCharsets.UTF_8);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
