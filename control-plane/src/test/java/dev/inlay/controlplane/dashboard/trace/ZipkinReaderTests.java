package dev.inlay.controlplane.dashboard.trace;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.dashboard.internal.trace.TraceStore;
import dev.inlay.time.TimeSource;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Mono;
import reactor.netty.DisposableServer;
import reactor.netty.http.server.HttpServer;
import reactor.netty.resources.LoopResources;

class ZipkinReaderTests {

    private static final Duration LIMIT = Duration.ofSeconds(20);

    private static final String CLIENT = """
            {"traceId":"a1","id":"1","kind":"CLIENT","name":"post","localEndpoint":{"serviceName":"client"}}""";

    private static final String SERVER = """
            {"traceId":"a1","id":"1","kind":"SERVER","shared":true,"name":"/","localEndpoint":{"serviceName":"server"}}""";

    @Test
    void theTracesOfZipkinAreCopiedOnceAsTheyGrow() {
        AtomicReference<String> answer = new AtomicReference<>("[[" + CLIENT + "]]");
        DisposableServer zipkin = HttpServer.create()
                .host("127.0.0.1")
                .port(0)
                .route(routes -> routes.get(
                        "/api/v2/traces",
                        (request, response) ->
                                response.sendString(Mono.fromSupplier(answer::get), StandardCharsets.UTF_8)))
                .bindNow();
        LoopResources loops = LoopResources.create("test");
        TraceStore store = new TraceStore(1 << 20);
        ZipkinReader reader =
                new ZipkinReader("http://127.0.0.1:" + zipkin.port() + "/", "?", store, loops, TimeSource.system());
        try {
            reader.read().block(LIMIT);
            answer.set("[[" + CLIENT + "," + SERVER + "]]");
            reader.read().block(LIMIT);
            reader.read().block(LIMIT);

            assertThat(store.find("a1", "?"::equals).orElseThrow().rows())
                    .extracting(row -> row.span().service())
                    .containsExactly("client", "server");
            assertThat(store.find("a1", "shop"::equals)).isEmpty();

            answer.set("[[" + CLIENT.replace("a1", "b2") + "]" + " ".repeat(ZipkinReader.MAX_RESPONSE_SIZE) + "]");
            reader.read().block(LIMIT);
            assertThat(store.find("b2", "?"::equals))
                    .as("a response above the limit")
                    .isEmpty();

            answer.set("no JSON");
            reader.read().block(LIMIT);
        } finally {
            zipkin.disposeNow(Duration.ofMinutes(1));
            loops.dispose();
        }
    }
}
