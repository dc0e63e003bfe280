package dev.inlay.controlplane.sentry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.Payload;
import com.nimbusds.jose.crypto.ECDSASigner;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.JWK;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.OctetKeyPair;
import com.nimbusds.jose.jwk.gen.ECKeyGenerator;
import com.nimbusds.jose.util.Base64URL;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import dev.inlay.controlplane.process.RoleStartException;
import dev.inlay.controlplane.sentry.RequestValidator.RejectedException;
import dev.inlay.internal.identity.KeyAlgorithm;
import dev.inlay.internal.identity.SpiffeId;
import dev.inlay.protocol.sentry.v1.SignCertificateRequest;
import dev.inlay.time.TimeSource;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.Signature;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import reactor.core.publisher.Mono;
import reactor.netty.DisposableServer;
import reactor.netty.http.server.HttpServer;
import reactor.test.scheduler.VirtualTimeScheduler;

class JwksValidatorTests {

    private static final SpiffeId SENTRY = new SpiffeId("cluster.local", "dapr-system", "dapr-sentry");
    private static final String SHOP = "spiffe://public/ns/default/shop";

    private final TimeSource time = TimeSource.system();
    private final ECKey key = key("first");

    @TempDir
    Path folder;

    private static ECKey key(String id) {
        try {
            return new ECKeyGenerator(Curve.P_256).keyID(id).generate();
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }

    private static String jwks(ECKey... keys) {
        return new JWKSet(List.<JWK>of(keys)).toPublicJWKSet().toString();
    }

    private static String token(ECKey by, String audience, String subject, Instant expiry) {
        try {
            SignedJWT token = new SignedJWT(
                    new JWSHeader.Builder(JWSAlgorithm.ES256)
                            .keyID(by.getKeyID())
                            .build(),
                    new JWTClaimsSet.Builder()
                            .audience(audience)
                            .subject(subject)
                            .expirationTime(Date.from(expiry))
                            .build());
            token.sign(new ECDSASigner(by));
            return token.serialize();
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }

    private String validate(String source, String token) throws RejectedException {
        return new JwksValidator(Map.of("source", source), SENTRY, time).validate(request(token));
    }

    private static SignCertificateRequest request(String token) {
        return SignCertificateRequest.newBuilder()
                .setId("shop")
                .setNamespace("default")
                .setToken(token)
                .setCertificateSigningRequest(ByteString.copyFromUtf8("any"))
                .build();
    }

    private Instant soon() {
        return time.now().plusSeconds(60);
    }

    @Test
    void aTokenWithTheRightAudienceAndSubjectIsAcceptedWhereverTheKeysAre() throws Exception {
        String good = token(key, SENTRY.toString(), SHOP, soon());
        Path file = Files.writeString(folder.resolve("jwks.json"), jwks(key));

        assertThat(validate(jwks(key), good)).isEqualTo("public");
        assertThat(validate(Base64.getEncoder().encodeToString(jwks(key).getBytes(StandardCharsets.UTF_8)), good))
                .isEqualTo("public");
        assertThat(validate(file.toString(), good)).isEqualTo("public");
    }

    @Test
    void aFileIsReadAgainWhenItsKeysAreReplaced() throws Exception {
        ECKey second = key("second");
        Path file = Files.writeString(folder.resolve("jwks.json"), jwks(key));
        String later = token(second, SENTRY.toString(), SHOP, soon());
        assertThatThrownBy(() -> validate(file.toString(), later)).isInstanceOf(RejectedException.class);

        Files.writeString(file, jwks(key, second));

        assertThat(validate(file.toString(), later)).isEqualTo("public");
    }

    @Test
    void invalidTokensAreRejected() {
        assertRejected(
                token(key("first"), SENTRY.toString(), SHOP, soon()),
                "could not verify message: no key of the JWKS has signed the token");
        assertRejected(token(key, "another audience", SHOP, soon()), "\"aud\" not satisfied");
        assertRejected(
                token(key, SENTRY.toString(), "spiffe://public/ns/default/stock", soon()),
                "\"sub\" not satisfied: values do not match");
        assertRejected(
                token(key, SENTRY.toString(), SHOP, time.now().minusSeconds(301)),
                "\"exp\" not satisfied: token is expired");
        assertRejected("", "the request does not contain a token");
    }

    private void assertRejected(String token, String reason) {
        assertThatThrownBy(() -> validate(jwks(key), token))
                .isInstanceOf(RejectedException.class)
                .hasMessage("token validation failed: " + reason);
    }

    @Test
    void clocksMayDifferByFiveMinutes() throws Exception {
        String justExpired = token(key, SENTRY.toString(), SHOP, time.now().minusSeconds(200));

        assertThat(validate(jwks(key), justExpired)).isEqualTo("public");
    }

    @Test
    void aMissingSourceFailsTheStart() {
        assertThatThrownBy(() -> validate("", "any"))
                .isInstanceOf(RoleStartException.class)
                .hasMessage(
                        "failed to create validator jwks: the option source is missing (expected: a URL, a file or the"
                                + " keys themselves)");
    }

    @Test
    void ed25519KeysAndKeysWithoutIdOrAlgorithmAreSupported() throws Exception {
        KeyPair pair = KeyAlgorithm.ED25519.generate();
        byte[] open = SubjectPublicKeyInfo.getInstance(pair.getPublic().getEncoded())
                .getPublicKeyData()
                .getBytes();
        String keys = new JWKSet(new OctetKeyPair.Builder(Curve.Ed25519, Base64URL.encode(open)).build()).toString();
        JWSHeader header =
                new JWSHeader.Builder(JWSAlgorithm.EdDSA).keyID("mykey").build();
        Payload payload = new JWTClaimsSet.Builder()
                .audience(SENTRY.toString())
                .subject(SHOP)
                .build()
                .toPayload();
        String content = header.toBase64URL() + "." + payload.toBase64URL();
        Signature signature = Signature.getInstance("Ed25519");
        signature.initSign(pair.getPrivate());
        signature.update(content.getBytes(StandardCharsets.US_ASCII));
        String signed = content + "." + Base64URL.encode(signature.sign());

        assertThat(validate(keys, signed)).isEqualTo("public");
        assertThatThrownBy(() -> validate(keys, signed.substring(0, signed.length() - 6) + "AAAAAA"))
                .hasMessageContaining("no key of the JWKS has signed the token");
    }

    @Test
    void tokensWithUnknownKeysDoNotCauseALoadEach() {
        AtomicInteger fetched = new AtomicInteger();
        AtomicReference<String> served = new AtomicReference<>(jwks(key));
        VirtualTimeScheduler clock = VirtualTimeScheduler.create();
        clock.advanceTimeBy(Duration.ofDays(20_000));
        TimeSource virtual = TimeSource.of(clock);
        DisposableServer server = HttpServer.create()
                .host("127.0.0.1")
                .handle((request, response) -> {
                    fetched.incrementAndGet();
                    return response.sendString(Mono.fromSupplier(served::get));
                })
                .bindNow();
        try {
            JwksValidator validator =
                    new JwksValidator(Map.of("source", "http://127.0.0.1:" + server.port()), SENTRY, virtual);
            ECKey next = key("next");
            Instant expiry = virtual.now().plusSeconds(3600);
            for (int i = 0; i < 50; i++) {
                assertThatThrownBy(() -> validator.validate(request(token(next, SENTRY.toString(), SHOP, expiry))))
                        .isInstanceOf(RejectedException.class);
            }
            assertThat(fetched).hasValue(1);

            served.set(jwks(key, next));
            clock.advanceTimeBy(Duration.ofSeconds(10));

            assertThatCode(() -> validator.validate(request(token(next, SENTRY.toString(), SHOP, expiry))))
                    .doesNotThrowAnyException();
            assertThat(fetched).hasValue(2);
        } finally {
            server.disposeNow(Duration.ofMinutes(1));
            clock.dispose();
        }
    }
}
