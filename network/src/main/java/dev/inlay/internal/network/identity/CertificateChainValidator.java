package dev.inlay.internal.network.identity;

import dev.inlay.internal.identity.SpiffeId;
import java.security.GeneralSecurityException;
import java.security.cert.CertPathBuilder;
import java.security.cert.CertStore;
import java.security.cert.CertificateException;
import java.security.cert.CollectionCertStoreParameters;
import java.security.cert.PKIXBuilderParameters;
import java.security.cert.TrustAnchor;
import java.security.cert.X509CertSelector;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Date;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Verifies that a trust anchor has signed a certificate chain (RFC 5280, section 6). Revocation is not checked, because
 * certificates are valid for one day only. The certificates may form more than one path, for example while a root
 * certificate is being replaced.
 */
public final class CertificateChainValidator {

    /** The position of keyCertSign in the key usage bits (RFC 5280, section 4.2.1.3). */
    private static final int KEY_CERT_SIGN = 5;

    private CertificateChainValidator() {}

    /**
     * Verifies a chain.
     *
     * @param chain the certificate to verify, followed by possible intermediate certificates in any order
     * @throws CertificateException if there is no path to a trust anchor; the message names both
     */
    public static void validate(List<X509Certificate> chain, List<X509Certificate> roots, Instant at)
            throws CertificateException {
        if (chain.isEmpty()) {
            throw new CertificateException("there is no certificate (expected: one that a trusted root has signed)");
        }
        try {
            Set<TrustAnchor> anchors = new HashSet<>();
            roots.forEach(root -> anchors.add(new TrustAnchor(root, null)));
            X509CertSelector target = new X509CertSelector();
            target.setCertificate(chain.get(0));
            PKIXBuilderParameters parameters = new PKIXBuilderParameters(anchors, target);
            parameters.addCertStore(CertStore.getInstance("Collection", new CollectionCertStoreParameters(chain)));
            parameters.setRevocationEnabled(false);
            parameters.setDate(Date.from(at));
            CertPathBuilder.getInstance("PKIX").build(parameters);
        } catch (GeneralSecurityException e) {
            throw new CertificateException(describeFailure(chain.get(0), roots, at, e), e);
        }
    }

    /**
     * Verifies the chain of a program, whose own certificate must not be that of a certificate authority.
     *
     * @throws CertificateException as {@link #validate} does
     */
    static void validateLeaf(List<X509Certificate> chain, List<X509Certificate> roots, Instant at)
            throws CertificateException {
        validate(chain, roots, at);
        X509Certificate own = chain.get(0);
        boolean[] usage = own.getKeyUsage();
        if (own.getBasicConstraints() >= 0 || usage != null && usage[KEY_CERT_SIGN]) {
            throw new CertificateException("the certificate of " + PeerIdentity.of(own)
                    + " is one of an authority (expected: one of a program)");
        }
    }

    private static String describeFailure(
            X509Certificate certificate, List<X509Certificate> roots, Instant at, GeneralSecurityException cause) {
        SpiffeId id = PeerIdentity.of(certificate);
        String who = id == null ? certificate.getSubjectX500Principal().getName() : id.toString();
        if (at.isAfter(certificate.getNotAfter().toInstant())) {
            return "the certificate of " + who + " has expired at "
                    + certificate.getNotAfter().toInstant() + " (the local time is " + at + ")";
        }
        if (at.isBefore(certificate.getNotBefore().toInstant())) {
            return "the certificate of " + who + " is not valid before "
                    + certificate.getNotBefore().toInstant() + " (the local time is " + at
                    + "; expected: clocks that agree)";
        }
        return "the certificate of " + who + " is signed by none of the " + roots.size() + " trusted roots: "
                + cause.getMessage();
    }
}
