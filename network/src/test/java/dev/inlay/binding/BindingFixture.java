package dev.inlay.binding;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;

import dev.inlay.RuntimeOptions;
import dev.inlay.component.Component;
import dev.inlay.component.ComponentContext;
import dev.inlay.component.ComponentFactory;
import dev.inlay.component.MetadataField;
import dev.inlay.internal.binding.SequentialEvents;
import dev.inlay.internal.boot.ManagedRuntime;
import dev.inlay.internal.boot.RuntimeBuilder;
import dev.inlay.internal.component.reload.ReloadListener;
import dev.inlay.internal.component.reload.ResourceChange;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

/** A runtime with bindings of the type {@code bindings.test}, which the test controls. */
abstract class BindingFixture implements ComponentFactory, ReloadListener {

    static final Duration LIMIT = Duration.ofSeconds(20);

    final BlockingQueue<Reading> readings = new LinkedBlockingQueue<>();
    final List<BindingRequest> requests = new CopyOnWriteArrayList<>();
    final List<String> closed = new CopyOnWriteArrayList<>();
    volatile Function<BindingRequest, Mono<BindingResponse>> responder =
            request -> Mono.just(new BindingResponse(request.data(), request.metadata()));

    private @Nullable ManagedRuntime runtime;

    @TempDir
    Path folder;

    /** A call of {@code read}. After the stop, it ends when the test lets it. */
    record Reading(String name, InputBinding.Handler handler, CompletableFuture<Void> stop, Sinks.Empty<Void> end) {

        String deliver(String data, Map<String, String> metadata) {
            byte[] response = handler.handle(new BindingEvent(data.getBytes(UTF_8), metadata))
                    .block(LIMIT);
            return response == null ? "" : new String(response, UTF_8);
        }

        void awaitStop() {
            await().atMost(LIMIT)
                    .pollDelay(Duration.ZERO)
                    .pollInterval(Duration.ofMillis(5))
                    .until(stop::isDone);
        }
    }

    private final List<Reading> all = new CopyOnWriteArrayList<>();

    static String binding(String name, String metadata) {
        return """
                apiVersion: dapr.io/v1alpha1
                kind: Component
                metadata: {name: %s}
                spec: {type: bindings.test, version: v1, metadata: [%s]}
                ---
                """.formatted(name, metadata);
    }

    static String retries(String direction) {
        return """
                apiVersion: dapr.io/v1alpha1
                kind: Resiliency
                metadata: {name: policies}
                spec:
                  policies: {retries: {twice: {policy: constant, duration: 1ms, maxRetries: 2}}}
                  targets: {components: {queue: {%s: {retry: twice}}}}
                """.formatted(direction);
    }

    void write(String manifests) throws IOException {
        Path complete = Files.writeString(folder.resolve("bindings.new"), manifests);
        Files.move(complete, folder.resolve("bindings.yaml"), StandardCopyOption.ATOMIC_MOVE);
    }

    ManagedRuntime start(String manifests) throws IOException {
        return start(manifests, UnaryOperator.identity());
    }

    ManagedRuntime start(String manifests, UnaryOperator<RuntimeBuilder> settings) throws IOException {
        write(manifests);
        ManagedRuntime built = settings.apply(new RuntimeBuilder(RuntimeOptions.of("app")
                                .withHostAddress("127.0.0.1")
                                .withResourcesPaths(List.of(folder)))
                        .factories(List.of(this))
                        .hotReload(this, Duration.ofMillis(50)))
                .build();
        runtime = built;
        built.start().block(LIMIT);
        return built;
    }

    Reading nextReading() throws InterruptedException {
        return Objects.requireNonNull(readings.poll(LIMIT.toSeconds(), TimeUnit.SECONDS), "nothing is read");
    }

    @AfterEach
    void stopRuntime() {
        all.forEach(reading -> reading.stop().thenRun(reading.end()::tryEmitEmpty));
        if (runtime != null) {
            runtime.stop().block(LIMIT);
        }
    }

    @Override
    public String type() {
        return "bindings.test";
    }

    @Override
    public List<MetadataField> fields() {
        return List.of();
    }

    @Override
    public Component create(ComponentContext context) {
        return context.name().equals("sequential")
                ? new SequentialBinding(context.name())
                : new TestBinding(context.name());
    }

    @Override
    public void restartNeeded(List<ResourceChange> changes) {}

    @Override
    public void componentFailed(Throwable failure) {}

    private final class SequentialBinding extends TestBinding implements SequentialEvents {

        SequentialBinding(String name) {
            super(name);
        }
    }

    private class TestBinding implements InputBinding, OutputBinding {

        private final String name;

        TestBinding(String name) {
            this.name = name;
        }

        @Override
        public Mono<Void> read(Mono<Void> stop, Handler handler) {
            Reading reading = new Reading(name, handler, stop.toFuture(), Sinks.empty());
            all.add(reading);
            readings.add(reading);
            return reading.end().asMono();
        }

        @Override
        public List<String> operations() {
            return List.of("create", "get");
        }

        @Override
        public Mono<BindingResponse> invoke(BindingRequest request) {
            requests.add(request);
            return responder.apply(request);
        }

        @Override
        public Mono<Void> close() {
            return Mono.fromRunnable(() -> closed.add(name));
        }
    }
}
