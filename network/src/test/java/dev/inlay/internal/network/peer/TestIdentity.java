package dev.inlay.internal.network.peer;

import dev.inlay.component.AppIdentity;
import dev.inlay.internal.identity.KeyAlgorithm;
import io.grpc.ChannelCredentials;
import io.grpc.ServerCredentials;
import io.grpc.TlsChannelCredentials;
import io.grpc.TlsServerCredentials;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.security.KeyPair;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Base64;
import java.util.Date;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import javax.net.ssl.KeyManagerFactory;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.GeneralNamesBuilder;
import org.bouncycastle.cert.X509CertificateHolder;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

/**
 * A self-signed certificate for 127.0.0.1 with its key.
 *
 * @param certificate PEM text
 * @param key PEM text, PKCS#8
 */
public record TestIdentity(String certificate, String key) {

    private static final Duration VALIDITY = Duration.ofDays(2);
    private static final AtomicInteger COUNT = new AtomicInteger();

    /** Creates an identity with URIs as further alternative names, as {@code spiffe://public/ns/default/shop}. */
    public static TestIdentity create(String... uris) throws Exception {
        KeyPair keys = KeyAlgorithm.ECDSA.generate();
        X500Name name = new X500Name("CN=identity-" + COUNT.incrementAndGet());
        GeneralNamesBuilder names =
                new GeneralNamesBuilder().addName(new GeneralName(GeneralName.iPAddress, "127.0.0.1"));
        for (String uri : uris) {
            names.addName(new GeneralName(GeneralName.uniformResourceIdentifier, uri));
        }
        byte[] certificate = selfSigned(keys, name, names.build()).getEncoded();
        return new TestIdentity(
                pem("CERTIFICATE", certificate),
                pem("PRIVATE KEY", keys.getPrivate().getEncoded()));
    }

    /** Returns the keys of a server whose certificate is not for its host. */
    public static KeyManagerFactory ofAnotherHost() throws Exception {
        KeyPair keys = KeyAlgorithm.ECDSA.generate();
        String host = "orders.example.com";
        X509Certificate certificate = selfSigned(
                keys, new X500Name("CN=" + host), new GeneralNames(new GeneralName(GeneralName.dNSName, host)));
        char[] password = "changeit".toCharArray();
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, password);
        store.setKeyEntry("server", keys.getPrivate(), password, new X509Certificate[] {certificate});
        KeyManagerFactory managers = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        managers.init(store, password);
        return managers;
    }

    private static X509Certificate selfSigned(KeyPair keys, X500Name name, GeneralNames alternatives) throws Exception {
        Instant now = Instant.now();
        X509CertificateHolder signed = new JcaX509v3CertificateBuilder(
                        name, BigInteger.ONE, Date.from(now), Date.from(now.plus(VALIDITY)), name, keys.getPublic())
                .addExtension(Extension.subjectAlternativeName, false, alternatives)
                .build(new JcaContentSignerBuilder(KeyAlgorithm.ECDSA.signature()).build(keys.getPrivate()));
        return new JcaX509CertificateConverter().getCertificate(signed);
    }

    private static String pem(String type, byte[] content) {
        return "-----BEGIN " + type + "-----\n"
                + Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(content) + "\n-----END " + type
                + "-----\n";
    }

    /** The credentials of this identity. They trust the given identities and require certificates from both sides. */
    PeerCredentials trusting(TestIdentity... others) {
        String trusted =
                Arrays.stream(others).map(TestIdentity::certificate).collect(Collectors.joining()) + certificate;
        return new PeerCredentials() {
            @Override
            public ChannelCredentials forClient(AppIdentity callee) {
                try {
                    return TlsChannelCredentials.newBuilder()
                            .keyManager(stream(certificate), stream(key))
                            .trustManager(stream(trusted))
                            .build();
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            }

            @Override
            public ChannelCredentials forService(String service) {
                throw new UnsupportedOperationException(service);
            }

            @Override
            public ServerCredentials forServer() {
                try {
                    return TlsServerCredentials.newBuilder()
                            .keyManager(stream(certificate), stream(key))
                            .trustManager(stream(trusted))
                            .clientAuth(TlsServerCredentials.ClientAuth.REQUIRE)
                            .build();
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            }
        };
    }

    private static InputStream stream(String text) {
        return new ByteArrayInputStream(text.getBytes(StandardCharsets.US_ASCII));
    }
}
