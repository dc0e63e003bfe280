package dev.inlay.controlplane.dashboard.trace;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.inlay.dashboard.internal.trace.Span;
import dev.inlay.dashboard.internal.trace.SpanQuery;
import dev.inlay.dashboard.internal.trace.Trace;
import dev.inlay.dashboard.internal.trace.TraceStore;
import dev.inlay.protocol.otlp.OtlpSpan;
import dev.inlay.protocol.otlp.ResourceSpans;
import dev.inlay.protocol.otlp.ScopeSpans;
import dev.inlay.protocol.otlp.TraceRequest;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class TraceStoreTests {

    /** A call of order-service by client-service, as Brave sends it: both sides in separate requests. */
    private static final String CLIENT = """
            [{"traceId":"a1","id":"1","kind":"CLIENT","name":"post /neworder","timestamp":1000000,"duration":5000,
              "localEndpoint":{"serviceName":"client-service"},"tags":{"outcome":"SUCCESS"}}]""";

    private static final String SERVER = """
            [{"traceId":"a1","parentId":"2","id":"3","name":"set","timestamp":1002000,"duration":1000,
              "localEndpoint":{"serviceName":"order-service"},"tags":{"component":"statestore","error":"no answer"}},
             {"traceId":"a1","parentId":"1","id":"2","kind":"SERVER","name":"/neworder","timestamp":1001000,"duration":3000,
              "localEndpoint":{"serviceName":"order-service"}}]""";

    private final TraceStore store = new TraceStore(1 << 20);
    private final ZipkinSpans zipkin = new ZipkinSpans();

    private void receive(String spans) throws IOException {
        store.add(zipkin.read(spans.getBytes(StandardCharsets.UTF_8)));
    }

    private List<String> find(String service, String text, long minMicros, boolean onlyFailed) {
        return store.find(new SpanQuery(service, text, minMicros, onlyFailed), 10, namespace -> true).stream()
                .map(Trace::id)
                .toList();
    }

    @Test
    void theSpansOfAllApplicationsMakeOneTree() throws IOException {
        receive(SERVER);
        receive(CLIENT);

        assertThat(store.find("a1", namespace -> true)).hasValueSatisfying(trace -> {
            assertThat(trace.rows())
                    .extracting(row -> row.depth() + " " + row.span().name())
                    .containsExactly("0 post /neworder", "1 /neworder", "2 set");
            assertThat(trace.durationMicros()).isEqualTo(5000);
            assertThat(trace.services()).containsExactly("client-service", "order-service");
            assertThat(trace.isFailed()).isTrue();
        });
    }

    @Test
    void aSpanWithTheIdOfItsCallerBelongsToIt() throws IOException {
        receive("""
                [{"traceId":"b","id":"1","kind":"SERVER","shared":true,"name":"server","timestamp":2},
                 {"traceId":"b","id":"1","kind":"CLIENT","name":"client","timestamp":1},
                 {"traceId":"b","id":"2","parentId":"1","name":"below","timestamp":3}]""");

        assertThat(store.find("b", namespace -> true).orElseThrow().rows())
                .extracting(row -> row.depth() + " " + row.span().name())
                .containsExactly("0 client", "1 server", "2 below");
    }

    @Test
    void spansThatCallEachOtherInACircleAreStillShownOnce() throws IOException {
        receive("""
                [{"traceId":"c","id":"1","parentId":"2","name":"one"},{"traceId":"c","id":"2","parentId":"1","name":"two"},
                 {"traceId":"c","id":"3","parentId":"3","name":"own parent"}]""");

        assertThat(store.find("c", namespace -> true).orElseThrow().rows())
                .extracting(row -> row.span().name())
                .containsExactlyInAnyOrder("one", "two", "own parent");
    }

    @Test
    void tracesAreFoundByWhatTheirSpansHave() throws IOException {
        receive(CLIENT);
        receive(SERVER);
        receive("[{\"traceId\":\"d\",\"id\":\"1\",\"name\":\"other\",\"duration\":9}]");

        assertThat(find("", "", 0, false)).containsExactly("d", "a1");
        assertThat(find("order-service", "", 0, false)).containsExactly("a1");
        assertThat(find("", "COMPONENT=state", 0, false)).containsExactly("a1");
        assertThat(find("", "", 4000, false)).containsExactly("a1");
        assertThat(find("order-service", "", 4000, false)).isEmpty();
        assertThat(find("", "", 0, true)).containsExactly("a1");
        assertThat(find("", "nothing", 0, false)).isEmpty();
    }

    @Test
    void spansOfOpenTelemetryAreTheSameInBothFormats() throws IOException {
        String json = """
                {"resourceSpans":[{"resource":{"attributes":[{"key":"service.name","value":{"stringValue":"nodeapp"}}]},
                "scopeSpans":[{"scope":{"name":"any"},"spans":[{"traceId":"5b8efff798038103d269b633813fc60c",
                "spanId":"eee19b7ec3c1b174","parentSpanId":"eee19b7ec3c1b173","name":"GET /ports","kind":2,
                "startTimeUnixNano":"1544712660000000000","endTimeUnixNano":"1544712660001500000",
                "attributes":[{"key":"http.status","value":{"intValue":"500"}}],
                "status":{"code":2,"message":"no answer"}}]}]}]}""";

        List<Span> spans = OtlpSpans.read(json.getBytes(StandardCharsets.UTF_8), true);

        Span expected = new Span(
                "",
                "5b8efff798038103d269b633813fc60c",
                "eee19b7ec3c1b174",
                "eee19b7ec3c1b173",
                false,
                Span.Kind.SERVER,
                "nodeapp",
                "GET /ports",
                1544712660000000L,
                1500,
                true,
                Map.of("http.status", "500", "error", "no answer"));
        assertThat(spans).containsExactly(expected);

        HexFormat hex = HexFormat.of();
        byte[] protobuf = TraceRequest.newBuilder()
                .addResourceSpans(ResourceSpans.newBuilder()
                        .addScopeSpans(ScopeSpans.newBuilder()
                                .addSpans(OtlpSpan.newBuilder()
                                        .setTraceId(ByteString.copyFrom(hex.parseHex(expected.traceId())))
                                        .setSpanId(ByteString.copyFrom(hex.parseHex(expected.id()))))))
                .build()
                .toByteArray();
        assertThat(OtlpSpans.read(protobuf, false)).singleElement().satisfies(span -> {
            assertThat(span.traceId()).isEqualTo(expected.traceId());
            assertThat(span.id()).isEqualTo(expected.id());
            assertThat(span.parentId()).isNull();
        });
    }

    @Test
    void aNamespaceSeesOfATraceWhatItHasRecorded() throws IOException {
        store.add(zipkin.read(CLIENT.getBytes(StandardCharsets.UTF_8)).stream()
                .map(span -> span.in("shop"))
                .toList());
        store.add(zipkin.read(SERVER.getBytes(StandardCharsets.UTF_8)).stream()
                .map(span -> span.in("orders"))
                .toList());

        assertThat(store.find("a1", "shop"::equals).orElseThrow().services()).containsExactly("client-service");
        assertThat(store.find(new SpanQuery("order-service", "", 0, false), 10, "shop"::equals))
                .isEmpty();
        assertThat(store.find("a1", "other"::equals)).isEmpty();
    }

    @Test
    void theOldestTracesMakeRoomForNewOnes() throws IOException {
        TraceStore small = new TraceStore(10_000);
        for (int i = 1; i < 1000; i++) {
            small.add(zipkin.read(
                    ("[{\"traceId\":\"" + i + "\",\"id\":\"1\",\"name\":\"n\"}]").getBytes(StandardCharsets.UTF_8)));
        }

        List<Trace> kept = small.find(new SpanQuery("", "", 0, false), 1000, all -> true);

        assertThat(kept).hasSizeBetween(10, 40);
        assertThat(kept.get(0).id()).isEqualTo("999");
        assertThat(small.find("1", all -> true)).isEmpty();
    }

    @Test
    void whatIsNullInASpanIsLeftOut() throws IOException {
        receive("[null, {\"traceId\":\"e\",\"id\":\"1\",\"tags\":{\"a\":null,\"b\":\"2\"}}]");

        assertThat(store.find("e", namespace -> true).orElseThrow().first().attributes())
                .containsOnlyKeys("b");
    }
}
