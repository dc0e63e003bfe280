package dev.inlay.component.kafka.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inlay.internal.delivery.Backoff;
import dev.inlay.pubsub.SubscribeRequest;
import dev.inlay.testkit.component.TestManifest;
import java.time.Duration;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.junit.jupiter.api.Test;

class KafkaSettingsTests {

    private static final TestManifest MANIFEST =
            TestManifest.of("pubsub.kafka").with("brokers", "localhost:9092").with("authType", "none");

    @Test
    void the_consumer_group_is_that_of_the_manifest_or_the_app_id() {
        assertThat(settings(MANIFEST).group()).isEqualTo("app");
        assertThat(settings(MANIFEST.with("consumerID", "shop")).group()).isEqualTo("shop");
        assertThat(settings(MANIFEST.with(Map.of("consumerID", "shop", "consumerGroup", "all")))
                        .group())
                .isEqualTo("all");
    }

    @Test
    void empty_entries_among_the_brokers_are_ignored() {
        KafkaSettings settings = settings(MANIFEST.with("brokers", "a:1,, b:2, "));

        assertThat(new ProducerConfig(settings.producer()).getList(ProducerConfig.BOOTSTRAP_SERVERS_CONFIG))
                .containsExactly("a:1", "b:2");
    }

    @Test
    void a_retry_interval_without_unit_is_in_milliseconds() {
        assertThat(redelivery(Map.of()).backoff()).isEqualTo(Backoff.STANDARD);
        assertThat(redelivery(Map.of("consumeRetryInterval", "250")).backoff().first())
                .isEqualTo(Duration.ofMillis(250));
        assertThat(redelivery(Map.of("consumeRetryEnabled", "false")).givesUp(1, Duration.ZERO))
                .isTrue();
    }

    @Test
    void the_back_off_fields_have_the_meaning_and_the_defaults_of_dapr() {
        assertThat(redelivery(Map.of("backOffMaxRetries", "3")))
                .isEqualTo(new Redelivery(Backoff.constant(Duration.ofSeconds(5)), 3, Duration.ZERO));
        assertThat(redelivery(Map.of("backOffDuration", "250")).backoff())
                .isEqualTo(Backoff.constant(Duration.ofMillis(250)));
        assertThat(redelivery(Map.of("backOffPolicy", "exponential")))
                .isEqualTo(new Redelivery(
                        new Backoff(Duration.ofMillis(500), Duration.ofMinutes(1), 1.5), -1, Duration.ZERO));
        assertThat(redelivery(Map.of(
                        "backOffPolicy", "Exponential",
                        "backOffInitialInterval", "1s",
                        "backOffMaxInterval", "9s",
                        "backOffMultiplier", "3",
                        "backOffMaxElapsedTime", "1h")))
                .isEqualTo(new Redelivery(
                        new Backoff(Duration.ofSeconds(1), Duration.ofSeconds(9), 3), -1, Duration.ofHours(1)));
        assertThatThrownBy(() -> redelivery(Map.of("backOffPolicy", "exponential", "backOffMultiplier", "0.5")))
                .hasMessage("metadata field 'backOffMultiplier' has '0.5' (expected: a number, at least 1)");
    }

    @Test
    void dead_letters_are_never_given_up() {
        KafkaSettings settings = settings(MANIFEST.with("backOffMaxRetries", "0"));

        assertThat(settings.rules(SubscribeRequest.of("dead"), true)
                        .redelivery()
                        .givesUp(99, Duration.ofDays(1)))
                .isFalse();
    }

