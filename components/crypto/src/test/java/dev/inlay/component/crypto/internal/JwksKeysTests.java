package dev.inlay.component.crypto.internal;

import static dev.inlay.crypto.KeyWrapAlgorithm.A256KW;
import static dev.inlay.testkit.internal.component.Calls.await;
import static dev.inlay.testkit.internal.component.Calls.failureOf;
import static dev.inlay.testkit.internal.component.Calls.result;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.nimbusds.jose.jwk.JWK;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.OctetSequenceKey;
import com.nimbusds.jose.jwk.RSAKey;
import dev.inlay.component.InvalidComponentException;
import dev.inlay.crypto.CryptoProvider;
import dev.inlay.crypto.UnusableKeyException;
import dev.inlay.testkit.component.TestManifest;
import dev.inlay.testkit.crypto.CryptoProviderKit;
import dev.inlay.testkit.internal.component.Calls;
import dev.inlay.time.TimeSource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.Key;
import java.security.PrivateKey;
import java.security.interfaces.RSAPublicKey;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.crypto.SecretKey;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import reactor.core.publisher.Mono;
import reactor.netty.DisposableServer;
import reactor.netty.http.server.HttpServer;
import reactor.test.scheduler.VirtualTimeScheduler;

class JwksKeysTests extends CryptoProviderKit {

    private static final byte[] FILE_KEY = new byte[32];
    private static final List<String> REQUESTS = new CopyOnWriteArrayList<>();

    private static volatile int status;
    private static volatile String served = "";

    private static final DisposableServer SERVER = HttpServer.create()
            .host("127.0.0.1")
            .handle((request, response) -> {
                REQUESTS.add(request.uri() + " " + request.requestHeaders().get("authorization"));
                return response.status(status).sendString(Mono.just(served), UTF_8);
            })
            .bindNow();

    @AfterAll
    static void stopServer() {
        SERVER.disposeNow(Duration.ofMinutes(1));
    }

    @Override
    protected CryptoProvider createProvider(Map<String, Key> keys) {
        RSAPublicKey pair = (RSAPublicKey) Objects.requireNonNull(keys.get("public"));
        List<JWK> set = new ArrayList<>();
        keys.forEach((name, key) -> {
            RSAKey.Builder rsa = new RSAKey.Builder(pair).keyID(name);
            set.add(
                    key instanceof SecretKey secret
                            ? new OctetSequenceKey.Builder(secret).keyID(name).build()
                            : key instanceof PrivateKey own
                                    ? rsa.privateKey(own).build()
                                    : rsa.build());
        });
        return manifest(new JWKSet(set).toString(false)).create(CryptoProvider.class);
    }

    private static TestManifest manifest(String jwks) {
        return TestManifest.of("crypto.dapr.jwks").with("jwks", jwks);
    }

    private static CryptoProvider started(TestManifest manifest) {
        CryptoProvider provider = manifest.create(CryptoProvider.class);
        await(provider.init());
        return provider;
    }

    private static String key(String id, String members) {
        return "{\"kty\":\"oct\",\"kid\":\"" + id + "\",\"k\":\"" + "A".repeat(43) + "\"" + members + "}";
    }

    private static String set(String... keys) {
        return "{\"keys\":[" + String.join(",", keys) + "]}";
    }

    private static boolean wraps(CryptoProvider provider, String id) {
        return await(provider.wrapKey(id, A256KW, FILE_KEY).onErrorComplete(UnusableKeyException.class)) != null;
    }

    private static String url() {
        return "http://me:s3cret@127.0.0.1:" + SERVER.port() + "/keys?sig=s3cret";
    }

    private static void serve(int newStatus, String body) {
        served = body;
        status = newStatus;
        REQUESTS.clear();
    }

