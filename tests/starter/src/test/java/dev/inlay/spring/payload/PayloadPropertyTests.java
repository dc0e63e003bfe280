package dev.inlay.spring.payload;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.inlay.codec.JsonCodec;
import dev.inlay.error.InlayException;
import dev.inlay.pubsub.CloudEvent;
import dev.inlay.pubsub.PublishClient;
import dev.inlay.pubsub.PublishOptions;
import dev.inlay.spring.payload.Listeners.Parcel;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.DayOfWeek;
import java.time.Instant;
import java.util.Base64;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.lifecycle.AfterContainer;
import net.jqwik.api.lifecycle.BeforeContainer;
import net.jqwik.api.lifecycle.BeforeTry;
import org.assertj.core.api.InstanceOfAssertFactories;

/** Payloads arrive as they were sent, or the publication is refused: for every content type and way to publish and subscribe. */
class PayloadPropertyTests {

    private static final List<String> RAW_WAYS =
            List.of("method", "endpoint", "HTTP", "HTTP in bulk", "gRPC", "gRPC in bulk", "stream");
    private static final List<String> ALL_WAYS = List.of(
            "method",
            "method with CloudEvent",
            "method with List",
            "endpoint",
            "endpoint with CloudEvent",
            "HTTP",
            "HTTP in bulk",
            "gRPC",
            "gRPC in bulk",
            "stream");

    private static final List<String> TYPES = List.of(
            "application/json",
            "application/json; Charset=\"UTF-8\"",
            "application/json;charset=ISO-8859-1",
            "application/problem+json",
            "application/vnd.shop.v1+json",
            "text/json",
            "application/x-ndjson",
            "text/plain",
            "text/plain; charset=ISO-8859-1",
            "text/plain; charset=UTF-16",
            "application/xml",
            "image/svg+xml",
            "application/octet-stream",
            "application/x-protobuf; proto=shop.Order",
            "application/avro",
            "image/png",
            "application/x-unknown");

    private static final List<String> TEXTS = List.of(
            "",
            " ",
            "hello",
            "\"hello\"",
            "\"\"",
            "null",
            "7",
            "1.10",
            "1e400",
            "1 2",
            "7 apples",
            "{no json",
            "{}",
            "{\"price\":0.10000000000000000000001,\"id\":12345678901234567890123}",
            "{\"a\":1}\n{\"a\":2}\n",
            "{\"data\":1,\"specversion\":\"1.0\"}",
            "[\"日本\",\"\\ud83d\",\"\\u0000\"]",
            "<a b=\"1\"/>",
            "Zürich 😀",
            "\uFEFF{}",
            "a\0b\r\n\\");

    private static final Parcel PARCEL = new Parcel(
            "7", "2001-01-01T00:00:00Z", new BigDecimal("0.10000000000000000000010"), BigInteger.TEN.pow(30));
    private static final byte[] PARCEL_JSON = JsonCodec.standard().encode(PARCEL);

    @SuppressWarnings("NullAway.Init")
    private static Deployment deployment;

    @BeforeContainer
    static void start() throws IOException {
        deployment = new Deployment();
    }

    @AfterContainer
    static void stop() throws IOException {
        deployment.stop();
    }

    @BeforeTry
    void forgetEarlierEvents() {
        deployment.arrivals.take();
    }

    @Provide
    Arbitrary<String> types() {
        return Arbitraries.of(TYPES);
    }

    @Provide
    Arbitrary<String> texts() {
        return Arbitraries.oneOf(
                Arbitraries.of(TEXTS),
                Arbitraries.strings().withCharRange('\0', '\u3100').ofMaxLength(20));
    }

    @Provide
    Arbitrary<byte[]> payloads() {
        return Arbitraries.oneOf(
                Arbitraries.of(TEXTS).map(text -> text.getBytes(UTF_8)),
                Arbitraries.of(TEXTS).map(text -> text.getBytes(UTF_8)),
                Arbitraries.of("\"Zürich\"".getBytes(ISO_8859_1), "{}".getBytes(UTF_16)),
                // A message of protobuf, and JSON strings with an overlong sequence and with a surrogate.
                Arbitraries.of("089601", "22c08022", "22eda0bd22").map(HexFormat.of()::parseHex),
                Arbitraries.bytes().array(byte[].class).ofMaxSize(40));
    }

    @Provide
    Arbitrary<Publishing> rawWays() {
        return Arbitraries.of(Publishing.RAW);
    }

    @Property(seed = "28", tries = 60)
    void bytesArriveAsSent(@ForAll("types") String type, @ForAll("payloads") byte[] data, @ForAll Publishing way)
            throws Exception {
        way.publish(deployment, "events", type, data);

        assertArrived(ALL_WAYS, data);
    }

    @Property(seed = "28", tries = 20)
    void rawPayloadsArriveAsSent(
            @ForAll("types") String type, @ForAll("payloads") byte[] data, @ForAll("rawWays") Publishing way)
            throws Exception {
        way.publish(deployment, "raw", type, data);

        assertArrived(RAW_WAYS, data);
    }

