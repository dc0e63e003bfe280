package dev.inlay.component.redis.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.inlay.internal.identity.KeyAlgorithm;
import dev.inlay.internal.identity.Pem;
import dev.inlay.internal.identity.SpiffeId;
import dev.inlay.internal.identity.Svid;
import dev.inlay.state.StateStore;
import dev.inlay.state.StateValue;
import dev.inlay.state.StoreSet;
import dev.inlay.testkit.component.TestManifest;
import dev.inlay.testkit.internal.identity.TestAuthority;
import dev.inlay.testkit.internal.redis.TestCertificate;
import dev.inlay.testkit.process.FreePorts;
import dev.inlay.time.TimeSource;
import java.io.File;
import java.math.BigInteger;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import org.bouncycastle.asn1.ASN1Encodable;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.asn1.sec.ECPrivateKey;
import org.bouncycastle.asn1.sec.SECObjectIdentifiers;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import reactor.core.publisher.Mono;

/** The connection is encrypted and both ends show who they are, against a real server that demands it. */
@Tag("slow")
class RedisTlsTests {

    private static final Duration LIMIT = Duration.ofSeconds(10);

    private static final int TLS_PORT = FreePorts.find();
    private static final TestAuthority CLIENTS = TestAuthority.create(
            "clients", KeyAlgorithm.ECDSA, TimeSource.system().now().minusSeconds(60));
    private static @Nullable TestRedis redis;
    private static @Nullable TestCertificate server;
    private static @Nullable TestCertificate client;

    @BeforeAll
    static void startServer(@TempDir Path folder) throws Exception {
        server = TestCertificate.create();
        client = TestCertificate.create();
        redis = TestRedis.startWithStores(
                "tls-port " + TLS_PORT,
                "tls-cert-file " + Files.writeString(folder.resolve("server.pem"), server().certificate()),
                "tls-key-file " + Files.writeString(folder.resolve("server.key"), server().key()),
                "tls-ca-cert-file "
                        + Files.writeString(folder.resolve("client.pem"), client().authority() + CLIENTS.anchorsPem()),
                "tls-auth-clients yes");
    }

    @AfterAll
    static void stopServer() throws Exception {
        Objects.requireNonNull(redis).close();
    }

    @Test
    void state_is_kept_over_tls_with_a_certificate_of_our_own() {
        StateStore store = store("127.0.0.1", Map.of("caCert", server().authority()));
        run(store.init());
        run(store.set(new StoreSet("app||tls", StateValue.raw(new byte[] {'1'}))));
        assertThat(Objects.requireNonNull(redis).commands().hget("app||tls", "data"))
                .isEqualTo("1");
        run(store.close());
    }

    @Test
    void an_rsa_key_can_be_in_pkcs1_format() throws Exception {
        Svid svid = issue(KeyAlgorithm.RSA);
        ASN1Encodable key = PrivateKeyInfo.getInstance(svid.key().getEncoded()).parsePrivateKey();
        connect(svid, Pem.block("RSA PRIVATE KEY", key.toASN1Primitive().getEncoded()));
    }

    @Test
    void an_elliptic_curve_key_can_be_in_sec1_format() throws Exception {
        Svid svid = issue(KeyAlgorithm.ECDSA);
        BigInteger secret = ((java.security.interfaces.ECPrivateKey) svid.key()).getS();
        connect(
                svid,
                Pem.block(
                        "EC PRIVATE KEY", new ECPrivateKey(256, secret, SECObjectIdentifiers.secp256r1).getEncoded()));
    }

    private static Svid issue(KeyAlgorithm algorithm) {
        return CLIENTS.issue(new SpiffeId("clients", "default", "app"), algorithm, Duration.ofDays(1));
    }

    private static void connect(Svid svid, String key) throws Exception {
        Map<String, String> metadata =
                Map.of("caCert", server().authority(), "clientCert", Pem.of(svid.chain()), "clientKey", key);
        readWithoutBouncyCastle(metadata);
        StateStore store = store("127.0.0.1", metadata);
        run(store.init());
        run(store.close());
    }

    /** With Bouncy Castle, which only tests have, Netty reads all formats by itself. */
    @SuppressWarnings("unchecked")
    private static void readWithoutBouncyCastle(Map<String, String> metadata) throws Exception {
        List<URL> classPath = new ArrayList<>();
        for (String path : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
            classPath.add(new File(path).toURI().toURL());
        }
        classPath.removeIf(url -> url.getPath().contains("bouncycastle"));
        try (URLClassLoader loader =
                new URLClassLoader(classPath.toArray(URL[]::new), ClassLoader.getPlatformClassLoader())) {
            assertThat(loader.getResource("org/bouncycastle/openssl/PEMParser.class"))
                    .isNull();
            Object reader = loader.loadClass(ReadManifest.class.getName())
                    .getConstructor()
                    .newInstance();
            ((Consumer<Map<String, String>>) reader).accept(metadata);
        }
    }

    /** Loads the key, without connecting. */
    public static final class ReadManifest implements Consumer<Map<String, String>> {
        @Override
        public void accept(Map<String, String> metadata) {
            RedisStateStoreFactory factory = new RedisStateStoreFactory();
            factory.create(TestManifest.of(factory)
                            .with(Map.of("redisHost", "127.0.0.1:1", "enableTLS", "true"))
                            .with(metadata)
                            .context())
                    .close()
                    .block(Duration.ofSeconds(10));
        }
    }

    @Test
    void a_server_that_nobody_vouches_for_is_refused_unless_told_otherwise() {
        assertThat(initFailure(store("127.0.0.1", Map.of())))
                .hasMessageContaining("127.0.0.1:" + TLS_PORT + ": TLS handshake failed: ");
        StateStore careless = store("127.0.0.1", Map.of("insecureSkipTLSVerify", "true"));
        run(careless.init());
        run(careless.close());
    }

    @Test
    void a_server_with_another_name_is_refused() {
        assertThat(initFailure(store("localhost", Map.of("caCert", server().authority()))))
                .hasMessageContaining("TLS handshake failed: ")
                .hasMessageContaining("localhost");
    }

    private static StateStore store(String host, Map<String, String> more) {
        Map<String, String> metadata = new HashMap<>(more);
        metadata.put("redisHost", host + ":" + TLS_PORT);
        metadata.put("enableTLS", "true");
        metadata.putIfAbsent("clientCert", client().certificate());
        metadata.putIfAbsent("clientKey", client().key());
        return TestRedis.store(metadata);
    }

    private static Throwable initFailure(StateStore store) {
        Throwable failure = catchThrowable(() -> run(store.init()));
        run(store.close());
        return failure;
    }

    private static TestCertificate server() {
        return Objects.requireNonNull(server, "made before all tests");
    }

    private static TestCertificate client() {
        return Objects.requireNonNull(client, "made before all tests");
    }

    private static void run(Mono<Void> call) {
        call.block(LIMIT);
    }
}
