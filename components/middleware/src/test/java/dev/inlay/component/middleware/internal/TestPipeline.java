package dev.inlay.component.middleware.internal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.component.ComponentFactory;
import dev.inlay.message.InvokeRequest;
import dev.inlay.message.InvokeResponse;
import dev.inlay.message.MessageBody;
import dev.inlay.message.MessageHeaders;
import dev.inlay.middleware.HttpMiddleware;
import dev.inlay.testkit.component.TestManifest;
import dev.inlay.time.TimeSource;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import reactor.core.publisher.Mono;
import reactor.util.context.Context;

/** A middleware with an application behind it that responds with 200 and records its requests. */
public final class TestPipeline {

    public static final Duration LIMIT = Duration.ofSeconds(20);

    public final List<InvokeRequest> forwarded = new ArrayList<>();
    private final HttpMiddleware filter;

    private TestPipeline(HttpMiddleware filter) {
        this.filter = filter;
    }

    /** Creates a middleware that is not initialised. */
    public static HttpMiddleware create(ComponentFactory factory, TimeSource time, Map<String, String> metadata) {
        return TestManifest.of(factory).with(metadata).at(time).create(HttpMiddleware.class);
    }

    public static TestPipeline of(ComponentFactory factory, TimeSource time, Map<String, String> metadata) {
        return of(create(factory, time, metadata));
    }

    public static TestPipeline of(HttpMiddleware filter) {
        filter.init().block(LIMIT);
        return new TestPipeline(filter);
    }

    public static InvokeRequest get(String path, String... namesAndValues) {
        MessageHeaders.Builder headers = MessageHeaders.builder();
        for (int i = 0; i < namesAndValues.length; i += 2) {
            headers.add(namesAndValues[i], namesAndValues[i + 1]);
        }
        int mark = path.indexOf('?');
        return new InvokeRequest(
                "",
                "GET",
                mark < 0 ? path : path.substring(0, mark),
                mark < 0 ? "" : path.substring(mark + 1),
                headers.build(),
                MessageBody.empty());
    }

    public InvokeResponse send(InvokeRequest request, Context context) {
        InvokeResponse answer = exchange(request).contextWrite(context).block(LIMIT);
        assertThat(answer).isNotNull();
        return answer;
    }

    public InvokeResponse send(InvokeRequest request) {
        return send(request, Context.empty());
    }

    public Mono<InvokeResponse> exchange(InvokeRequest request) {
        return filter.filter(request, asked -> {
            synchronized (forwarded) {
                forwarded.add(asked);
            }
            return Mono.just(new InvokeResponse(200, MessageHeaders.empty(), MessageBody.empty()));
        });
    }

    /** Sends a request, and returns the path and query that the application received. */
    public String forwardedPath(String path) {
        assertThat(send(get(path)).status()).isEqualTo(200);
        return forwarded.get(forwarded.size() - 1).pathAndQuery();
    }

    public static String text(InvokeResponse answer) {
        return text(answer.body());
    }

    public static String text(MessageBody body) {
        byte[] bytes = body.toBytes(1 << 20).block(LIMIT);
        return bytes == null ? "" : new String(bytes, StandardCharsets.UTF_8);
    }
}
