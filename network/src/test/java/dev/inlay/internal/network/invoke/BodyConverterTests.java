package dev.inlay.internal.network.invoke;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonTypeName;
import dev.inlay.codec.JsonCodec;
import dev.inlay.codec.TypeRef;
import dev.inlay.codec.TypedValue;
import dev.inlay.message.InvokeRequest;
import dev.inlay.message.InvokeResponse;
import dev.inlay.message.MessageBody;
import dev.inlay.message.MessageHeaders;
import dev.inlay.message.MessageTooLargeException;
import java.util.List;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Mono;

class BodyConverterTests {

    @JsonTypeInfo(use = JsonTypeInfo.Id.NAME)
    interface Payment {}

    @JsonTypeName("card")
    record Card(int cents) implements Payment {}

    record Page<T>(List<T> items) {}

    @Test
    void theElementsOfABodyKeepTheirTypeIds() {
        List<Payment> payments = List.of(new Card(1));
        String json = "[{\"@type\":\"card\",\"cents\":1}]";

        assertThat(body(payments)).isEqualTo(json);
        assertThat(body(new TypedValue<>(new Page<>(payments), new TypeRef<Page<Payment>>() {})))
                .isEqualTo("{\"items\":" + json + "}");
    }

    @Test
    void aResponseAboveTheLimitNamesTheApplicationAndTheSetting() {
        InvokeResponse response = new InvokeResponse(200, MessageHeaders.empty(), MessageBody.of(new byte[1001]));
        Mono<String> text = new BodyConverter(JsonCodec.standard(), 1000)
                .read(new InvokeRequest("shop", "GET", "catalog"), response, new TypeRef<String>() {});

        assertThatExceptionOfType(MessageTooLargeException.class)
                .isThrownBy(text::block)
                .withMessage("could not read the response of the application 'shop': the body has more than 1000 bytes"
                        + " (cure: raise inlay.max-body-size, or send less data in one call)")
                .satisfies(error -> assertThat(error.wireMessage()).startsWith("stream too large"));
    }

    private static String body(Object value) {
        InvokeRequest request =
                new BodyConverter(JsonCodec.standard(), 1000).write(new InvokeRequest("shop", "POST", "pay"), value);
        return new String(request.body().bufferedBytes(), UTF_8);
    }
}
