package dev.inlay.internal.pubsub;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import dev.inlay.error.InlayException;
import dev.inlay.error.PubsubError;
import dev.inlay.internal.app.AppHealth;
import dev.inlay.internal.component.LogLines;
import dev.inlay.internal.telemetry.ComponentObservation.Metric;
import dev.inlay.internal.telemetry.ObservedTelemetry;
import dev.inlay.message.MessageHeaders;
import dev.inlay.pubsub.BrokerMessage;
import dev.inlay.pubsub.PublishClient;
import dev.inlay.pubsub.PublishOptions;
import dev.inlay.pubsub.PublishRequest;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.micrometer.observation.ObservationRegistry;
import io.micrometer.tracing.propagation.Propagator;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.publisher.Sinks;

class PubsubBlockTests extends PubsubFixture {

    @Test
    void an_event_reaches_the_route_that_its_type_selects() throws IOException {
        start("", SUBSCRIPTION);

        publish("orders", Map.of("number", 7), PublishOptions.DEFAULT);
        publish("orders", Map.of("number", 7), PublishOptions.DEFAULT.withMetadata("cloudevent.type", "cancelled"));

        await().atMost(LIMIT).until(() -> requests.size() == 2);
        assertThat(requests.get(0)).startsWith("placed ").contains("\"data\":{\"number\":7}");
        assertThat(requests.get(1)).startsWith("cancelled ");
    }

    @Test
    void the_application_can_subscribe_by_itself() throws IOException {
        responses.put("dapr/subscribe", "[{\"pubsubname\":\"pubsub\",\"topic\":\"orders\",\"route\":\"/mine\"}]");
        start("", "");

        publish("orders", "hello", PublishOptions.DEFAULT);

        await().atMost(LIMIT).until(() -> requests.size() == 1);
        assertThat(requests.get(0)).startsWith("mine ").contains("\"data\":\"hello\"");
        assertThat(runtime().client(RawPublishClient.class).subscriptions())
                .extracting(Subscription::type)
                .containsExactly(Subscription.Type.PROGRAMMATIC);
    }

    @Test
    void what_the_application_does_not_accept_goes_to_the_dead_letter_topic() throws IOException {
        MeterRegistry meters = new SimpleMeterRegistry();
        telemetry = ObservedTelemetry.of(ObservationRegistry.NOOP, Propagator.NOOP, meters);
        start("", SUBSCRIPTION);
        responses.put("placed", "{\"status\":\"DROP\"}");
        publish("orders", 1, PublishOptions.DEFAULT);
        await().atMost(LIMIT).until(() -> topics().contains("rejected"));

        responses.remove("placed");
        status = 500;
        publish("orders", 2, PublishOptions.DEFAULT);
        await().atMost(LIMIT)
                .until(() -> topics().stream().filter("rejected"::equals).count() == 2);
        await().atMost(LIMIT)
                .until(() -> meters.counter("inlay.pubsub.dead.letters", "component", "pubsub", "operation", "orders")
                                .count()
                        == 2);
    }

    @Test
    void scopes_limit_the_topics_of_an_application() throws IOException {
        start("{name: publishingScopes, value: \"app=orders\"}", "");

        publish("orders", 1, PublishOptions.DEFAULT);

        assertThatExceptionOfType(InlayException.class)
                .isThrownBy(() -> publish("payments", 1, PublishOptions.DEFAULT))
                .satisfies(error -> assertThat(error.code()).isEqualTo(PubsubError.FORBIDDEN))
                .withMessage(
                        "could not publish to the topic 'payments' of 'pubsub': this application may not use the topic"
                                + " (cure: check publishingScopes, allowedTopics and protectedTopics of the component)");
        assertThat(topics()).containsExactly("orders");
    }

    @Test
    void an_unknown_component_is_named() throws IOException {
        start("", "");
        assertThatExceptionOfType(InlayException.class)
                .isThrownBy(() -> runtime()
                        .client(PublishClient.class)
                        .publish("pubsbu", "orders", 1)
                        .block(LIMIT))
                .withMessage(
                        "could not publish to the topic 'orders' of 'pubsbu': there is no such component as 'pubsbu'"
                                + " (did you mean pubsub?) (there are: pubsub)");
    }

    @Test
    void raw_bytes_are_published_as_they_are() throws IOException {
        start("", "");
        publish("orders", new byte[] {1, 2}, PublishOptions.DEFAULT.withoutCloudEvent());
        assertThat(published.get(0).data()).containsExactly(1, 2);
    }

    @Test
    void nothing_is_delivered_after_the_stop() throws IOException {
        start("", SUBSCRIPTION);
        runtime().stopInbound().block(LIMIT);
        publish("orders", 1, PublishOptions.DEFAULT);
        assertThat(messages.currentSubscriberCount()).isZero();
        assertThat(requests).isEmpty();
    }

