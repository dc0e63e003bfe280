package dev.inlay.services.llm;

import static dev.inlay.testkit.internal.component.Calls.await;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.inlay.conversation.LanguageModel;
import dev.inlay.testkit.component.TestManifest;
import dev.inlay.time.TimeSource;
import io.netty.handler.codec.http.HttpHeaders;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.netty.DisposableServer;
import reactor.netty.http.server.HttpServer;
import reactor.netty.http.server.HttpServerResponse;

/** Stands in for the service of a language model: records the requests, and responds as a test has said. */
public final class ScriptedService implements AutoCloseable {

    public static final String KEY = "sk-secret-0123456789";

    /** The response when the script is over, in the forms of OpenAI and of Anthropic at once. */
    private static final String HELLO = """
            {"choices": [{"message": {"content": "Hello"}}], "content": [{"type": "text", "text": "Hello"}]}""";

    private static final ObjectMapper JSON = new ObjectMapper();

    public record Request(String uri, HttpHeaders headers, String text) {

        public JsonNode body() {
            return json(text);
        }
    }

    private final List<Request> requests = new CopyOnWriteArrayList<>();
    private final Queue<Function<HttpServerResponse, Mono<Void>>> script = new ConcurrentLinkedQueue<>();
    private final List<LanguageModel> models = new ArrayList<>();
    private final AtomicInteger abandoned = new AtomicInteger();
    private final DisposableServer server = HttpServer.create()
            .host("127.0.0.1")
            .port(0)
            .handle((request, response) -> request.receive()
                    .aggregate()
                    .asString(UTF_8)
                    .flatMap(body -> {
                        Function<HttpServerResponse, Mono<Void>> step = script.poll();
                        requests.add(new Request(request.uri(), request.requestHeaders(), body));
                        return step == null
                                ? response.sendString(Mono.just(HELLO), UTF_8).then()
                                : step.apply(response);
                    }))
            .bindNow();

    static JsonNode json(String text) {
        try {
            return JSON.readTree(text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public String url() {
        return "http://127.0.0.1:" + server.port();
    }

    /** @param fields names and values in turn */
    LanguageModel model(String type, String... fields) {
        return model(type, TimeSource.system(), fields);
    }

    LanguageModel model(String type, TimeSource time, String... fields) {
        Map<String, String> metadata = new HashMap<>(Map.of("endpoint", url(), "key", KEY));
        for (int i = 0; i < fields.length; i += 2) {
            metadata.put(fields[i], fields[i + 1]);
        }
        LanguageModel model =
                TestManifest.of("conversation." + type).with(metadata).at(time).create(LanguageModel.class);
        models.add(model);
        await(model.init());
        return model;
    }

    /** @param headers names and values in turn */
    public ScriptedService respond(int status, String body, String... headers) {
        return then(response -> {
            for (int i = 0; i < headers.length; i += 2) {
                response.header(headers[i], headers[i + 1]);
            }
            return response.status(status).sendString(Mono.just(body), UTF_8).then();
        });
    }

    /** Sends these parts of a body, and never its end. */
    ScriptedService stall(Flux<String> parts) {
        return then(response -> response.withConnection(connection -> connection.onDispose(abandoned::incrementAndGet))
                .sendString(parts.concatWith(Flux.never()), UTF_8)
                .then());
    }

    ScriptedService disconnect() {
        return then(response -> response.withConnection(
                        connection -> connection.channel().close())
                .neverComplete());
    }

    private ScriptedService then(Function<HttpServerResponse, Mono<Void>> step) {
        script.add(step);
        return this;
    }

    /** The stalled responses whose connection is closed. */
    int abandoned() {
        return abandoned.get();
    }

    public List<Request> requests() {
        return requests;
    }

    public Request last() {
        return requests.get(requests.size() - 1);
    }

    @Override
    public void close() {
        models.forEach(model -> await(model.close()));
        server.disposeNow();
    }
}
