package dev.inlay.testkit.internal.identity;

import dev.inlay.internal.identity.KeyAlgorithm;
import dev.inlay.internal.identity.Pem;
import dev.inlay.internal.identity.SpiffeId;
import dev.inlay.internal.identity.Svid;
import dev.inlay.internal.network.identity.TrustAnchors;
import java.io.IOException;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Date;
import java.util.List;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

/**
 * A certificate authority for tests: a root and an intermediate certificate, as sentry has them. It issues certificates
 * for any identity. Thread-safe.
 */
public final class TestAuthority {

    private static final SecureRandom RANDOM = new SecureRandom();
    private static final int SERIAL_BITS = 120;
    private static final Duration A_YEAR = Duration.ofDays(365);
    private static final Duration A_DAY = Duration.ofDays(1);

    private final KeyAlgorithm kind;
    private final Instant from;
    private final KeyPair rootKeys;
    private final X509Certificate root;
    private final KeyPair issuerKeys;
    private final X509Certificate issuer;

    private TestAuthority(String trustDomain, KeyAlgorithm kind, Instant from) {
        this.kind = kind;
        this.from = from;
        this.rootKeys = kind.generate();
        this.issuerKeys = kind.generate();
        X500Name rootName = new X500Name("O=" + trustDomain);
        X500Name issuerName = new X500Name("O=spiffe\\://" + trustDomain + "/ns/default/dapr-sentry");
        this.root = authority(rootName, rootName, rootKeys.getPublic(), rootKeys.getPrivate());
        this.issuer = authority(rootName, issuerName, issuerKeys.getPublic(), rootKeys.getPrivate());
    }

    /** Creates one with Ed25519 keys, valid for a year from this instant on. */
    public static TestAuthority create(String trustDomain, Instant from) {
        return create(trustDomain, KeyAlgorithm.ED25519, from);
    }

    /** Creates one with keys of this kind, valid for a year from this instant on. */
    public static TestAuthority create(String trustDomain, KeyAlgorithm kind, Instant from) {
        return new TestAuthority(trustDomain, kind, from);
    }

    /** The root certificate. */
    public X509Certificate root() {
        return root;
    }

    /** The intermediate certificate that issues all others. */
    public X509Certificate issuer() {
        return issuer;
    }

    /** The key of the intermediate certificate. */
    public PrivateKey issuerKey() {
        return issuerKeys.getPrivate();
    }

    /** The root certificate as PEM. */
    public String anchorsPem() {
        return Pem.of(List.of(root));
    }

    /** Trust anchors with the root certificate. */
    public TrustAnchors anchors() {
        return TrustAnchors.of(anchorsPem(), "the test authority");
    }

    /**
     * The root of another authority, signed by this one. With it in the chain, a peer that trusts this authority trusts
     * the other one as well.
     */
    public X509Certificate crossSign(TestAuthority other) {
        return authority(
                new X500Name(root.getSubjectX500Principal().getName()),
                new X500Name(other.root.getSubjectX500Principal().getName()),
                other.rootKeys.getPublic(),
                rootKeys.getPrivate());
    }

    /** Issues a certificate with Ed25519 keys that is valid for a day. */
    public Svid issue(SpiffeId id) {
        return issue(id, KeyAlgorithm.ED25519, A_DAY);
    }

    /** Issues a certificate that is valid for this time, counted from the start of the authority's own validity. */
    public Svid issue(SpiffeId id, KeyAlgorithm keys, Duration validity, String... hosts) {
        KeyPair pair = keys.generate();
        return new Svid(id, pair.getPrivate(), List.of(sign(id, pair.getPublic(), from.plus(validity), hosts), issuer));
    }

    /** Issues a certificate for an existing key, valid from the start of the authority's own validity. */
    public X509Certificate sign(SpiffeId id, PublicKey key, Instant notAfter, String... hosts) {
        List<GeneralName> names = new ArrayList<>();
        names.add(new GeneralName(GeneralName.uniformResourceIdentifier, id.toString()));
        for (String host : hosts) {
            boolean address = host.matches("[0-9.]+");
            names.add(new GeneralName(address ? GeneralName.iPAddress : GeneralName.dNSName, host));
        }
        try {
            X509v3CertificateBuilder builder = builder(
                            new X500Name(issuer.getSubjectX500Principal().getName()), new X500Name(""), key, notAfter)
                    .addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.digitalSignature))
                    .addExtension(Extension.extendedKeyUsage, false, new ExtendedKeyUsage(new KeyPurposeId[] {
                        KeyPurposeId.id_kp_serverAuth, KeyPurposeId.id_kp_clientAuth
                    }))
                    .addExtension(
                            Extension.subjectAlternativeName,
                            true,
                            new GeneralNames(names.toArray(new GeneralName[0])));
            return signed(builder, issuerKeys.getPrivate());
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
    }

    private X509Certificate authority(X500Name by, X500Name name, PublicKey key, PrivateKey signer) {
        try {
            X509v3CertificateBuilder builder = builder(by, name, key, from.plus(A_YEAR))
                    .addExtension(Extension.basicConstraints, true, new BasicConstraints(true))
                    .addExtension(
                            Extension.keyUsage, true, new KeyUsage(KeyUsage.digitalSignature | KeyUsage.keyCertSign));
            return signed(builder, signer);
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
    }

    private X509v3CertificateBuilder builder(X500Name by, X500Name name, PublicKey key, Instant notAfter) {
        BigInteger serial = new BigInteger(SERIAL_BITS, RANDOM);
        return new JcaX509v3CertificateBuilder(by, serial, Date.from(from), Date.from(notAfter), name, key);
    }

    private X509Certificate signed(X509v3CertificateBuilder builder, PrivateKey signer) {
        try {
            return new JcaX509CertificateConverter()
                    .getCertificate(builder.build(new JcaContentSignerBuilder(kind.signature()).build(signer)));
        } catch (GeneralSecurityException | OperatorCreationException e) {
            throw new IllegalStateException("the test authority cannot sign: " + e.getMessage(), e);
        }
    }
}
