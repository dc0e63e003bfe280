package dev.inlay.identity.internal;

import io.grpc.netty.GrpcSslContexts;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import java.time.Duration;
import javax.net.ssl.SSLException;

/** Builds the TLS contexts of connections between programs. They use TLS 1.3 or 1.2, which is Dapr's minimum. */
public final class TlsContexts {

    private static final String[] PROTOCOLS = {"TLSv1.3", "TLSv1.2"};

    /** A resumed session does not check certificates again, so its lifetime is limited. */
    private static final Duration SESSION_TIMEOUT = Duration.ofMinutes(5);

    private TlsContexts() {}

    public static SslContext forGrpc(SslContextBuilder builder) {
        return build(GrpcSslContexts.configure(builder, SslProvider.JDK));
    }

    public static SslContext build(SslContextBuilder builder) {
        try {
            SslContext context = builder.protocols(PROTOCOLS).build();
            context.sessionContext().setSessionTimeout((int) SESSION_TIMEOUT.toSeconds());
            return context;
        } catch (SSLException e) {
            throw new IllegalStateException(
                    "this JVM does not support TLS: " + e.getMessage() + " (expected: TLS 1.2 or 1.3)", e);
        }
    }
}