    @Test
    void nothing_starts_after_the_stop() throws IOException {
        start("", SUBSCRIPTION);
        runtime().stopInbound().block(LIMIT);
        runtime().startInbound(AppHealth.alwaysHealthy()).block(LIMIT);
        assertThat(messages.currentSubscriberCount()).isZero();
    }

    @Test
    void a_stop_waits_for_deliveries_even_if_an_earlier_stop_was_cancelled() throws IOException {
        Sinks.Empty<Void> handled = Sinks.empty();
        delay = handled.asMono();
        start("", SUBSCRIPTION);
        publish("orders", 1, PublishOptions.DEFAULT);
        await().atMost(LIMIT).until(() -> requests.size() == 1);

        runtime().stopInbound().subscribe().dispose();
        CompletableFuture<Void> stopped = runtime().stopInbound().toFuture();
        assertThat(stopped).isNotDone();
        assertThat(cancelled).isFalse();

        handled.tryEmitEmpty();
        assertThat(stopped).succeedsWithin(LIMIT);
        assertThat(messages.currentSubscriberCount()).isZero();
    }

    @Test
    void an_event_is_sent_to_the_dead_letter_topic_once() throws IOException {
        start("", SUBSCRIPTION);
        responses.put("placed", "{\"status\":\"DROP\"}");
        full = "rejected";
        publish("orders", 1, PublishOptions.DEFAULT);
        assertThat(topics()).containsExactly("orders", "rejected");
    }

    @ParameterizedTest
    @ValueSource(ints = {200, 302, 401})
    void a_login_page_instead_of_a_list_of_subscriptions_is_no_error(int status) throws IOException {
        responses.put("dapr/subscribe", "<html>Please log in</html>");
        listStatus = status;
        try (LogLines lines = new LogLines(Subscriptions.class)) {
            start("", SUBSCRIPTION);
            assertThat(lines.at(Level.ERROR)).isEmpty();
        }
        assertThat(messages.currentSubscriberCount()).isOne();
    }

    @Test
    void an_error_object_with_status_200_instead_of_a_list_is_no_error() throws IOException {
        responses.put("dapr/subscribe", "{\"code\":401}");
        try (LogLines lines = new LogLines(Subscriptions.class)) {
            start("", SUBSCRIPTION);
            assertThat(lines.at(Level.ERROR)).isEmpty();
        }
        assertThat(messages.currentSubscriberCount()).isOne();
    }

    @Test
    void an_invalid_list_of_subscriptions_is_not_requested_again() throws IOException {
        responses.put("dapr/subscribe", "[");
        start("", SUBSCRIPTION);
        assertThat(questions).hasValue(1);
        assertThat(messages.currentSubscriberCount()).isOne();
    }

    @Test
    void a_time_to_live_beyond_all_dates_is_rejected() throws IOException {
        start("", "");
        PublishOptions forever = PublishOptions.DEFAULT.withMetadata("ttlInSeconds", Long.toString(Long.MAX_VALUE));
        assertThatExceptionOfType(InlayException.class)
                .isThrownBy(() -> publish("orders", 1, forever))
                .satisfies(error -> assertThat(error.code()).isEqualTo(PubsubError.METADATA));
    }

    @Test
    void the_application_is_asked_for_subscriptions_when_the_first_broker_is_added() throws IOException {
        responses.put("dapr/subscribe", "[{\"pubsubname\":\"pubsub\",\"topic\":\"orders\",\"route\":\"/mine\"}]");
        start();
        assertThat(questions).hasValue(0);

        Files.writeString(folder.resolve("pubsub.yaml"), COMPONENT.formatted(""));

        await().atMost(LIMIT).until(() -> messages.currentSubscriberCount() == 1);
    }

    @Test
    void topics_of_a_component_with_the_template_for_the_namespace_belong_to_it() throws IOException {
        start("{name: consumerID, value: \"{namespace}\"}", SUBSCRIPTION);

        publish("orders", 1, PublishOptions.DEFAULT);

        await().atMost(LIMIT).until(() -> requests.size() == 1);
        assertThat(topics()).containsExactly("defaultorders");
        assertThat(requests.get(0)).contains("\"topic\":\"orders\"");
    }

    @Test
    void the_broker_keeps_dead_letters() throws IOException {
        start("", SUBSCRIPTION);
        assertThat(steps).containsExactly("group inlay-dead-letters of rejected", "subscribed");
    }

    @Test
    void an_event_without_route_goes_to_the_dead_letter_topic() throws IOException {
        start("", SUBSCRIPTION.replace("    default: /placed\n", ""));
        publish("orders", 1, PublishOptions.DEFAULT);
        await().atMost(LIMIT).until(() -> topics().contains("rejected"));
        assertThat(requests).isEmpty();
    }

