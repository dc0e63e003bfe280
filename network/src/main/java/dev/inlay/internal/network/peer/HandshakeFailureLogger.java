package dev.inlay.internal.network.peer;

import dev.inlay.internal.identity.SpiffeId;
import dev.inlay.internal.network.identity.PeerIdentity;
import dev.inlay.time.TimeSource;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFactory;
import io.netty.channel.ChannelHandler.Sharable;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ReflectiveChannelFactory;
import io.netty.channel.ServerChannel;
import io.netty.handler.ssl.SslHandler;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;

/**
 * Logs why a TLS handshake with a client failed, which gRPC's server does not do. It observes each accepted connection
 * until its first bytes arrive, then removes itself.
 */
@Sharable
final class HandshakeFailureLogger extends ChannelInboundHandlerAdapter {

    private final TlsFailureLog log;

    private HandshakeFailureLogger(TimeSource time) {
        this.log = new TlsFailureLog(time);
    }

    /** Creates channels of the given type with this handler. */
    static ChannelFactory<ServerChannel> channelFactory(Class<? extends ServerChannel> type, TimeSource time) {
        ReflectiveChannelFactory<? extends ServerChannel> delegate = new ReflectiveChannelFactory<>(type);
        HandshakeFailureLogger handler = new HandshakeFailureLogger(time);
        return () -> {
            ServerChannel channel = delegate.newChannel();
            channel.pipeline().addLast(handler);
            return channel;
        };
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object accepted) {
        if (accepted instanceof Channel connection) {
            connection.pipeline().addLast(new FirstBytesHandler());
        }
        context.fireChannelRead(accepted);
    }

    private final class FirstBytesHandler extends ChannelInboundHandlerAdapter {

        @Override
        public void channelRead(ChannelHandlerContext context, Object bytes) {
            SslHandler tls = context.pipeline().get(SslHandler.class);
            if (tls != null) {
                SocketAddress client = context.channel().remoteAddress();
                tls.handshakeFuture().addListener(handshake -> {
                    if (!handshake.isSuccess()) {
                        logFailure(client, tls, handshake.cause());
                    }
                });
            }
            context.fireChannelRead(bytes);
            context.pipeline().remove(this);
        }
    }

    private void logFailure(SocketAddress client, SslHandler tls, Throwable failure) {
        String reason = TlsFailure.of(failure, describeCertificate(tls.engine().getHandshakeSession()));
        if (reason != null) {
            log.log(
                    "the client at " + (client instanceof InetSocketAddress address ? address.getHostString() : client),
                    reason);
        }
    }

    private static String describeCertificate(@Nullable SSLSession session) {
        Certificate[] chain = session == null ? null : session.getLocalCertificates();
        if (chain == null || chain.length == 0 || !(chain[0] instanceof X509Certificate own)) {
            return "the certificate of this program";
        }
        SpiffeId id = PeerIdentity.of(own);
        return "the certificate of this program, '" + (id == null ? own.getSubjectX500Principal() : id)
                + "', valid until " + own.getNotAfter().toInstant();
    }
}
