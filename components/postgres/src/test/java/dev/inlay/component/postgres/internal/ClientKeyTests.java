package dev.inlay.component.postgres.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inlay.internal.identity.KeyAlgorithm;
import dev.inlay.internal.identity.Pem;
import dev.inlay.internal.identity.SpiffeId;
import dev.inlay.internal.identity.Svid;
import dev.inlay.testkit.internal.identity.TestAuthority;
import dev.inlay.time.TimeSource;
import java.io.File;
import java.math.BigInteger;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.function.Consumer;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.asn1.sec.ECPrivateKey;
import org.bouncycastle.asn1.sec.SECObjectIdentifiers;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** libpq and pgx read keys in all formats of OpenSSL. Netty needs Bouncy Castle for that, which only tests have. */
@Tag("slow")
class ClientKeyTests {

    /** Loads the key, as the driver does for each connection. */
    public static final class Configure implements Consumer<Map<String, String>> {
        @Override
        public void accept(Map<String, String> parameters) {
            Properties properties = new Properties();
            properties.putAll(parameters);
            assertThatCode(() -> new PostgresTlsFactory(properties)).doesNotThrowAnyException();
        }
    }

    @Test
    @SuppressWarnings("unchecked")
    void a_key_can_be_in_pkcs8_pkcs1_or_sec1_format(@TempDir Path folder) throws Exception {
        TestAuthority authority = TestAuthority.create(
                "clients", KeyAlgorithm.ECDSA, TimeSource.system().now());
        SpiffeId id = new SpiffeId("clients", "default", "app");
        Svid rsa = authority.issue(id, KeyAlgorithm.RSA, Duration.ofDays(1));
        Svid curve = authority.issue(id, KeyAlgorithm.ECDSA, Duration.ofDays(1));
        byte[] pkcs1 = PrivateKeyInfo.getInstance(rsa.key().getEncoded())
                .parsePrivateKey()
                .toASN1Primitive()
                .getEncoded();
        BigInteger secret = ((java.security.interfaces.ECPrivateKey) curve.key()).getS();
        byte[] sec1 = new ECPrivateKey(256, secret, SECObjectIdentifiers.secp256r1).getEncoded();
        Map<String, Svid> keys = Map.of(
                Pem.block("PRIVATE KEY", rsa.key().getEncoded()), rsa,
                Pem.block("RSA PRIVATE KEY", pkcs1), rsa,
                Pem.block("EC PRIVATE KEY", sec1), curve);

        try (URLClassLoader loader = withoutBouncyCastle()) {
            Consumer<Map<String, String>> configure = (Consumer<Map<String, String>>)
                    loader.loadClass(Configure.class.getName()).getConstructor().newInstance();
            for (Map.Entry<String, Svid> key : keys.entrySet()) {
                Path certificate = Files.writeString(
                        folder.resolve("client.crt"), Pem.of(key.getValue().chain()));
                Path file = Files.writeString(folder.resolve("client.key"), key.getKey());
                assertThatCode(() ->
                                configure.accept(Map.of("sslcert", certificate.toString(), "sslkey", file.toString())))
                        .as(key.getKey().lines().findFirst().orElseThrow())
                        .doesNotThrowAnyException();
            }
        }
    }

    @Test
    void a_binary_key_is_refused_with_a_version_of_tls_that_the_driver_would_not_enforce(@TempDir Path folder)
            throws Exception {
        Properties properties = new Properties();
        properties.put(
                "sslkey",
                Files.write(folder.resolve("client.pk8"), new byte[] {0x30, 0}).toString());
        assertThat(PostgresTlsFactory.check(properties)).isFalse();

        properties.put("ssl_min_protocol_version", "TLSv1.3");

        assertThatThrownBy(() -> PostgresTlsFactory.check(properties)).hasMessageContaining("PEM");
    }

    private static URLClassLoader withoutBouncyCastle() throws Exception {
        List<URL> entries = new ArrayList<>();
        for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
            if (!entry.contains("bouncycastle")) {
                entries.add(Path.of(entry).toUri().toURL());
            }
        }
        return new URLClassLoader(entries.toArray(URL[]::new), ClassLoader.getPlatformClassLoader());
    }
}
