package dev.inlay.component.redis.internal;

import dev.inlay.internal.cluster.ClusterKeys;
import dev.inlay.internal.identity.KeyAlgorithm;
import dev.inlay.internal.identity.Pem;
import dev.inlay.internal.network.identity.TlsContexts;
import io.grpc.ChannelCredentials;
import io.grpc.netty.NettySslContextChannelCredentials;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import java.io.IOException;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.Date;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Callable;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.security.auth.x500.X500Principal;
import org.bouncycastle.asn1.ASN1Encodable;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.jspecify.annotations.Nullable;

/** What an SSL bundle provides: ordinary certificates, without a SPIFFE id or an address. */
final class TestKeys implements ClusterKeys {

    private static final char[] PASSWORD = "test".toCharArray();

    private final KeyManager[] keys;
    private final TrustManager[] trust;

    /** A key with its certificate. */
    record Holder(PrivateKey key, List<X509Certificate> chain) {}

    private TestKeys(KeyManager[] keys, TrustManager[] trust) {
        this.keys = keys;
        this.trust = trust;
    }

    static Holder authority() {
        return issue(null, Extension.basicConstraints, new BasicConstraints(true));
    }

    static TestKeys of(Holder authority) {
        KeyPurposeId[] both = {KeyPurposeId.id_kp_clientAuth, KeyPurposeId.id_kp_serverAuth};
        return of(authority, Extension.extendedKeyUsage, new ExtendedKeyUsage(both));
    }

    static TestKeys forClientsOnly(Holder authority) {
        return of(authority, Extension.extendedKeyUsage, new ExtendedKeyUsage(KeyPurposeId.id_kp_clientAuth));
    }

    /** What a reader of the cluster's document can make of its two fields. */
    static TestKeys ofStoredAuthority(String certificate, String key) {
        Holder authority = new Holder(
                Pem.privateKey(Pem.block("PRIVATE KEY", Base64.getDecoder().decode(key))),
                Pem.certificates(Pem.block("CERTIFICATE", Base64.getDecoder().decode(certificate))));
        GeneralName id = new GeneralName(GeneralName.uniformResourceIdentifier, "spiffe://public/ns/default/shop");
        return of(authority, Extension.subjectAlternativeName, new GeneralNames(id));
    }

    private static TestKeys of(Holder authority, ASN1ObjectIdentifier extension, ASN1Encodable value) {
        return of(authority, issue(authority, extension, value));
    }

    static TestKeys withAnotherKey(Holder authority) {
        Holder own = issue(authority, Extension.basicConstraints, new BasicConstraints(false));
        return of(authority, new Holder(KeyAlgorithm.ECDSA.generate().getPrivate(), own.chain));
    }

    private static TestKeys of(Holder authority, Holder own) {
        return unchecked(() -> {
            KeyStore store = emptyStore();
            store.setKeyEntry("own", own.key, PASSWORD, own.chain.toArray(X509Certificate[]::new));
            KeyManagerFactory factory = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
            factory.init(store, PASSWORD);
            return new TestKeys(factory.getKeyManagers(), new TrustManager[0]).trusting(authority.chain);
        });
    }

    private static Holder issue(@Nullable Holder issuer, ASN1ObjectIdentifier extension, ASN1Encodable value) {
        KeyPair pair = KeyAlgorithm.ECDSA.generate();
        PrivateKey signer = issuer == null ? pair.getPrivate() : issuer.key;
        X500Principal name = new X500Principal("CN=" + UUID.randomUUID());
        Instant now = Instant.now();
        return unchecked(() -> new Holder(
                pair.getPrivate(),
                List.of(new JcaX509CertificateConverter()
                        .getCertificate(new JcaX509v3CertificateBuilder(
                                        issuer == null
                                                ? name
                                                : issuer.chain.get(0).getSubjectX500Principal(),
                                        BigInteger.ONE,
                                        Date.from(now.minus(Duration.ofDays(1))),
                                        Date.from(now.plus(Duration.ofDays(1))),
                                        name,
                                        pair.getPublic())
                                .addExtension(extension, false, value)
                                .build(new JcaContentSignerBuilder(
                                                signer.getAlgorithm().equals("EC") ? "SHA256withECDSA" : "Ed25519")
                                        .build(signer))))));
    }

    TestKeys trusting(List<X509Certificate> authorities) {
        return unchecked(() -> {
            KeyStore store = emptyStore();
            for (X509Certificate authority : authorities) {
                store.setCertificateEntry("authority-" + store.size(), authority);
            }
            return withTrustStore(store);
        });
    }

    TestKeys trustingTheJdk() {
        return unchecked(() -> withTrustStore(null));
    }

    private TestKeys withTrustStore(@Nullable KeyStore store) throws GeneralSecurityException {
        TrustManagerFactory factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        factory.init(store);
        return new TestKeys(keys, factory.getTrustManagers());
    }

    TestKeys withoutKey() {
        return new TestKeys(new KeyManager[0], trust);
    }

    /** Accepts any server, so that only the server decides about the connection. */
    ChannelCredentials client() {
        SslContextBuilder builder = SslContextBuilder.forClient().trustManager(InsecureTrustManagerFactory.INSTANCE);
        return NettySslContextChannelCredentials.create(
                TlsContexts.forGrpc(keys.length == 0 ? builder : builder.keyManager(keys[0])));
    }

    private static KeyStore emptyStore() throws GeneralSecurityException, IOException {
        KeyStore store = KeyStore.getInstance("JKS");
        store.load(null, null);
        return store;
    }

    private static <T> T unchecked(Callable<T> step) {
        try {
            return step.call();
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }

    @Override
    public KeyManager[] keyManagers() {
        return keys.clone();
    }

    @Override
    public TrustManager[] trustManagers() {
        return trust.clone();
    }

    @Override
    public String describe() {
        return "the test's keys";
    }

    /** A bundle that is reloaded. */
    static final class Rotating implements ClusterKeys {

        private volatile ClusterKeys current;

        Rotating(ClusterKeys first) {
            current = first;
        }

        void set(ClusterKeys next) {
            current = next;
        }

        @Override
        public KeyManager[] keyManagers() {
            return current.keyManagers();
        }

        @Override
        public TrustManager[] trustManagers() {
            return current.trustManagers();
        }

        @Override
        public String describe() {
            return current.describe();
        }
    }
}
