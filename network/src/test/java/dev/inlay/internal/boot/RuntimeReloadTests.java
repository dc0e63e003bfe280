package dev.inlay.internal.boot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import dev.inlay.RuntimeOptions;
import dev.inlay.component.AppIdentity;
import dev.inlay.component.Component;
import dev.inlay.component.ComponentContext;
import dev.inlay.component.ComponentFactory;
import dev.inlay.component.ComponentManifest;
import dev.inlay.component.ComponentStatus;
import dev.inlay.component.MetadataField;
import dev.inlay.component.ResourceSource;
import dev.inlay.error.InlayException;
import dev.inlay.internal.component.LogLines;
import dev.inlay.internal.component.ResourceKind;
import dev.inlay.internal.component.reload.FolderSource;
import dev.inlay.internal.component.reload.ReloadListener;
import dev.inlay.internal.component.reload.ResourceChange;
import dev.inlay.internal.network.invoke.HttpEndpoints;
import dev.inlay.metadata.RuntimeMetadata;
import dev.inlay.time.TimeSource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;
import reactor.netty.DisposableServer;
import reactor.netty.http.server.HttpServer;

/** A runtime applies changes in its resources folder. */
class RuntimeReloadTests implements ReloadListener, ComponentFactory {

    private static final Duration LIMIT = Duration.ofSeconds(20);
    private static final Duration OFTEN = Duration.ofMillis(100);

    private static final String COMPONENT = """
            apiVersion: dapr.io/v1alpha1
            kind: Component
            metadata: {name: %s}
            spec: {type: parts.test, version: v1}
            """;
    private static final String IGNORED = """
            apiVersion: dapr.io/v1alpha1
            kind: Component
            metadata: {name: %s}
            spec: {type: parts.tset, version: v1, ignoreErrors: true}
            """;
    private static final String CONFIGURATION = """
            apiVersion: dapr.io/v1alpha1
            kind: Configuration
            metadata: {name: config}
            spec: {%s}
            """;
    private static final String POLICIES = """
            apiVersion: dapr.io/v1alpha1
            kind: Resiliency
            metadata: {name: policies}
            spec:
              policies: {timeouts: {short: %s}}
            """;
    private static final String WEB_TIMEOUT = POLICIES + "  targets: {apps: {web: {timeout: short}}}\n";
    private static final String ENDPOINT = """
            apiVersion: dapr.io/v1alpha1
            kind: HTTPEndpoint
            metadata: {name: web}
            spec: {baseUrl: "http://127.0.0.1:%d"}
            """;

    private final List<ResourceChange> restarts = new CopyOnWriteArrayList<>();
    private final List<Throwable> failures = new CopyOnWriteArrayList<>();
    private final List<DisposableServer> servers = new CopyOnWriteArrayList<>();
    private @Nullable ManagedRuntime runtime;

    @TempDir
    Path folder;

    @AfterEach
    void stop() {
        if (runtime != null) {
            runtime.stop().block(LIMIT);
        }
        servers.forEach(started -> started.disposeNow(Duration.ofMinutes(1)));
    }

    @Test
    void componentsAreAddedAndRemovedAtRuntime() throws IOException {
        ManagedRuntime running = start();

        write("a.yaml", COMPONENT.formatted("a"));
        awaitComponents(running, "a (parts.test/v1)");
        Files.delete(folder.resolve("a.yaml"));
        awaitComponents(running);
    }

    @Test
    void aNonBlockingThreadStopsTheWatchingOfFolders() throws IOException {
        Set<Thread> others = watchers();
        // Without regular comparisons, only the watcher can report the file.
        ManagedRuntime running = start(describe().hotReload(this, Duration.ofDays(1)));
        for (String name : List.of("a", "b")) {
            write("a.yaml", COMPONENT.formatted(name));
            awaitComponents(running, name + " (parts.test/v1)");
        }
        assertThat(watchers()).anyMatch(thread -> !others.contains(thread));

        running.stop().subscribeOn(Schedulers.parallel()).block(LIMIT);

        await().atMost(LIMIT).until(() -> others.containsAll(watchers()));
    }