    /** For every type, each of the forms that data can take in the envelope. */
    @Property(seed = "28")
    void jsonTextAndBytesArriveWithEveryType(@ForAll("types") String type) throws Exception {
        byte[] protobuf = HexFormat.of().parseHex("089601");
        for (byte[] data : List.of(PARCEL_JSON, "\"é\"".getBytes(UTF_8), "1 2".getBytes(UTF_8), protobuf)) {
            Publishing.CLIENT.publish(deployment, "events", type, data);
            assertArrived(ALL_WAYS, data);
        }
    }

    @Property(seed = "28", tries = 12)
    void aStringArrivesAsSent(@ForAll("texts") String text) throws Exception {
        for (String type :
                List.of("", "text/plain", "application/xml", "text/plain;charset=utf-16", "application/a+json")) {
            publish("text", text, PublishOptions.DEFAULT.withContentType(type));
            assertArrived(List.of("method", "endpoint with CloudEvent"), text);
        }
        publish(
                "raw-text",
                text,
                PublishOptions.DEFAULT.withContentType("text/plain").withoutCloudEvent());
        assertArrived(List.of("method"), text);
    }

    @Example
    void aStringAsTextHasNoQuotes() {
        publish("events", "<a b=\"1\"/>", PublishOptions.DEFAULT.withContentType("application/xml"));
        assertArrived(ALL_WAYS, "<a b=\"1\"/>".getBytes(UTF_8));

        publish("days", "MONDAY", PublishOptions.DEFAULT.withContentType("text/plain"));
        assertArrived(List.of("method"), DayOfWeek.MONDAY);
    }

    @Example
    void theBulkRouteTakesTextJsonAndBase64() throws Exception {
        byte[] message = HexFormat.of().parseHex("089601");
        for (String type : List.of("application/octet-stream", "application/x-protobuf")) {
            assertThat(Publishing.postInBulk(
                            deployment, "events", type, Base64.getEncoder().encodeToString(message)))
                    .isEqualTo(204);
            assertArrived(ALL_WAYS, message);
        }
        assertThat(Publishing.postInBulk(deployment, "events", "application/x-ndjson", "1\n2"))
                .isEqualTo(204);
        assertArrived(ALL_WAYS, "1\n2".getBytes(UTF_8));
        assertThat(Publishing.postInBulk(deployment, "events", "text/plain;charset=latin1", "Zürich"))
                .isEqualTo(204);
        assertArrived(ALL_WAYS, "Zürich".getBytes(ISO_8859_1));
        assertThat(Publishing.postInBulk(deployment, "events", "application/json", PARCEL))
                .isEqualTo(204);
        assertArrived(ALL_WAYS, PARCEL_JSON);

        assertThat(Publishing.postInBulk(deployment, "events", "application/octet-stream", "no base64"))
                .isEqualTo(400);
        assertThat(Publishing.postInBulk(deployment, "events", "text/plain", "a\ud83d"))
                .isEqualTo(400);
        assertThat(deployment.arrivals.take()).isEmpty();
    }

    @Property(seed = "28")
    void objectsKeepTheirDigits(@ForAll Publishing way) throws Exception {
        for (String type : List.of("application/json", "application/problem+json", "text/plain")) {
            way.publish(deployment, "parcels", type, PARCEL_JSON);
            assertArrived(List.of("method", "endpoint", "endpoint with CloudEvent"), PARCEL);
        }
    }

    @Example
    void rawJsonReachesAnEndpointThatTakesAnObject() {
        publish("raw-parcels", PARCEL, PublishOptions.DEFAULT.withoutCloudEvent());

        assertArrived(List.of("method", "endpoint", "endpoint with consumes", "endpoint with CloudEvent"), PARCEL);
    }

    @Example
    void plainJsonOfAnotherProducerIsTheDataOfItsEvent() {
        Publishing.produce(deployment, "parcels", PARCEL_JSON, Map.of());
        assertArrived(List.of("method", "endpoint", "endpoint with CloudEvent"), PARCEL);

        Publishing.produce(deployment, "plain", PARCEL_JSON, Map.of());
        assertArrived(List.of("HTTP", "gRPC"), PARCEL_JSON);
    }

    @Example
    void aCloudEventIsPublishedWithItsAttributes() {
        CloudEvent<Object> sent = new CloudEvent<>(
                "1",
                "till",
                "sold",
                Instant.parse("2026-01-02T03:04:05.678Z"),
                "日本",
                List.of(1),
                Map.of("priority", 7));

        publish("attributes", sent, PublishOptions.DEFAULT);

        assertThat(deployment.arrivals.take()).hasSize(2).allSatisfy((way, event) -> {
            assertThat(event)
                    .usingRecursiveComparison()
                    .ignoringFields("extensions")
                    .isEqualTo(sent);
            assertThat(((CloudEvent<?>) event).extensions()).containsEntry("priority", 7);
        });
    }

