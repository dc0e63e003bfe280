package dev.inlay.internal.middleware;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inlay.codec.JsonCodec;
import dev.inlay.component.AppIdentity;
import dev.inlay.component.ComponentContext;
import dev.inlay.component.ComponentFactory;
import dev.inlay.component.InvalidManifestException;
import dev.inlay.component.MetadataField;
import dev.inlay.component.ResourceSource;
import dev.inlay.internal.component.ComponentRegistry;
import dev.inlay.internal.component.ConfigurationManifest;
import dev.inlay.internal.component.Resource;
import dev.inlay.internal.component.ResourceKind;
import dev.inlay.message.InvokeRequest;
import dev.inlay.message.InvokeResponse;
import dev.inlay.message.MessageBody;
import dev.inlay.message.MessageFilter;
import dev.inlay.message.MessageHeaders;
import dev.inlay.middleware.HttpMiddleware;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.yaml.snakeyaml.Yaml;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.test.StepVerifier;

/** The pipelines of a Configuration, with components that are added and removed. */
class PipelinesTests {

    private static final Duration LIMIT = Duration.ofSeconds(10);

    private final List<ComponentRegistry> registries = new ArrayList<>();
    private Mono<Void> init = Mono.empty();

    /** Appends its name to the path of the request and to the response header {@code passed}. */
    private final class StampMiddleware implements HttpMiddleware {
        private final String name;

        StampMiddleware(String name) {
            this.name = name;
        }

        @Override
        public Mono<Void> init() {
            return init;
        }

        @Override
        public Mono<InvokeResponse> filter(InvokeRequest request, Function<InvokeRequest, Mono<InvokeResponse>> next) {
            return next.apply(request.withMethod(request.method() + ">" + name))
                    .map(response -> response.withHeaders(
                            response.headers().toBuilder().add("passed", name).build()));
        }
    }

    private final class Factory implements ComponentFactory {
        @Override
        public String type() {
            return "middleware.http.stamp";
        }

        @Override
        public List<MetadataField> fields() {
            return List.of();
        }

        @Override
        public HttpMiddleware create(ComponentContext context) {
            return new StampMiddleware(context.name());
        }
    }

    @AfterEach
    void close() {
        registries.forEach(registry -> registry.close().block(LIMIT));
    }

    private ComponentRegistry registry(String... names) {
        ComponentRegistry.Builder builder = ComponentRegistry.builder(
                        new AppIdentity("shop", ""), TimeSource.system(), JsonCodec.standard())
                .factories(List.of(new Factory()));
        for (String name : names) {
            builder.component(name, "middleware.http.stamp", "v1", Map.of(), "a test");
        }
        ComponentRegistry registry = builder.build();
        registries.add(registry);
        return registry;
    }

    private ComponentRegistry started(String... names) {
        ComponentRegistry registry = registry(names);
        registry.start().block(LIMIT);
        return registry;
    }

    private static ConfigurationManifest configuration(String spec) {
        Map<String, Object> body = Map.of("spec", new Yaml().<Map<String, Object>>load(spec));
        return ConfigurationManifest.of(List.of(
                new Resource(ResourceKind.CONFIGURATION, "c", "", List.of(), body, ResourceSource.of("a test"))));
    }

    private static InvokeResponse pass(MessageFilter pipeline) {
        /** The response header {@code path} contains the path at the end of the pipeline. */
        InvokeResponse response = exchange(pipeline).block(LIMIT);
        assertThat(response).isNotNull();
        return response;
    }

    /** The response has the path that came out of the pipeline as its field {@code path}. */
    private static Mono<InvokeResponse> exchange(MessageFilter pipeline) {
        return pipeline.filter(
                new InvokeRequest("", "GET", "start"),
                request -> Mono.just(
                        new InvokeResponse(200, MessageHeaders.of("path", request.method()), MessageBody.empty())));
    }

