package dev.inlay.internal.pubsub;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.inlay.internal.block.RejectedEventException;
import dev.inlay.message.InvokeResponse;
import dev.inlay.message.MessageBody;
import dev.inlay.message.MessageHeaders;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.publisher.Flux;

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
    void aBodyThatBreaksOffIsNoSuccess() {
        Flux<ByteBuffer> cut = Flux.just(ByteBuffer.wrap("{\"status\":\"RE".getBytes(UTF_8)))
                .concatWith(Flux.error(new IOException("the connection was closed")));

        assertThat(statusOf(MessageBody.stream(cut))).isCompletedExceptionally();
        assertThat(statusOf(MessageBody.of(new byte[5 << 20]))).isCompletedWithValue(DeliveryStatus.SUCCESS);
    }

    private static CompletableFuture<DeliveryStatus> statusOf(MessageBody body) {
        InvokeResponse response = new InvokeResponse(200, MessageHeaders.empty(), body);
        return AppReceiver.read(response, "/orders", AppReceiver::readStatus, DeliveryStatus.UNIMPLEMENTED)
                .toFuture();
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
