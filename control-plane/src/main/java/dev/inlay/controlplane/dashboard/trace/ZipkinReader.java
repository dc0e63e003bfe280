package dev.inlay.controlplane.dashboard.trace;

import dev.inlay.dashboard.internal.trace.Span;
import dev.inlay.dashboard.internal.trace.TraceStore;
import dev.inlay.internal.network.http.ResponseBodies;
import dev.inlay.time.TimeSource;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Mono;
import reactor.netty.http.client.HttpClient;
import reactor.netty.resources.LoopResources;

/** Copies the latest traces of a Zipkin server, for applications that send their spans there. */
public final class ZipkinReader {

    private static final Logger LOG = LoggerFactory.getLogger(ZipkinReader.class);

    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final int OK = 200;
    static final int MAX_RESPONSE_SIZE = 16 << 20;

    /** Spans arrive in Zipkin some seconds after their time. */
    private static final String LATEST =
            "/api/v2/traces?limit=500&lookback=" + Duration.ofMinutes(1).toMillis();

    private final String address;
    private final String namespace;
    private final TraceStore traces;
    private final HttpClient http;
    private final TimeSource time;
    private final ZipkinSpans format = new ZipkinSpans();
    private volatile boolean isFailing;

    /**
     * @param address such as {@code http://zipkin:9411}
     * @param namespace whose spans they are taken for, because Zipkin does not know
     */
    public ZipkinReader(String address, String namespace, TraceStore traces, LoopResources loops, TimeSource time) {
        this.address = address.replaceAll("/$", "");
        this.namespace = namespace;
        this.traces = traces;
        this.http = HttpClient.create().runOn(loops);
        this.time = time;
    }

    /** Copies what is new. If Zipkin does not answer, that is logged once. */
    public Mono<Void> read() {
        return http.get()
                .uri(address + LATEST)
                .response((response, content) -> response.status().code() == OK
                        ? ResponseBodies.read(content, MAX_RESPONSE_SIZE)
                        : Mono.<byte[]>error(new IOException(address + " answers " + response.status())))
                .next()
                .timeout(TIMEOUT, Mono.error(() -> new IOException(address + " does not answer")), time.scheduler())
                .flatMap(body -> Mono.fromCallable(() -> {
                    List<Span> spans = format.readTraces(body);
                    traces.addMissing(
                            spans.stream().map(span -> span.in(namespace)).toList());
                    return body;
                }))
                .then()
                .doOnSuccess(done -> isFailing = false)
                .onErrorResume(error -> {
                    if (!isFailing) {
                        LOG.warn("The traces of Zipkin cannot be read: {}", error.getMessage());
                    }
                    isFailing = true;
                    return Mono.empty();
                });
    }
}