    @Example
    void anEventInBinaryModeHasTheAttributesOfItsHeaders() {
        Map<String, String> headers = Publishing.headers("ce_", "content-type", "application/json");

        Publishing.produce(deployment, "attributes", "[1]".getBytes(UTF_8), headers);

        assertThat(deployment.arrivals.take()).hasSize(2).allSatisfy((way, event) -> assertThat(event)
                .extracting("id", "source", "type", "data")
                .containsExactly("1", "till", "sold", List.of(1)));
    }

    @Example
    void dataWithoutAContentTypeKeepTheirJsonType() {
        for (Object data : List.of("123", "true", "null", "\"quoted\"", "[1]", "", 123, true, List.of(1))) {
            Map<String, Object> sent =
                    Map.of("specversion", "1.0", "id", "1", "source", "till", "type", "sold", "data", data);

            Publishing.produce(deployment, "attributes", JsonCodec.standard().encode(sent), Map.of());

            assertThat(deployment.arrivals.take())
                    .hasSize(2)
                    .allSatisfy((way, event) ->
                            assertThat(((CloudEvent<?>) event).data()).as(way).isEqualTo(data));
        }
    }

    @Example
    void metadataDoNotChangeHowAnEventIsRead() {
        for (String type : List.of("application/json", "application/octet-stream")) {
            publish("events", PARCEL, new PublishOptions("", Publishing.headers("ce_", "content-type", type), false));
            assertArrived(ALL_WAYS, PARCEL_JSON);
        }
    }

    @Example
    void metadataKeepTheirTextAndSetNoReservedHeader() {
        Map<String, String> metadata = new HashMap<>(Map.of("country", "日本", "city", "Zürich"));
        for (String name : List.of(
                "dapr-caller-app-id",
                "Dapr-Caller-Namespace",
                "dapr_callee_app_id",
                ":caller-app-id",
                "dapr-api-token",
                "dapr-app-id",
                "grpc-status",
                "host",
                "content-encoding",
                "transfer-encoding",
                "upgrade",
                "te",
                "expect",
                "forwarded",
                "X-Forwarded-Prefix",
                "x-http-method-override")) {
            metadata.put(name, "forged");
        }
        metadata.put("connection", "country, content-type");

        publish("headers", 1, new PublishOptions("", metadata, false));

        Map<String, Object> arrived = deployment.arrivals.take();
        assertThat(arrived)
                .containsOnlyKeys("method", "endpoint", "HTTP", "gRPC")
                .allSatisfy((way, headers) -> assertThat(headers)
                        .as(way)
                        .asInstanceOf(InstanceOfAssertFactories.MAP)
                        .containsEntry("country", "日本")
                        .containsEntry("city", "Zürich"));
        assertThat(arrived.remove("method"))
                .asInstanceOf(InstanceOfAssertFactories.map(String.class, String.class))
                .containsEntry("content-encoding", "forged")
                .allSatisfy((name, value) -> assertThat(name).doesNotStartWithIgnoringCase("dapr"));
        assertThat(arrived).allSatisfy((way, headers) -> assertThat(headers)
                .as(way)
                .asInstanceOf(InstanceOfAssertFactories.MAP)
                .doesNotContainValue("forged"));
    }

    @Example
    void whatWouldChangeIsRefused() {
        PublishOptions event = PublishOptions.DEFAULT.withContentType("application/cloudevents+json");

        assertRefused("日本", PublishOptions.DEFAULT.withContentType("text/plain;charset=ISO-8859-1"), "ISO-8859-1");
        assertRefused("a", PublishOptions.DEFAULT.withContentType("text/plain;charset=none"), "unknown charset");
        assertRefused("a\ud83d", PublishOptions.DEFAULT.withContentType("text/plain"), "valid Unicode");
        assertRefused(1, PublishOptions.DEFAULT.withKey("a\ud83d"), "surrogate");
        assertRefused("{\"data\":1} {\"data\":2}", event, "cloudevent");
        assertRefused("{\"data_base64\":\"no base64\"}", event, "cloudevent");
        assertRefused("{\"data\":\"Zürich\"}".getBytes(ISO_8859_1), event, "cloudevent");
    }

    private static void assertRefused(Object event, PublishOptions options, String reason) {
        assertThatExceptionOfType(InlayException.class)
                .isThrownBy(() -> publish("events", event, options))
                .withMessageContaining(reason);
        assertThat(deployment.arrivals.take()).isEmpty();
    }

    private static void publish(String topic, Object event, PublishOptions options) {
        deployment
                .runtime
                .client(PublishClient.class)
                .publish("pubsub", topic, event, options)
                .block(Deployment.LIMIT);
    }

    private static void assertArrived(List<String> ways, Object sent) {
        Map<String, Object> expected = new TreeMap<>();
        ways.forEach(way -> expected.put(way, comparable(sent)));
        Map<String, Object> arrived = deployment.arrivals.take();
        arrived.replaceAll((way, value) -> comparable(value));
        assertThat(arrived).isEqualTo(expected);
    }

    private static Object comparable(Object value) {
        return value instanceof byte[] bytes ? HexFormat.of().formatHex(bytes) : value;
    }
}
