package dev.inlay.controlplane.dashboard.trace;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import dev.inlay.dashboard.internal.trace.Span;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ZipkinSpansTests {

    private static List<Span> read(String content) throws IOException {
        return new ZipkinSpans().read(content.getBytes(StandardCharsets.UTF_8));
    }

    @Test
    void namesAndTheTraceIdKeepTheirSpelling() throws IOException {
        String traceId = "0000000000000000d269b633813fc60c";

        Span span = read("""
                [{"traceId":"%s","id":"1","name":"CallLocal/Orders","localEndpoint":{"serviceName":"Shop"}}]
                """.formatted(traceId)).get(0);

        assertThat(List.of(span.traceId(), span.name(), span.service()))
                .containsExactly(traceId, "CallLocal/Orders", "Shop");
    }

    @Test
    void harmlessDeviationsOfReportersAreAccepted() throws IOException {
        List<Span> spans = read("""
                [{"traceId":"a","id":"AB","parentId":"","kind":"server","timestamp":1.5e3,"duration":"7",
                  "tags":{"error":true,"status":500},"annotations":[{}]},
                 {"traceId":"a","id":"2","parentId":"00000000000000ab","kind":"INTERNAL","name":null,"tags":null},
                 {"name":"without ids"}]""");

        assertThat(spans).hasSize(2);
        assertThat(spans.get(0))
                .isEqualTo(new Span(
                        "",
                        "a",
                        "00000000000000ab",
                        null,
                        false,
                        Span.Kind.SERVER,
                        "",
                        "",
                        1500,
                        7,
                        true,
                        Map.of("error", "true", "status", "500")));
        assertThat(spans.get(1).parentId()).isEqualTo(spans.get(0).id());
        assertThat(spans.get(1).kind()).isEqualTo(Span.Kind.INTERNAL);
    }

    @Test
    void aServerErrorIsAFailureWithoutTheErrorTag() throws IOException {
        List<Span> spans = read("""
                [{"traceId":"a","id":"1","tags":{"status":"500"}},
                 {"traceId":"a","id":"2","tags":{"http.status_code":"503"}},
                 {"traceId":"a","id":"3","tags":{"status":"404"}}]""");

        assertThat(spans).extracting(Span::isFailed).containsExactly(true, true, false);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "null",
                "{}",
                "[",
                "[1]",
                "[[]]",
                "[{\"traceId\":\"a\",\"id\":\"no hex\"}]",
                "[{\"traceId\":\"a\",\"id\":\"1\",\"timestamp\":\"today\"}]"
            })
    void otherContentIsRejected(String content) {
        assertThatIOException().isThrownBy(() -> read(content));
    }
}
