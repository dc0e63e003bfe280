package dev.inlay.internal.network.identity;

import dev.inlay.internal.identity.SpiffeId;
import dev.inlay.internal.identity.Svid;
import dev.inlay.time.TimeSource;
import io.grpc.ChannelCredentials;
import io.grpc.ServerCredentials;
import io.grpc.netty.NettySslContextChannelCredentials;
import io.grpc.netty.NettySslContextServerCredentials;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import java.util.function.Predicate;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.TrustManager;

/**
 * TLS connections between programs that authenticate by SPIFFE identities. Each handshake uses the current certificate
 * and trust anchors, so the created credentials stay valid as long as the program runs. Uses TLS 1.3 or 1.2, which is
 * Dapr's minimum.
 *
 * <p>Thread-safe and non-blocking, but the first use loads many of the JDK's cryptographic classes.
 */
public final class IdentityTls {

    private final WorkloadIdentity identity;
    private final TimeSource time;
    private final boolean resumesSessions;

    /** Uses the given identity. */
    public IdentityTls(WorkloadIdentity identity, TimeSource time) {
        this(identity, time, true);
    }

    private IdentityTls(WorkloadIdentity identity, TimeSource time, boolean resumesSessions) {
        this.identity = identity;
        this.time = time;
        this.resumesSessions = resumesSessions;
    }

    /** The same, but every connection checks the certificates, so that a trust anchor that is removed admits nobody any more. */
    public IdentityTls withoutResumption() {
        return new IdentityTls(identity, time, false);
    }

    /** Describes the current certificate, for messages. */
    public String describeCertificate() {
        Svid now = identity.current();
        return "the certificate of this program, '" + now.id() + "', valid until " + now.notAfter();
    }

    /**
     * Credentials for gRPC clients. The client certificate is sent if the server requests it.
     *
     * @param server the accepted identities of the server; see {@link PeerMatchers}
     */
    public ChannelCredentials client(Predicate<? super SpiffeId> server) {
        return client(SslContextBuilder.forClient()
                .keyManager(new IdentityKeyManager(identity::current))
                .trustManager(trust(server)));
    }

    /**
     * Credentials for gRPC clients that have no certificate yet.
     *
     * @param server the accepted identities of the server; see {@link PeerMatchers}
     */
    public static ChannelCredentials anonymousClient(
            TrustAnchors anchors, Predicate<? super SpiffeId> server, TimeSource time) {
        return client(
                SslContextBuilder.forClient().trustManager(new IdentityTrustManager(() -> anchors, server, time)));
    }

    /**
     * Credentials for gRPC servers that require client certificates.
     *
     * @param client the accepted identities of clients; see {@link PeerMatchers}
     */
    public ServerCredentials server(Predicate<? super SpiffeId> client) {
        SslContextBuilder builder = SslContextBuilder.forServer(new IdentityKeyManager(identity::current))
                .trustManager(trust(client))
                .clientAuth(ClientAuth.REQUIRE);
        return NettySslContextServerCredentials.create(TlsContexts.forGrpc(builder));
    }

    /** Credentials for gRPC servers that do not request client certificates, such as sentry. */
    public ServerCredentials serverWithoutClientAuth() {
        SslContextBuilder builder = SslContextBuilder.forServer(new IdentityKeyManager(identity::current));
        return NettySslContextServerCredentials.create(TlsContexts.forGrpc(builder));
    }

    /** The TLS context for an HTTPS server (HTTP/1.1) that does not request client certificates, such as a webhook. */
    public SslContext httpsServer() {
        return TlsContexts.build(SslContextBuilder.forServer(new IdentityKeyManager(identity::current))
                .sslProvider(SslProvider.JDK));
    }

    /**
     * A TLS engine for transports other than gRPC. Both sides present certificates.
     *
     * @param client whether this side opens the connection
     * @param peer the accepted identities of the other side; see {@link PeerMatchers}
     */
    public SSLEngine engine(boolean client, Predicate<? super SpiffeId> peer) {
        KeyManager own = new IdentityKeyManager(identity::current);
        SslContextBuilder builder = client
                ? SslContextBuilder.forClient().keyManager(own)
                : SslContextBuilder.forServer(own).clientAuth(ClientAuth.REQUIRE);
        return TlsContexts.build(builder.sslProvider(SslProvider.JDK).trustManager(trust(peer)))
                .newEngine(UnpooledByteBufAllocator.DEFAULT);
    }

    private TrustManager trust(Predicate<? super SpiffeId> accepted) {
        IdentityTrustManager trust = new IdentityTrustManager(identity::anchors, accepted, time);
        return resumesSessions ? trust : new FullHandshakeTrust(trust);
    }

    private static ChannelCredentials client(SslContextBuilder builder) {
        return NettySslContextChannelCredentials.create(TlsContexts.forGrpc(builder));
    }
}
