package dev.inlay.internal.network.peer;

import io.netty.handler.ssl.NotSslRecordException;
import java.security.cert.CertificateException;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/** Describes why a TLS handshake failed. */
final class TlsFailure {

    /** The prefix of the JDK's message for an alert from the other side. */
    private static final String ALERT = "Received fatal alert: ";

    private static final int MAX_CAUSES = 12;

    private TlsFailure() {}

    /**
     * The reason, as the second part of a sentence that starts with the name of the other side.
     *
     * @param own describes the certificate of this program
     * @return null if the failure is not about TLS, such as a closed connection
     */
    static @Nullable String of(@Nullable Throwable failure, String own) {
        Throwable cause = failure;
        for (int depth = 0; cause != null && depth < MAX_CAUSES; depth++) {
            String message = String.valueOf(cause.getMessage());
            if (cause instanceof CertificateException) {
                return "is not trusted here: " + message;
            }
            if (cause instanceof NotSslRecordException) {
                return "does not use TLS (expected: mutual TLS on both sides, or on none)";
            }
            if (cause instanceof SSLException && message.contains(ALERT)) {
                return "does not accept " + own + ": TLS alert "
                        + message.substring(message.indexOf(ALERT) + ALERT.length())
                        + " (expected: certificates of the same sentry or cluster; see the log of the other side)";
            }
            cause = cause.getCause();
        }
        return null;
    }
}