    @Test
    void fields_become_properties_of_the_clients() {
        KafkaSettings settings = settings(MANIFEST.with(Map.of(
                "clientID", "shop",
                "compression", "zstd",
                "producerRequiredAcks", "local",
                "maxMessageBytes", "2000000",
                "sessionTimeout", "20s",
                "consumerGroupRebalanceStrategy", "range")));

        assertThat(settings.producer())
                .containsEntry(ProducerConfig.COMPRESSION_TYPE_CONFIG, "zstd")
                .containsEntry(ProducerConfig.ACKS_CONFIG, "1")
                .containsEntry(ProducerConfig.ENABLE_IDEMPOTENCE_CONFIG, false)
                .containsEntry(ProducerConfig.MAX_REQUEST_SIZE_CONFIG, 2_000_000)
                .hasEntrySatisfying(
                        ProducerConfig.CLIENT_ID_CONFIG,
                        id -> assertThat(id.toString()).startsWith("shop-"));
        assertThat(settings.member("group"))
                .containsEntry(ConsumerConfig.GROUP_ID_CONFIG, "group")
                .containsEntry(ConsumerConfig.SESSION_TIMEOUT_MS_CONFIG, 20_000)
                .containsEntry(ConsumerConfig.ENABLE_AUTO_COMMIT_CONFIG, false);
    }

    @Test
    void the_client_can_hold_the_largest_message_and_waits_as_long_as_it_is_told() {
        KafkaSettings settings = settings(
                MANIFEST.with(Map.of("maxMessageBytes", "50000000", "metadataTimeout", "3s", "dialTimeout", "1m")));

        assertThat(settings.producer())
                .containsEntry(ProducerConfig.BUFFER_MEMORY_CONFIG, 50_000_000L)
                .containsEntry(ProducerConfig.MAX_BLOCK_MS_CONFIG, 3_000)
                .containsEntry(ProducerConfig.SOCKET_CONNECTION_SETUP_TIMEOUT_MAX_MS_CONFIG, 60_000);
    }

    @Test
    void fields_without_effect_are_named() {
        assertThat(settings(MANIFEST).ignored()).isEmpty();
        assertThat(settings(MANIFEST.with(Map.of("version", "2.0.0", "writeTimeout", "1s")))
                        .ignored())
                .containsExactly("version", "writeTimeout");
        assertThat(settings(MANIFEST.with(Map.of("backOffDuration", "1s", "backOffMaxInterval", "9s")))
                        .ignored())
                .containsExactly("backOffMaxInterval");
    }

    @Test
    void a_password_is_sent_encrypted_unless_tls_is_disabled() {
        TestManifest login = MANIFEST.with(Map.of(
                "authType", "password", "saslUsername", "shop", "saslPassword", "a\"b\\c", "saslMechanism", "SHA-512"));

        assertThat(settings(login).producer())
                .containsEntry("security.protocol", "SASL_SSL")
                .containsEntry("sasl.mechanism", "SCRAM-SHA-512")
                .containsEntry(
                        "sasl.jaas.config",
                        "org.apache.kafka.common.security.scram.ScramLoginModule required"
                                + " password=\"a\\\"b\\\\c\" username=\"shop\";");
        assertThat(settings(login.with("disableTls", "true")).producer())
                .containsEntry("security.protocol", "SASL_PLAINTEXT");
    }

    @Test
    void a_manifest_without_authentication_is_rejected_as_by_dapr() {
        assertThatThrownBy(() -> settings(TestManifest.of("pubsub.kafka").with("brokers", "localhost:9092")))
                .hasMessageStartingWith("metadata field 'authType' is missing");
        assertThatThrownBy(() -> settings(MANIFEST.with("authType", "password")))
                .hasMessageStartingWith("metadata field 'saslUsername' is missing");
        assertThatThrownBy(() -> settings(MANIFEST.with("authType", "awsiam"))).hasMessageContaining("'awsiam'");
        assertThatThrownBy(() -> settings(MANIFEST.with(Map.of("authType", "certificate", "caCert", "x"))))
                .hasMessageStartingWith("metadata field 'caCert' cannot be read");
    }

    private static Redelivery redelivery(Map<String, String> fields) {
        return settings(MANIFEST.with(fields))
                .rules(SubscribeRequest.of("orders"), false)
                .redelivery();
    }

    private static KafkaSettings settings(TestManifest manifest) {
        return new KafkaSettings(manifest.context());
    }
}
