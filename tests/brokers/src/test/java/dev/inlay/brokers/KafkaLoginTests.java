package dev.inlay.brokers;

import static dev.inlay.testkit.internal.component.Calls.await;
import static dev.inlay.testkit.internal.component.Calls.failureOf;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.internal.component.LoginRefusedException;
import dev.inlay.pubsub.BrokerMessage;
import dev.inlay.pubsub.MessageBroker;
import dev.inlay.testkit.component.TestManifest;
import dev.inlay.testkit.internal.kafka.KafkaServer;
import dev.inlay.testkit.internal.redis.TestCertificate;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.publisher.Mono;
import reactor.netty.DisposableServer;
import reactor.netty.http.server.HttpServer;

/** The ways in which the Kafka component identifies itself. */
class KafkaLoginTests {

    private static final Map<String, String> SHOP =
            Map.of("authType", "password", "disableTls", "true", "saslUsername", "shop", "saslPassword", "secret");

    private static @Nullable KafkaServer server;

    @BeforeAll
    static void startServer(@TempDir Path folder) throws Exception {
        String login = "org.apache.kafka.common.security.";
        server = KafkaServer.start(
                folder,
                "listener.security.protocol.map=PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT,SECURE:SASL_PLAINTEXT",
                "sasl.enabled.mechanisms=PLAIN,SCRAM-SHA-256,SCRAM-SHA-512,OAUTHBEARER",
                "listener.name.secure.plain.sasl.jaas.config=" + login
                        + "plain.PlainLoginModule required user_shop=\"secret\";",
                "listener.name.secure.scram-sha-256.sasl.jaas.config=" + login + "scram.ScramLoginModule required;",
                "listener.name.secure.scram-sha-512.sasl.jaas.config=" + login + "scram.ScramLoginModule required;",
                "listener.name.secure.oauthbearer.sasl.jaas.config=" + login
                        + "oauthbearer.OAuthBearerLoginModule required unsecuredLoginStringClaim_sub=\"broker\";");
        try (Admin admin = Admin.create(Map.of(AdminClientConfig.BOOTSTRAP_SERVERS_CONFIG, server.address()))) {
            for (ScramMechanism mechanism : List.of(ScramMechanism.SCRAM_SHA_256, ScramMechanism.SCRAM_SHA_512)) {
                admin.alterUserScramCredentials(List.of(new UserScramCredentialUpsertion(
                                "shop", new ScramCredentialInfo(mechanism, 4096), "secret")))
                        .all()
                        .get();
            }
        }
    }

    @AfterAll
    static void stopServer() {
        if (server != null) {
            server.close();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"PLAINTEXT", "SHA-256", "SHA-512"})
    void a_user_logs_in_with_a_password(String mechanism) {
        publish(kafka().secureAddress(), with(SHOP, "saslMechanism", mechanism));
    }

    @Test
    void a_wrong_password_is_reported() {
        MessageBroker broker = broker(kafka().secureAddress(), with(SHOP, "saslPassword", "wrong"));

        assertThat(failureOf(broker.init()))
                .hasMessageContaining(kafka().secureAddress())
                .hasMessageContaining("Invalid username or password")
                .matches(LoginRefusedException::isCauseOf);
        await(broker.close());
    }

    @Test
    void a_client_logs_in_with_a_token_of_its_provider() {
        long expiry = Instant.now().plus(Duration.ofHours(1)).getEpochSecond();
        String claims = "{\"sub\": \"shop\", \"iat\": 1, \"exp\": " + expiry + "}";
        String token = encoded("{\"alg\": \"none\"}") + "." + encoded(claims) + ".";
        String response = "{\"access_token\": \"" + token + "\", \"expires_in\": 3600}";
        DisposableServer provider = HttpServer.create()
                .host("127.0.0.1")
                .port(0)
                .route(routes -> routes.post(
                        "/token",
                        (request, reply) -> "Basic c2hvcDpzZWNyZXQ="
                                        .equals(request.requestHeaders().get("authorization"))
                                ? reply.sendString(Mono.just(response), StandardCharsets.UTF_8)
                                : reply.status(401).send()))
                .bindNow();
        try {
            publish(
                    kafka().secureAddress(),
                    Map.of(
                            "authType", "oidc",
                            "disableTls", "true",
                            "oidcTokenEndpoint", "http://127.0.0.1:" + provider.port() + "/token",
                            "oidcClientID", "shop",
                            "oidcClientSecret", "secret"));
        } finally {
            provider.disposeNow(Duration.ofMinutes(1));
        }
    }

    @Test
    void a_client_identifies_itself_with_a_certificate(@TempDir Path folder) throws IOException {
        TestCertificate certificate = TestCertificate.create();
        try (KafkaServer encrypted = KafkaServer.start(
                folder,
                "listener.security.protocol.map=PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT,SECURE:SSL",
                "ssl.client.auth=required",
                "ssl.keystore.type=PEM",
                "ssl.keystore.certificate.chain=" + line(certificate.certificate()),
                "ssl.keystore.key=" + line(certificate.key()),
                "ssl.truststore.type=PEM",
                "ssl.truststore.certificates=" + line(certificate.authority()))) {
            Map<String, String> own =
                    Map.of("authType", "mtls", "clientCert", certificate.certificate(), "clientKey", certificate.key());

            publish(encrypted.secureAddress(), with(own, "caCert", certificate.authority()));
            publish(encrypted.secureAddress(), with(own, "skipVerify", "true"));
            MessageBroker stranger = broker(encrypted.secureAddress(), own);
            assertThat(failureOf(stranger.init())).hasMessageContaining(encrypted.secureAddress());
            await(stranger.close());
        }
    }

    private static void publish(String address, Map<String, String> fields) {
        MessageBroker broker = broker(address, fields);
        await(broker.init());
        await(broker.publish(new BrokerMessage("orders", new byte[] {'1'}, Map.of())));
        await(broker.close());
    }

    private static MessageBroker broker(String address, Map<String, String> fields) {
        return TestManifest.of("pubsub.kafka")
                .with("brokers", address)
                .with(fields)
                .create(MessageBroker.class);
    }

    private static Map<String, String> with(Map<String, String> fields, String name, String value) {
        Map<String, String> all = new HashMap<>(fields);
        all.put(name, value);
        return all;
    }

    private static String encoded(String json) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(json.getBytes(StandardCharsets.UTF_8));
    }

    /** A text of several lines in a file of properties. */
    private static String line(String text) {
        return text.replace("\n", "\\n");
    }

    private static KafkaServer kafka() {
        return Objects.requireNonNull(server, "started before all tests");
    }
}