    private static String path(MessageFilter pipeline) {
        return String.valueOf(pass(pipeline).headers().first("path"));
    }

    @Test
    void handlersRunInOrderAndResponsesPassThemInReverse() {
        Pipelines pipelines = Pipelines.of(configuration("""
                httpPipeline:
                  handlers:
                  - {name: b, type: middleware.http.stamp}
                  - {name: a, type: Middleware.HTTP.stamp, version: v1}
                appHttpPipeline:
                  handlers:
                  - {name: c, type: middleware.http.stamp}
                """), started("a", "b", "c"));
        InvokeResponse response = pass(pipelines.server());
        assertThat(response.headers().first("path")).isEqualTo("start>b>a");
        assertThat(response.headers().all("passed")).containsExactly("a", "b");
        assertThat(path(pipelines.app())).isEqualTo("start>c");
    }

    @Test
    void withoutPipelinesRequestsAreUnchanged() {
        Pipelines pipelines = Pipelines.of(ConfigurationManifest.EMPTY, started());
        assertThat(path(pipelines.server())).isEqualTo("start");
        assertThat(path(pipelines.app())).isEqualTo("start");
    }

    @Test
    void a_handler_without_a_matching_component_refuses_requests() {
        Pipelines pipelines = Pipelines.of(configuration("""
                httpPipeline:
                  handlers:
                  - {name: absent, type: middleware.http.stamp}
                  - {name: a, type: middleware.http.bearer}
                  - {name: a, type: middleware.http.stamp, version: v2}
                  - {name: b, type: middleware.http.stamp}
                """), started("a", "b"));
        assertThatThrownBy(() -> path(pipelines.server()))
                .hasMessageContaining(
                        "[absent (middleware.http.stamp), a (middleware.http.bearer), a (middleware.http.stamp/v2)]");
    }

    @Test
    void addedAndRemovedComponentsTakeEffectWithTheNextRequest() {
        ComponentRegistry first = started("a");
        ComponentRegistry second = started("a", "b");
        ComponentRegistry[] current = {first};
        MessageFilter pipeline = Pipelines.of(configuration("""
                httpPipeline:
                  handlers:
                  - {name: a, type: middleware.http.stamp}
                  - {name: b, type: middleware.http.stamp}
                """), new CurrentRegistry(() -> current[0]))
                .server();
        assertThatThrownBy(() -> path(pipeline)).hasMessageContaining("[b (middleware.http.stamp)]");
        current[0] = second;
        assertThat(path(pipeline)).isEqualTo("start>a>b");
        current[0] = first;
        assertThatThrownBy(() -> path(pipeline)).hasMessageContaining("[b (middleware.http.stamp)]");
    }

    @Test
    void requestsWaitForAComponentThatIsStarting() {
        Sinks.Empty<Void> connected = Sinks.empty();
        init = connected.asMono();
        ComponentRegistry registry = registry("a");
        registry.start().subscribe();
        MessageFilter pipeline = Pipelines.of(configuration("""
                httpPipeline:
                  handlers: [{name: a, type: middleware.http.stamp}]
                """), registry).server();
        StepVerifier.create(exchange(pipeline)
                        .map(response -> String.valueOf(response.headers().first("path"))))
                .then(connected::tryEmitEmpty)
                .expectNext("start>a")
                .expectComplete()
                .verify(LIMIT);
    }

    @Test
    void allHandlersWithoutNameOrTypeAreReported() {
        ConfigurationManifest wrong = configuration("""
                httpPipeline:
                  handlers: [{type: middleware.http.stamp}]
                appHttpPipeline:
                  handlers: [{name: a}]
                """);
        assertThatExceptionOfType(InvalidManifestException.class)
                .isThrownBy(() -> Pipelines.of(wrong, registry()))
                .withMessageContainingAll(
                        "spec.httpPipeline.handlers[0].name", "spec.appHttpPipeline.handlers[a].type");
    }
}
