package dev.inlay.internal.endpoint;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.inlay.error.InlayException;
import dev.inlay.message.MessageHeaders;
import dev.inlay.pubsub.PublishRequest;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PublishRequestsTests {

    @Test
    void an_event_keeps_all_its_metadata() {
        Map<String, PublishRequest> events = events("""
                [{"entryId": "1", "event": "a", "metadata": {"x": "1", "y": "2", "z": null}, "contentType": "text/plain"},
                 {"entryId": "2", "event": {"b": 1}}]""");

        assertThat(events).containsOnlyKeys("1", "2");
        List<PublishRequest> requests = List.copyOf(events.values());
        assertThat(requests.get(0).metadata())
                .containsExactlyInAnyOrderEntriesOf(Map.of("x", "1", "y", "2", "z", "", "common", "0"));
        assertThat(requests.get(0).data()).asString().isEqualTo("a");
        assertThat(requests.get(1).data()).asString().isEqualTo("{\"b\":1}");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "{}",
                "[{\"entryId\": \"1\"}, 7, {\"entryId\": \"2\"}]",
                "[{\"entryId\": \"1\"}",
                "[{\"entryId\": \"1\"}, {\"entryId\": \"1\"}]",
                "[{\"entryId\": \"1\", \"metadata\": [1]}]"
            })
    void a_list_with_an_invalid_event_is_rejected_as_a_whole(String body) {
        assertThatExceptionOfType(InlayException.class).isThrownBy(() -> events(body));
    }

    private static Map<String, PublishRequest> events(String body) {
        return PublishRequests.events(
                body.getBytes(StandardCharsets.UTF_8),
                new PublishRequest(
                        "pubsub", "orders", new byte[0], "", Map.of("common", "0", "x", "0"), MessageHeaders.empty()));
    }
}
