package dev.inlay.internal.network.invoke;

import dev.inlay.internal.identity.Pem;
import dev.inlay.internal.support.ErrorMessages;
import io.netty.handler.ssl.SslContextBuilder;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.security.cert.CertPathBuilderException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import reactor.netty.http.Http11SslContextSpec;
import reactor.netty.http.client.HttpClient;
import reactor.netty.tcp.SslProvider.GenericSslContextSpec;

/**
 * The TLS settings for an external HTTP service. Requires TLS 1.2 or later and verifies the server's name.
 *
 * @param rootCa trusted CA certificates, PEM; null for those of the JVM
 * @param certificate the client certificate, PEM; null for none
 * @param privateKey the key of the client certificate, PEM; null for none
 */
public record ClientTls(
        @Nullable String rootCa,
        @Nullable String certificate,
        @Nullable String privateKey) {

    public static final ClientTls DEFAULT = new ClientTls(null, null, null);

    private static final String[] PROTOCOLS = {"TLSv1.3", "TLSv1.2"};

    /** Dapr's timeouts for connecting and for the TLS handshake. */
    public static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(15);

    private static final Pattern ALERT = Pattern.compile("[Rr]eceived fatal alert: ([a-z_]+)");

    /** Whether the certificates and the key can be read. */
    public boolean isReadable() {
        try {
            configure(SslContextBuilder.forClient());
            return true;
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    /** The reason of a failure. Failed TLS handshakes have Dapr's message. */
    public static String reason(Throwable error) {
        String reason = ErrorMessages.of(error);
        for (Throwable cause = error; cause != null; cause = cause.getCause()) {
            if (cause instanceof CertPathBuilderException) {
                return "tls: failed to verify certificate: " + reason;
            }
        }
        Matcher alert = ALERT.matcher(reason);
        return alert.find() ? "remote error: tls: " + alert.group(1).replace('_', ' ') : reason;
    }

    /** Adds these settings to a client. Reads the JVM's trust store, so it must not be called on an event loop. */
    public HttpClient apply(HttpClient client) {
        GenericSslContextSpec<SslContextBuilder> context =
                Http11SslContextSpec.forClient().configure(this::configure);
        return client.secure(tls -> tls.sslContext(context).handshakeTimeout(CONNECT_TIMEOUT));
    }

    private void configure(SslContextBuilder context) {
        context.protocols(PROTOCOLS);
        if (rootCa != null) {
            context.trustManager(stream(rootCa));
        }
        if (certificate != null && privateKey != null) {
            context.keyManager(Pem.privateKey(privateKey), chain(certificate));
        }
    }

    private static X509Certificate[] chain(String pem) {
        try {
            return CertificateFactory.getInstance("X.509").generateCertificates(stream(pem)).stream()
                    .map(X509Certificate.class::cast)
                    .toArray(X509Certificate[]::new);
        } catch (CertificateException e) {
            throw new IllegalArgumentException("the certificate cannot be read", e);
        }
    }

    private static InputStream stream(String pem) {
        return new ByteArrayInputStream(pem.getBytes(StandardCharsets.US_ASCII));
    }
}
