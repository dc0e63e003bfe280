package dev.inlay.controlplane.sentry;

import dev.inlay.internal.identity.Pem;
import dev.inlay.internal.identity.SpiffeId;
import dev.inlay.internal.network.identity.CertificateChainValidator;
import dev.inlay.internal.network.identity.Keys;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/**
 * The credentials that sentry issues certificates with. They are validated: the key belongs to the issuer certificate,
 * whose chain leads to a trust anchor. Immutable and thread-safe; {@link #toString} contains no key.
 *
 * @param anchors the root certificates that others are to trust
 * @param chain the issuer certificate, followed by the certificates between it and a root
 * @param key the private key of the issuer
 */
record IssuerCredentials(List<X509Certificate> anchors, List<X509Certificate> chain, PrivateKey key) {

    IssuerCredentials {
        anchors = List.copyOf(anchors);
        chain = List.copyOf(chain);
    }

    /**
     * Parses and validates credentials.
     *
     * @throws IllegalArgumentException if they are invalid; the message explains why
     */
    static IssuerCredentials parse(String anchorsPem, String issuerPem, String keyPem, Instant now) {
        List<X509Certificate> anchors = Pem.certificates(anchorsPem);
        if (anchors.isEmpty()) {
            throw new IllegalArgumentException("failed to parse trust anchors: there is no certificate");
        }
        for (X509Certificate anchor : anchors) {
            if (!isSelfSigned(anchor)) {
                throw new IllegalArgumentException("certificate in trust anchor is not self-signed: "
                        + anchor.getSubjectX500Principal().getName());
            }
        }
        List<X509Certificate> chain = new ArrayList<>(Pem.certificates(issuerPem));
        if (chain.size() > 1 && isSelfSigned(chain.get(chain.size() - 1))) {
            chain.remove(chain.size() - 1);
        }
        if (chain.isEmpty()) {
            throw new IllegalArgumentException("failed to parse issuer chain: there is no certificate");
        }
        PrivateKey key = Pem.privateKey(keyPem);
        if (!Keys.isKeyPair(chain.get(0).getPublicKey(), key)) {
            throw new IllegalArgumentException("issuer key does not match issuer certificate");
        }
        try {
            CertificateChainValidator.validate(chain, anchors, now);
        } catch (CertificateException e) {
            throw new IllegalArgumentException("issuer chain cannot be verified: " + e.getMessage(), e);
        }
        return new IssuerCredentials(anchors, chain, key);
    }

    /** The issuer certificate. */
    X509Certificate issuer() {
        return chain.get(0);
    }

    /** Issues a certificate. The result starts with it, followed by the chain of the issuer. */
    List<X509Certificate> issue(SpiffeId id, PublicKey publicKey, List<String> hosts, Certificates.Validity validity) {
        List<X509Certificate> issued = new ArrayList<>();
        issued.add(Certificates.workload(id, publicKey, hosts, issuer(), key, validity));
        issued.addAll(chain);
        return issued;
    }

    private static boolean isSelfSigned(X509Certificate certificate) {
        try {
            certificate.verify(certificate.getPublicKey());
            return true;
        } catch (GeneralSecurityException e) {
            return false;
        }
    }

    @Override
    public String toString() {
        return "issuer until " + issuer().getNotAfter().toInstant() + ", " + anchors.size() + " roots";
    }
}