    /** The start of a cluster member ends on a thread of the cluster's store. */
    @Test
    void aNonBlockingThreadStartsTheWatchingOfFolders() {
        // Loads the services of Reactor and Micrometer, which blocks.
        start();
        CompletableFuture<Boolean> change = new FolderSource(
                        new AppIdentity("app", ""), List.of(folder), List.of(), TimeSource.system())
                .changes()
                .hasElements()
                .subscribeOn(Schedulers.parallel())
                .toFuture();

        // Slower than the quiet period, which each change begins anew.
        await().atMost(LIMIT).pollInterval(Duration.ofMillis(300)).until(() -> {
            write("a.yaml", COMPONENT.formatted("a"));
            return change.isDone();
        });

        assertThat(change).isCompletedWithValue(true);
    }

    private static Set<Thread> watchers() {
        return Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> thread.getName().equals("inlay-resources"))
                .collect(Collectors.toSet());
    }

    @Test
    void aManifestReplacesADefaultComponentUntilItIsDeleted() throws IOException {
        ComponentManifest byDefault =
                ComponentManifest.of("a", "parts.test", "v2", Map.of(), ResourceSource.of("the default"));
        ManagedRuntime running = start(byDefault);
        awaitComponents(running, "a (parts.test/v2)");

        write("a.yaml", COMPONENT.formatted("a"));
        awaitComponents(running, "a (parts.test/v1)");
        Files.delete(folder.resolve("a.yaml"));
        awaitComponents(running, "a (parts.test/v2)");
    }

    @Test
    void validPoliciesAreAddedAndRemovedWithTheirFiles() throws IOException {
        ManagedRuntime running = start();

        write("policies.yaml", POLICIES.formatted("soon"));
        write("a.yaml", COMPONENT.formatted("a"));
        awaitComponents(running, "a (parts.test/v1)");
        assertThat(metadata(running).resiliencies()).isEmpty();

        write("policies.yaml", POLICIES.formatted("5s"));
        awaitPolicies(running, "policies");
        write("policies.yaml", POLICIES.formatted("5s").replace("name: policies", "name: renamed"));
        awaitPolicies(running, "renamed");
        Files.delete(folder.resolve("policies.yaml"));
        awaitPolicies(running);
        assertThat(restarts).isEmpty();
    }

    private static void awaitPolicies(ManagedRuntime running, String... names) {
        await().atMost(LIMIT)
                .untilAsserted(
                        () -> assertThat(metadata(running).resiliencies()).containsExactly(names));
    }

    @Test
    void aComponentKeepsRunningIfItsManifestBecomesInvalidAndTheFaultIsReported() throws IOException {
        write("a.yaml", COMPONENT.formatted("a"));
        ManagedRuntime running = start();

        write("a.yaml", COMPONENT.formatted("a").replace("parts.test", "parts.tset"));
        write("b.yaml", COMPONENT.formatted("b"));

        awaitComponents(running, "a (parts.test/v1)", "b (parts.test/v1)");
        await().atMost(LIMIT).until(() -> !failures.isEmpty());
        assertThat(failures)
                .singleElement()
                .satisfies(failure -> assertThat(failure)
                        .hasMessageContaining("'parts.tset' is not known (did you mean parts.test?)"));
        assertThat(running.components()).first().satisfies(status -> {
            assertThat(status.state()).isEqualTo(ComponentStatus.State.READY);
            assertThat(status.problem()).contains("parts.tset");
        });

        write("a.yaml", COMPONENT.formatted("a"));
        await().atMost(LIMIT).until(() -> running.components().stream().allMatch(status -> status.problem() == null));
        assertThat(failures).hasSize(1);
    }

    @Test
    void aComponentWithIgnoreErrorsIsClosedIfItsManifestBecomesInvalid() throws IOException {
        write("a.yaml", COMPONENT.formatted("a"));
        ManagedRuntime running = start();

        write("a.yaml", IGNORED.formatted("a"));

        await().atMost(LIMIT).until(() -> metadata(running).components().isEmpty());
        // The failure is recorded after the old version has closed.
        await().atMost(LIMIT).until(() -> !running.components().isEmpty());
        assertThat(running.components()).singleElement().satisfies(status -> {
            assertThat(status.state()).isEqualTo(ComponentStatus.State.FAILED);
            assertThat(status.problem()).contains("parts.tset");
        });
        assertThat(failures).isEmpty();
    }

    @Test
    void anInvalidConfigurationIsNotAppliedAndDoesNotBlockOtherChanges() throws IOException {
        write("z.yaml", CONFIGURATION.replace("name: config", "name: other").formatted("features: []"));
        ManagedRuntime running = start();

        write("config.yaml", CONFIGURATION.formatted("tracing: {otel: {endpointAddress: here, protocol: post}}"));
        write("a.yaml", COMPONENT.formatted("a"));
        awaitComponents(running, "a (parts.test/v1)");
        assertThat(restarts).isEmpty();

        write("config.yaml", CONFIGURATION.formatted("tracing: {otel: {endpointAddress: here, protocol: http}}"));
        await().atMost(LIMIT).until(() -> !restarts.isEmpty());
        assertThat(restarts)
                .containsExactly(new ResourceChange(ResourceKind.CONFIGURATION, "config", ResourceChange.Type.CREATED));
    }

    @Test
    void aRuntimeStartsWithoutInvalidPoliciesAndInvalidOptionalComponents() throws IOException {
        write("a.yaml", COMPONENT.formatted("a"));
        write("ignored.yaml", IGNORED.formatted("ignored"));
        write("policies.yaml", POLICIES.formatted("soon"));
        ComponentManifest property = ComponentManifest.of(
                        "property", "parts.tset", "v1", Map.of(), ResourceSource.of("inlay.components.property"))
                .withIgnoreErrors(true);

        ManagedRuntime running = start(describe().component(property));

        assertThat(metadata(running).components())
                .extracting(RuntimeMetadata.LoadedComponent::name)
                .containsExactly("a");
        assertThat(running.components())
                .extracting(ComponentStatus::name)
                .containsExactlyInAnyOrder("a", "ignored", "property");
        assertThatExceptionOfType(InlayException.class)
                .isThrownBy(() -> running.ping("property").block(LIMIT))
                .withMessageContaining("parts.tset");
    }

    @Test
    void theLogContainsThePoliciesThatAreLoadedAtTheStart() throws IOException {
        write("policies.yaml", POLICIES.formatted("5s"));
        write("wrong.yaml", POLICIES.formatted("soon").replace("name: policies", "name: wrong"));

        try (LogLines lines = new LogLines("dev.inlay.internal.boot")) {
            start();
            assertThat(lines.at(Level.INFO)).contains("Resiliency policies in use: policies");
        }
    }

    @Test
    void changedEndpointsAreApplied() throws IOException {
        ManagedRuntime running = start();
        int first = server(Mono.just("first"));
        int second = server(Mono.just("second"));

        write("web.yaml", ENDPOINT.formatted(first));
        // Before it is applied, there is no such application.
        await().atMost(LIMIT)
                .ignoreExceptionsInstanceOf(InlayException.class)
                .untilAsserted(() -> assertThat(call(running)).isEqualTo("first"));
        await().atMost(LIMIT)
                .untilAsserted(() ->
                        assertThat(running.client(HttpEndpoints.class).names()).containsExactly("web"));
        write("web.yaml", ENDPOINT.formatted(second));
        await().atMost(LIMIT).untilAsserted(() -> assertThat(call(running)).isEqualTo("second"));

        Files.delete(folder.resolve("web.yaml"));
        await().atMost(LIMIT)
                .until(() -> running.client(HttpEndpoints.class).names().isEmpty());
        assertThat(restarts).isEmpty();
    }

    @Test
    void changedPoliciesAreApplied() throws IOException {
        write("web.yaml", ENDPOINT.formatted(server(Mono.never())));
        write("policies.yaml", WEB_TIMEOUT.formatted("100ms"));
        ManagedRuntime running = start();
        assertThatExceptionOfType(InlayException.class)
                .isThrownBy(() -> call(running))
                .withMessageContaining("100ms");

        write("policies.yaml", WEB_TIMEOUT.formatted("101ms"));
        await().atMost(LIMIT)
                .untilAsserted(() -> assertThatExceptionOfType(InlayException.class)
                        .isThrownBy(() -> call(running))
                        .withMessageContaining("101ms"));

        assertThat(metadata(running).resiliencies()).containsExactly("policies");
        assertThat(restarts).isEmpty();
    }

    /** Starts an external service and returns its port. */
    private int server(Mono<String> answer) {
        DisposableServer server = HttpServer.create()
                .host("127.0.0.1")
                .port(0)
                .handle((request, response) -> response.sendString(answer))
                .bindNow();
        servers.add(server);
        return server.port();
    }

    private static RuntimeMetadata metadata(ManagedRuntime running) {
        return running.api(() -> {}).metadata().get();
    }

    private static @Nullable String call(ManagedRuntime running) {
        return running.invoke().get("web", "hello", String.class).block(LIMIT);
    }

    @Test
    void aConfigurationCanDisableHotReload() throws IOException {
        write("config.yaml", """
                apiVersion: dapr.io/v1alpha1
                kind: Configuration
                metadata: {name: config}
                spec:
                  features: [{name: HotReload, enabled: false}]
                """);

        assertThat(reloads()).isFalse();
        Files.delete(folder.resolve("config.yaml"));
        assertThat(reloads()).isTrue();
    }

    private boolean reloads() {
        RuntimeBuilder builder = describe();
        return RuntimePlan.of(builder, builder.initialManifests()).reloads();
    }

    private RuntimeBuilder describe() {
        return new RuntimeBuilder(
                        RuntimeOptions.of("app").withHostAddress("127.0.0.1").withResourcesPaths(List.of(folder)))
                .factories(List.of(this))
                .hotReload(this, OFTEN);
    }

    private ManagedRuntime start(ComponentManifest... defaults) {
        RuntimeBuilder builder = describe();
        List.of(defaults).forEach(builder::defaultComponent);
        return start(builder);
    }

    private ManagedRuntime start(RuntimeBuilder builder) {
        ManagedRuntime built = builder.build();
        runtime = built;
        built.start().block(LIMIT);
        return built;
    }

    private static void awaitComponents(ManagedRuntime running, String... expected) {
        await().atMost(LIMIT)
                .untilAsserted(() -> assertThat(running.components())
                        .extracting(ComponentStatus::displayName)
                        .containsExactly(expected));
    }

    private void write(String file, String content) throws IOException {
        // A comparison must not read a part of the file.
        Path complete = Files.writeString(folder.resolve(file + ".new"), content);
        Files.move(complete, folder.resolve(file), StandardCopyOption.ATOMIC_MOVE);
    }

    @Override
    public void restartNeeded(List<ResourceChange> changes) {
        restarts.addAll(changes);
    }

    @Override
    public void componentFailed(Throwable failure) {
        failures.add(failure);
    }

    @Override
    public String type() {
        return "parts.test";
    }

    @Override
    public Set<String> versions() {
        return Set.of("v1", "v2");
    }

    @Override
    public List<MetadataField> fields() {
        return List.of();
    }

    @Override
    public Component create(ComponentContext context) {
        return new Component() {};
    }
}
