package dev.inlay.component.pluggable.internal;

import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.MetadataUtils;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFactory;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.socket.nio.NioDomainSocketChannel;
import io.netty.channel.unix.DomainSocketAddress;
import io.netty.channel.unix.DomainSocketChannel;
import java.io.IOException;
import java.net.SocketAddress;
import java.net.UnixDomainSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import reactor.netty.http.HttpResources;
import reactor.netty.resources.LoopResources;

/**
 * The Unix domain socket of a pluggable component.
 *
 * @param folder where it is
 * @param name its name without the extension
 */
record ComponentSocket(SocketFolder folder, String name) {

    /** By this header a process that serves several manifests tells their components apart. */
    private static final Metadata.Key<String> INSTANCE =
            Metadata.Key.of("x-component-instance", Metadata.ASCII_STRING_MARSHALLER);

    /** Servers refuse requests whose authority is a path, which is what gRPC would send. */
    private static final String AUTHORITY = "localhost";

    /** Enough for a bulk read of many values. */
    private static final int MAX_RESPONSE_SIZE = 64 * 1024 * 1024;

    /** gRPC's way to say never. */
    private static final long NEVER_IDLE_DAYS = 365;

    /**
     * One creation of a socket file. A process creates its socket when it starts, so a process that was restarted has
     * another one.
     */
    record Creation(@Nullable Object fileKey, FileTime time) {}

    Path path() {
        return folder.socket(name);
    }

    /** Null if the socket does not exist. */
    @Nullable Creation creation() {
        try {
            BasicFileAttributes attributes = Files.readAttributes(path(), BasicFileAttributes.class);
            return new Creation(attributes.fileKey(), attributes.lastModifiedTime());
        } catch (IOException e) {
            return null;
        }
    }

    /**
     * Makes a connection, which is established by the first call.
     *
     * @param instance the name of the component in its manifest
     */
    ManagedChannel connect(String instance) {
        LoopResources loops = HttpResources.get();
        EventLoopGroup group = loops.onClient(LoopResources.DEFAULT_NATIVE);
        boolean isNative = LoopResources.DEFAULT_NATIVE && LoopResources.hasNativeSupport();
        ChannelFactory<Channel> channels =
                isNative ? () -> loops.onChannel(DomainSocketChannel.class, group) : NioDomainSocketChannel::new;
        Path path = path();
        SocketAddress address = isNative ? new DomainSocketAddress(path.toString()) : UnixDomainSocketAddress.of(path);
        Metadata headers = new Metadata();
        headers.put(INSTANCE, instance);
        return NettyChannelBuilder.forAddress(address, InsecureChannelCredentials.create())
                .overrideAuthority(AUTHORITY)
                .eventLoopGroup(group)
                .channelFactory(channels)
                // gRPC sets it on every connection, and Netty would warn that such a socket does not have it.
                .withOption(ChannelOption.SO_KEEPALIVE, null)
                .directExecutor()
                .disableRetry()
                .idleTimeout(NEVER_IDLE_DAYS, TimeUnit.DAYS)
                .maxInboundMessageSize(MAX_RESPONSE_SIZE)
                .intercept(MetadataUtils.newAttachHeadersInterceptor(headers))
                .build();
    }

    @Override
    public String toString() {
        return path().toString();
    }
}
