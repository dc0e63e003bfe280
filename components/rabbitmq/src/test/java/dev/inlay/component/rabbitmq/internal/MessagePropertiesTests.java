package dev.inlay.component.rabbitmq.internal;

import static org.assertj.core.api.Assertions.assertThat;

import com.rabbitmq.client.AMQP.BasicProperties;
import dev.inlay.pubsub.BrokerMessage;
import dev.inlay.testkit.component.TestManifest;
import java.time.Instant;
import java.util.Date;
import java.util.Map;
import org.junit.jupiter.api.Test;

class MessagePropertiesTests {

    private static final TestManifest MANIFEST = TestManifest.of("pubsub.rabbitmq");

    private static BasicProperties properties(TestManifest manifest, Map<String, String> metadata) {
        return MessageProperties.of(
                new BrokerMessage("orders", new byte[0], metadata), RabbitSettings.of(manifest.context()));
    }

    @Test
    void aMessageIsPersistentUnlessTheManifestSaysOtherwise() {
        assertThat(properties(MANIFEST, Map.of()).getDeliveryMode()).isEqualTo(2);
        assertThat(properties(MANIFEST.with("deliveryMode", "0"), Map.of()).getDeliveryMode())
                .isEqualTo(1);
    }

    @Test
    void aRawMessageKeepsItsId() {
        Map<String, String> metadata = Map.of(BrokerMessage.ID, "7", BrokerMessage.KEY, "bob");

        assertThat(MessageProperties.read("", properties(MANIFEST, metadata), false))
                .isEqualTo(metadata);
    }

    @Test
    void metadataBecomesProperties() {
        BasicProperties properties = properties(
                MANIFEST,
                Map.of(
                        "contentType", "text/csv",
                        "messageID", "m1",
                        "correlationID", "c1",
                        "type", "report",
                        "priority", "7",
                        "ttlInSeconds", "60"));

        assertThat(properties)
                .isEqualTo(new BasicProperties.Builder()
                        .deliveryMode(2)
                        .contentType("text/csv")
                        .messageId("m1")
                        .correlationId("c1")
                        .type("report")
                        .priority(7)
                        .expiration("60000")
                        .build());
    }

    @Test
    void aMessageLivesAsLongAsTheManifestSaysUnlessItSaysSoItself() {
        TestManifest manifest = MANIFEST.with("ttlInSeconds", "10");

        assertThat(properties(manifest, Map.of()).getExpiration()).isEqualTo("10000");
        assertThat(properties(manifest, Map.of("ttlInSeconds", "5")).getExpiration())
                .isEqualTo("5000");
        assertThat(properties(manifest, Map.of("ttlInSeconds", "soon")).getExpiration())
                .isEqualTo("10000");
    }

    @Test
    void aTimeToLiveOfZeroIsNoLimitAndALongOneIsWhatRabbitMqAccepts() {
        assertThat(properties(MANIFEST.with("ttlInSeconds", "0"), Map.of()).getExpiration())
                .isNull();
        assertThat(properties(MANIFEST, Map.of("ttlInSeconds", "0")).getExpiration())
                .isNull();
        assertThat(properties(MANIFEST, Map.of("ttl", "-5")).getExpiration()).isNull();
        assertThat(properties(MANIFEST, Map.of("ttlInSeconds", "999999999")).getExpiration())
                .isEqualTo("315360000000");
    }

    @Test
    void subscribersGetTheKeyAndOnRequestTheOtherProperties() {
        BasicProperties properties = properties(MANIFEST, Map.of(BrokerMessage.KEY, "customer-7", "messageID", "m1"));

        assertThat(MessageProperties.read("", properties, false)).isEqualTo(Map.of(BrokerMessage.KEY, "customer-7"));
        assertThat(MessageProperties.read("", properties, true))
                .isEqualTo(Map.of(
                        BrokerMessage.KEY,
                        "customer-7",
                        "metadata.partitionKey",
                        "customer-7",
                        "metadata.messageid",
                        "m1",
                        "metadata.contenttype",
                        "text/plain"));
    }

    @Test
    void a_cloud_event_of_another_producer_keeps_its_attributes_and_its_content_type() {
        BasicProperties properties = new BasicProperties.Builder()
                .contentType("application/json")
                .headers(Map.of(
                        "cloudEvents:specversion", "1.0", "cloudEvents:time", Date.from(Instant.EPOCH), "other", 1))
                .build();

        assertThat(MessageProperties.read("", properties, false))
                .isEqualTo(Map.of(
                        "contentType", "application/json",
                        "cloudEvents:specversion", "1.0",
                        "cloudEvents:time", "1970-01-01T00:00:00Z"));
    }
}
