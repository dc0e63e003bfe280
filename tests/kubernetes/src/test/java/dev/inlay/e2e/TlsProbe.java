package dev.inlay.e2e;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509TrustManager;

/** Checks the TLS configuration of a port. */
final class TlsProbe {

    private static final int TIMEOUT_MILLIS = 10_000;

    private TlsProbe() {}

    /** Whether a port uses TLS and rejects connections without a client certificate. */
    static boolean requiresClientCertificate(String host, int port) {
        try (Socket plain = new Socket()) {
            plain.connect(new InetSocketAddress(host, port), TIMEOUT_MILLIS);
            plain.setSoTimeout(TIMEOUT_MILLIS);
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, new TrustManager[] {new TrustAll()}, null);
            SSLSocket socket = (SSLSocket) context.getSocketFactory().createSocket(plain, host, port, true);
            socket.startHandshake();
            return isClosedAfterHandshake(socket);
        } catch (SSLException rejected) {
            return String.valueOf(rejected.getMessage()).contains("certificate");
        } catch (IOException | GeneralSecurityException e) {
            throw new IllegalStateException(host + ":" + port + " cannot be reached", e);
        }
    }

    /** With TLS 1.3, the server checks the client certificate after the handshake has completed for the client. */
    private static boolean isClosedAfterHandshake(SSLSocket socket) throws SSLException {
        try {
            socket.getOutputStream().write("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
            return socket.getInputStream().read() < 0;
        } catch (SSLException rejected) {
            throw rejected;
        } catch (SocketTimeoutException accepted) {
            return false;
        } catch (IOException closed) {
            return true;
        }
    }

    private static final class TrustAll implements X509TrustManager {

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type) {
            // Only servers are checked.
        }

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type) {
            // The probe accepts each server certificate.
        }

        @Override
        public X509Certificate[] getAcceptedIssuers() {
            return new X509Certificate[0];
        }
    }
}
