package dev.inlay.pubsub;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.inlay.block.internal.RejectedEventException;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A subscriber's response means what it means to Dapr. */
class AppResponseTests {

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{\"Status\":\"RETRY\"}",
                "{\"STATUS\":\"RETRY\"}\n{\"status\":\"SUCCESS\"}",
                "{\"status\":\"RETRY\"} and more",
                "{\"status\":\"SUCCESS\",\"Status\":\"RETRY\"}",
                "{\"status\":\"RETRY\",\"Status\":null}",
                "\uFEFF{\"status\":\"RETRY\"}",
                "{\"status\":\"shipped\"}"
            })
    void theEventIsRetried(String body) {
        assertThatExceptionOfType(RejectedEventException.class)
                .isThrownBy(() -> AppReceiver.readStatus(body.getBytes(UTF_8)));
    }

    @Test
    void textInAnotherCharsetDoesNotHideTheStatus() {
        byte[] body = "{\"reason\":\"später\",\"status\":\"RETRY\"}".getBytes(ISO_8859_1);

        assertThatExceptionOfType(RejectedEventException.class).isThrownBy(() -> AppReceiver.readStatus(body));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                " \n",
                "OK",
                "null",
                "[]",
                "\"RETRY\"",
                "{\"status\":200}",
                "{\"status\":true}",
                "{\"status\":{}}",
                "{\"status\":\"\"}"
            })
    void theEventIsAcknowledged(String body) {
        assertThat(AppReceiver.readStatus(body.getBytes(UTF_8))).isEqualTo(DeliveryStatus.SUCCESS);
    }

    @Test
    void theNamesInTheResponseToABatchHaveAnyCase() {
        String body = """
                {"Statuses":[{"EntryId":"1","Status":"SUCCESS"},{"entryID":"2","STATUS":"DROP"},{"EntryId":"3","Status":"RETRY"},null]}""";

        assertThat(AppReceiver.statuses(body.getBytes(UTF_8)))
                .isEqualTo(Map.of("1", DeliveryStatus.SUCCESS, "2", DeliveryStatus.ofResponse("DROP")));
    }
}
