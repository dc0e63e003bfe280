package dev.inlay.component.pluggable.internal;

import dev.inlay.testkit.component.TestManifest;
import io.grpc.BindableService;
import io.grpc.InsecureServerCredentials;
import io.grpc.Metadata;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.netty.NettyServerBuilder;
import io.netty.channel.ChannelOption;
import io.netty.channel.nio.NioEventLoopGroup;
import io.netty.channel.socket.nio.NioServerDomainSocketChannel;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.UnixDomainSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The process of a pluggable component as others write it: a gRPC server on a socket in a folder. Can be restarted. */
final class ComponentProcess implements AutoCloseable {

    private static final Metadata.Key<String> INSTANCE =
            Metadata.Key.of("x-component-instance", Metadata.ASCII_STRING_MARSHALLER);

    private final Path socket;
    private final BindableService[] services;
    private final Consumer<NettyServerBuilder> settings;
    /** On a plain thread, as BlockHound has no say in the processes of others. */
    private final NioEventLoopGroup loops = new NioEventLoopGroup(1, (ThreadFactory) Thread::new);

    private final List<String> calls = new CopyOnWriteArrayList<>();
    private @Nullable Server server;

    ComponentProcess(Path folder, String name, Consumer<NettyServerBuilder> settings, BindableService... services) {
        this.socket = folder.resolve(name + ".sock");
        this.services = services;
        this.settings = settings;
    }

    static ComponentProcess start(Path folder, String name, BindableService... services) {
        ComponentProcess process = new ComponentProcess(folder, name, settings -> {}, services);
        process.start();
        return process;
    }

    void start() {
        NettyServerBuilder builder = NettyServerBuilder.forAddress(
                        UnixDomainSocketAddress.of(socket), InsecureServerCredentials.create())
                .channelType(NioServerDomainSocketChannel.class)
                .bossEventLoopGroup(loops)
                .workerEventLoopGroup(loops)
                .withChildOption(ChannelOption.SO_KEEPALIVE, null)
                .directExecutor()
                .intercept(new Recorder());
        settings.accept(builder);
        for (BindableService service : services) {
            builder.addService(service);
        }
        try {
            server = builder.build().start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    void stop() {
        Server running = server;
        if (running == null) {
            return;
        }
        server = null;
        running.shutdownNow();
        try {
            running.awaitTermination();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    void restart() {
        stop();
        start();
    }

    /** The methods that were called, each with the name of the component instance, as {@code store: Init}. */
    List<String> calls() {
        return calls;
    }

    /** The manifest of a component whose socket is in this folder. */
    static TestManifest manifest(Path folder, String type) {
        return TestManifest.of(
                        Objects.requireNonNull(new PluggableComponentSource(new SocketFolder(folder)).find(type)))
                .named("store");
    }

    @Override
    public void close() {
        stop();
        loops.shutdownGracefully(0, 1, TimeUnit.SECONDS);
    }

    private final class Recorder implements ServerInterceptor {

        @Override
        public <Q, A> ServerCall.Listener<Q> interceptCall(
                ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
            calls.add(headers.get(INSTANCE) + ": " + call.getMethodDescriptor().getBareMethodName());
            return next.startCall(call, headers);
        }
    }
}