    @Test
    void aKeyDoesOnlyWhatItsMembersAllowAndAFaultyOneAffectsNoOther() {
        CryptoProvider provider = started(manifest(set(
                key("all", ",\"use\":\"enc\",\"alg\":\"A256KW\",\"key_ops\":[\"wrapKey\",\"unwrapKey\"]"),
                key("retired", ",\"key_ops\":[\"unwrapKey\"]"),
                key("wrapping", ",\"key_ops\":[\"wrapKey\"]"),
                key("signing", ",\"use\":\"sig\""),
                key("gcm", ",\"alg\":\"A256GCM\""),
                "{\"kty\":\"RSA\",\"kid\":\"faulty\"}")));
        byte[] wrapped = result(provider.wrapKey("all", A256KW, FILE_KEY));

        assertThat(List.of("all", "retired", "wrapping", "signing", "gcm", "faulty"))
                .filteredOn(id -> wraps(provider, id))
                .containsExactly("all", "wrapping");
        assertThat(result(provider.unwrapKey("retired", A256KW, wrapped))).isEqualTo(FILE_KEY);
        assertThat(failureOf(provider.unwrapKey("wrapping", A256KW, wrapped)))
                .hasMessageContaining("cannot perform the 'unwrapKey' operation");
    }

    @Test
    void theManifestMayHaveBase64OrASingleKey() {
        String base64 = Base64.getMimeEncoder().encodeToString(set(key("a", "")).getBytes(UTF_8));

        assertThat(wraps(started(manifest(base64)), "a")).isTrue();
        assertThat(wraps(started(TestManifest.of("crypto.jwks").with("jwks", key("a", ""))), "a"))
                .isTrue();
    }

    @Test
    void whatIsNoKeySetStopsTheStartAndIsNotQuoted() {
        for (String jwks : List.of("s3cret.json", "{\"keys\":[{\"k\":\"s3cret\"", "[\"s3cret\"]", "null")) {
            assertThat(failureOf(manifest(jwks).create(CryptoProvider.class).init()))
                    .isInstanceOf(InvalidComponentException.class)
                    .hasMessageContaining("the path of an existing file")
                    .hasMessageNotContaining("s3cret");
        }
    }

    @Test
    void aChangedFileAppliesAtOnceAndADamagedOneKeepsTheKeys(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("jwks.json"), "\uFEFF" + set(key("old", "")));
        CryptoProvider provider = started(manifest(file.toString()));
        assertThat(wraps(provider, "old")).isTrue();

        Files.writeString(file, set(key("new", "")));
        assertThat(wraps(provider, "old")).isFalse();
        Files.writeString(file, "{\"ke");
        assertThat(wraps(provider, "new")).isTrue();
        Files.delete(file);
        assertThat(wraps(provider, "new")).isTrue();
    }

    @Test
    void aUrlIsFetchedAgainAndAnOutageKeepsTheKeys() {
        VirtualTimeScheduler time = VirtualTimeScheduler.create();
        serve(200, set(key("old", "")));
        CryptoProvider provider =
                started(manifest(url()).with("requestTimeout", "1000h").at(TimeSource.of(time)));
        assertThat(wraps(provider, "new")).isFalse();
        assertThat(REQUESTS).containsExactly("/keys?sig=s3cret Basic bWU6czNjcmV0");

        serve(503, "");
        passTimeUntil(time, () -> REQUESTS.size() > 1);
        assertThat(wraps(provider, "old")).isTrue();

        serve(200, set(key("new", "")));
        passTimeUntil(time, () -> wraps(provider, "new"));
        assertThat(wraps(provider, "old")).isFalse();
        await(provider.close());
    }

    private static void passTimeUntil(VirtualTimeScheduler time, Callable<Boolean> condition) {
        Awaitility.await()
                .atMost(Calls.TIMEOUT)
                .pollInterval(Duration.ofMillis(10))
                .until(() -> {
                    time.advanceTimeBy(Duration.ofMinutes(10));
                    return condition.call();
                });
    }

    @Test
    void aRefusalIsPermanentAndAnOutageIsNot() {
        Map.of(401, true, 302, true, 200, true, 503, false).forEach((code, isPermanent) -> {
            serve(code, "<html>");
            Throwable failure =
                    failureOf(manifest(url()).create(CryptoProvider.class).init());

            assertThat(failure instanceof InvalidComponentException).isEqualTo(isPermanent);
            assertThat(failure)
                    .hasMessageContaining("127.0.0.1:" + SERVER.port())
                    .hasMessageNotContaining("s3cret");
        });
    }
}