    @Test
    void bytes_without_event_get_one_if_the_subscription_says_so() throws IOException {
        start("", SUBSCRIPTION + "  metadata: {rawPayload: \"true\"}\n");
        publish("orders", "hello".getBytes(StandardCharsets.UTF_8), PublishOptions.DEFAULT.withoutCloudEvent());
        await().atMost(LIMIT).until(() -> requests.size() == 1);
        assertThat(requests.get(0)).contains("\"data_base64\":\"aGVsbG8=\"", "\"topic\":\"orders\"");
    }

    @Test
    void a_message_with_the_attributes_in_its_metadata_becomes_an_event() throws IOException {
        start("", SUBSCRIPTION);
        messages.tryEmitNext(new BrokerMessage(
                "orders",
                "hello".getBytes(StandardCharsets.UTF_8),
                Map.of("content-type", "application/octet-stream", "ce_id", "7", "ce_type", "cancelled")));
        await().atMost(LIMIT).until(() -> requests.size() == 1);
        assertThat(requests.get(0)).startsWith("cancelled ").contains("\"id\":\"7\"", "\"data_base64\":\"aGVsbG8=\"");
    }

    @Test
    void deliveries_have_the_labels_of_daprs_metric() {
        Metric metric = PubsubBlock.DELIVERY.metric();

        assertThat(metric.outcomeLabels()).containsExactly("process_status", "status");
        assertThat(metric.outcome().of(DeliveryStatus.SUCCESS, null)).containsExactly("success", "success");
        assertThat(metric.outcome().of(DeliveryStatus.dropped("cold"), null)).containsExactly("drop", "success");
        assertThat(metric.outcome().of(null, new IOException())).containsExactly("retry", "retry");
    }

    @Test
    void a_prepared_event_stays_the_same_however_often_it_is_published() throws IOException {
        start("{name: protectedTopics, value: secret}", "");
        EventPreparation preparation = runtime().client(EventPreparation.class);
        RawPublishClient client = runtime().client(RawPublishClient.class);
        PublishRequest request = new PublishRequest(
                "pubsub",
                "orders",
                "{\"number\":7}".getBytes(StandardCharsets.UTF_8),
                "application/json",
                Map.of(BrokerMessage.KEY, "shop", "ttlInSeconds", "60"),
                MessageHeaders.empty());

        PublishRequest prepared =
                Objects.requireNonNull(preparation.prepare(request).block(LIMIT));
        client.publish(prepared).block(LIMIT);
        client.publish(prepared).block(LIMIT);

        assertThat(published).hasSize(2);
        assertThat(new String(published.get(0).data(), StandardCharsets.UTF_8))
                .isEqualTo(new String(published.get(1).data(), StandardCharsets.UTF_8))
                .contains("\"data\":{\"number\":7}", "\"expiration\"");
        assertThat(published.get(0).key()).isEqualTo("shop");
        PublishRequest forbidden =
                new PublishRequest("pubsub", "secret", new byte[0], "", Map.of(), MessageHeaders.empty());
        assertThatExceptionOfType(InlayException.class)
                .isThrownBy(() -> preparation.prepare(forbidden).block(LIMIT))
                .matches(error -> error.code() == PubsubError.FORBIDDEN);
    }

    @Test
    void a_wildcard_does_not_deliver_a_protected_topic() throws IOException {
        start(
                "{name: protectedTopics, value: payments}, {name: publishingScopes, value: 'app=payments,orders'}",
                SUBSCRIPTION.replace("topic: orders", "topic: '#'").replace("deadLetterTopic: rejected", ""));

        publish("payments", "card", PublishOptions.DEFAULT);
        publish("orders", "bread", PublishOptions.DEFAULT);

        await().atMost(LIMIT).until(() -> requests.stream().anyMatch(request -> request.contains("bread")));
        assertThat(requests).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"true", "false"})
    void the_baggage_of_a_request_reaches_the_subscriber(String isRaw) throws IOException {
        start("", "");
        MessageHeaders trace = MessageHeaders.builder()
                .add("traceparent", "00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01")
                .add("tracestate", "vendor=value")
                .add("baggage", "tenant=north")
                .build();

        runtime()
                .client(RawPublishClient.class)
                .publish(new PublishRequest(
                        "pubsub", "orders", new byte[] {'1'}, "text/plain", Map.of("rawPayload", isRaw), trace))
                .block(LIMIT);

        assertThat(EventEnvelope.received(published.get(0), "pubsub", Boolean.parseBoolean(isRaw))
                        .trace())
                .isEqualTo(trace);
    }
}
