package dev.inlay.internal.network.app;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.internal.message.HeaderFields;
import dev.inlay.message.MessageHeaders;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The headers that an application that speaks HTTP receives. */
class HttpAppHeadersTests {

    private static final String TRACE = "00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01";

    /** As daprd 1.18.3 sends it to an application that speaks gRPC. */
    private static final String TRACE_BIN = "AAAK92UZFs1D3YRI6yEcgDGcAbeta3FpIDMxAgE=";

    private static Map<String, List<String>> forwarded(String... namesAndValues) {
        MessageHeaders.Builder headers = MessageHeaders.builder();
        for (int i = 0; i < namesAndValues.length; i += 2) {
            headers.add(namesAndValues[i], namesAndValues[i + 1]);
        }
        return HeaderFields.of(HttpAppHeaders.of(headers.build()));
    }

    @Test
    void headersAreForwardedWithAllTheirValues() {
        assertThat(forwarded("X-Order", "1", "x-order", "2", "baggage", "user=ann", "authorization", "Bearer t"))
                .containsExactlyInAnyOrderEntriesOf(Map.of(
                        "X-Order", List.of("1", "2"),
                        "baggage", List.of("user=ann"),
                        "authorization", List.of("Bearer t")));
    }

    @Test
    void headersThatHttpCannotTransportAreLeftOut() {
        assertThat(forwarded("two words", "1", "", "2", "injected", "a\r\nb: c", "kept", "3"))
                .containsExactly(Map.entry("kept", List.of("3")));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Connection",
                "Keep-Alive",
                "Proxy-Connection",
                "Transfer-Encoding",
                "Upgrade",
                "HTTP2-Settings",
                "TE",
                "Trailer",
                "Proxy-Authorization",
                "Proxy-Authenticate",
                "destination-app-id",
                "Content-Length",
                "order-bin",
                "grpc-trace-bin"
            })
    void hopByHopAndBinaryHeadersAreRemoved(String name) {
        assertThat(forwarded(name, "x")).isEmpty();
    }

    @Test
    void headersListedInConnectionAreRemoved() {
        assertThat(forwarded("Connection", "close, X-Hop", "x-hop", "1", "x-other", "2"))
                .containsOnlyKeys("x-other");
    }

    @ParameterizedTest
    @CsvSource({":authority, dapr-authority", ":method, dapr-method", "grpc-timeout, dapr-grpc-timeout"})
    void namesReservedByGrpcAreChanged(String name, String expected) {
        assertThat(forwarded(name, "x")).containsOnlyKeys(expected);
    }

    @Test
    void aBinaryTraceContextBecomesATraceparent() {
        assertThat(forwarded("grpc-trace-bin", TRACE_BIN)).isEqualTo(Map.of("traceparent", List.of(TRACE)));
    }

    @Test
    void aTraceparentTakesPrecedenceOverABinaryTraceContext() {
        String other = TRACE.replace("01", "00");
        assertThat(forwarded("grpc-trace-bin", TRACE_BIN, "traceparent", other))
                .isEqualTo(Map.of("traceparent", List.of(other)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"%", "AAAA", "", "AAAAAAAAAAAAAAAAAAAAAAAAAQAAAAAAAAAAAgA="})
    void anInvalidBinaryTraceContextIsIgnored(String bytes) {
        assertThat(forwarded("grpc-trace-bin", bytes)).isEmpty();
    }

    @Test
    void aCallerCannotRemoveTheHeadersOfTheRuntime() {
        MessageHeaders headers = MessageHeaders.builder()
                .set("Connection", "Dapr-Caller-App-Id")
                .set("dapr-caller-app-id", "shop")
                .build();

        assertThat(HttpAppHeaders.of(headers).first("dapr-caller-app-id")).isEqualTo("shop");
    }
}
