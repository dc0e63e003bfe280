package dev.inlay.internal.network.identity;

import io.grpc.netty.GrpcSslContexts;
import io.netty.handler.codec.http2.Http2SecurityUtil;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import io.netty.handler.ssl.SupportedCipherSuiteFilter;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import javax.net.ssl.SSLException;

/** Builds the TLS contexts of connections between programs. They use TLS 1.3 or 1.2, which is Dapr's minimum. */
public final class TlsContexts {

    private static final String[] PROTOCOLS = {"TLSv1.3", "TLSv1.2"};

    /** A resumed session does not check certificates again, so its lifetime is limited. */
    private static final Duration SESSION_TIMEOUT = Duration.ofMinutes(5);

    private TlsContexts() {}

    public static SslContext forGrpc(SslContextBuilder builder) {
        return build(GrpcSslContexts.configure(builder, SslProvider.JDK)
                .ciphers(cipherSuites(System.getProperty("java.vm.info", "")), SupportedCipherSuiteFilter.INSTANCE));
    }

    /**
     * gRPC's cipher suites, the fastest first. Only the C2 compiler uses the processor's AES instructions, and without them ChaCha20 is
     * several times faster than AES-GCM. A JVM that has only C1 describes itself as "emulated-client".
     */
    static List<String> cipherSuites(String vmInfo) {
        if (!vmInfo.contains("emulated-client")) {
            return Http2SecurityUtil.CIPHERS;
        }
        return Http2SecurityUtil.CIPHERS.stream()
                .sorted(Comparator.comparing(suite -> !suite.contains("CHACHA20")))
                .toList();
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
