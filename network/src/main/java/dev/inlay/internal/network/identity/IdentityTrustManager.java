package dev.inlay.internal.network.identity;

import dev.inlay.internal.identity.SpiffeId;
import dev.inlay.time.TimeSource;
import java.net.Socket;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.Supplier;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedTrustManager;
import org.jspecify.annotations.Nullable;

/**
 * Accepts certificates that are signed by a current trust anchor and contain an accepted identity. Host names are not
 * checked, because the identity replaces them.
 */
final class IdentityTrustManager extends X509ExtendedTrustManager {

    private final Supplier<TrustAnchors> anchors;
    private final Predicate<? super SpiffeId> accepted;
    private final TimeSource time;

    IdentityTrustManager(Supplier<TrustAnchors> anchors, Predicate<? super SpiffeId> accepted, TimeSource time) {
        this.anchors = anchors;
        this.accepted = accepted;
        this.time = time;
    }

    private void check(X509Certificate @Nullable [] chain) throws CertificateException {
        List<X509Certificate> certificates = chain == null ? List.of() : List.of(chain);
        CertificateChainValidator.validateLeaf(certificates, anchors.get().certificates(), time.now());
        SpiffeId id = PeerIdentity.of(certificates.get(0));
        if (id == null) {
            throw new CertificateException(
                    "the certificate contains no identity (expected: one with a name spiffe://<trust domain>/ns/<namespace>/<app id>)");
        }
        if (!accepted.test(id)) {
            throw new CertificateException(
                    "'" + id + "' is not an accepted identity for this connection (expected: " + accepted + ")");
        }
    }

    @Override
    public void checkClientTrusted(
            X509Certificate @Nullable [] chain, @Nullable String authType, @Nullable SSLEngine engine)
            throws CertificateException {
        check(chain);
    }

    @Override
    public void checkServerTrusted(
            X509Certificate @Nullable [] chain, @Nullable String authType, @Nullable SSLEngine engine)
            throws CertificateException {
        check(chain);
    }

    @Override
    public void checkClientTrusted(
            X509Certificate @Nullable [] chain, @Nullable String authType, @Nullable Socket socket)
            throws CertificateException {
        check(chain);
    }

    @Override
    public void checkServerTrusted(
            X509Certificate @Nullable [] chain, @Nullable String authType, @Nullable Socket socket)
            throws CertificateException {
        check(chain);
    }

    @Override
    public void checkClientTrusted(X509Certificate @Nullable [] chain, @Nullable String authType)
            throws CertificateException {
        check(chain);
    }

    @Override
    public void checkServerTrusted(X509Certificate @Nullable [] chain, @Nullable String authType)
            throws CertificateException {
        check(chain);
    }

    /** Empty, so that clients send the certificate they have. */
    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return new X509Certificate[0];
    }
}
