package dev.inlay.internal.actor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

import dev.inlay.RuntimeOptions;
import dev.inlay.actor.ActorKey;
import dev.inlay.component.ComponentStatus;
import dev.inlay.component.InvalidManifestException;
import dev.inlay.error.InlayException;
import dev.inlay.internal.app.AppHealth;
import dev.inlay.internal.boot.ManagedRuntime;
import dev.inlay.internal.boot.RuntimeBuilder;
import dev.inlay.internal.component.reload.ReloadListener;
import dev.inlay.internal.component.reload.ResourceChange;
import dev.inlay.message.InvokeRequest;
import dev.inlay.message.InvokeResponse;
import dev.inlay.message.MessageBody;
import dev.inlay.message.MessageHeaders;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import reactor.core.publisher.Mono;

class ActorStoreReloadTests implements ReloadListener {

    private static final Duration LIMIT = Duration.ofSeconds(20);

    private static final String STORE = """
            apiVersion: dapr.io/v1alpha1
            kind: Component
            metadata:
              name: %s
            spec:
              type: state.shared
              version: v1
              metadata:
              - name: actorStateStore
                value: "true"
            """;

    private final List<Throwable> failures = new CopyOnWriteArrayList<>();

    @TempDir
    Path folder;

    @Test
    void actorsAreHostedAsLongAsThereIsAStateStoreForThem() throws IOException {
        ManagedRuntime runtime = build();
        try {
            start(runtime);
            assertThat(isCallable(runtime)).isFalse();

            Path manifest = write("store");
            await().atMost(LIMIT).until(() -> isCallable(runtime));

            Files.delete(manifest);
            await().atMost(LIMIT).until(() -> !isCallable(runtime));
        } finally {
            runtime.stop().block(LIMIT);
        }
    }

    @Test
    void aSecondStateStoreForActorsWaitsUntilTheFirstIsDeleted() throws IOException {
        Path first = write("middle");
        ManagedRuntime runtime = build();
        try {
            start(runtime);
            Path second = write("before");
            await().atMost(LIMIT).until(() -> runtime.components().size() == 2);

            assertThat(status(runtime, "middle").problem()).isNull();
            assertThat(status(runtime, "before")).satisfies(rejected -> {
                assertThat(rejected.state()).isEqualTo(ComponentStatus.State.FAILED);
                assertThat(rejected.problem())
                        .contains("before (state.shared/v1)", "middle (state.shared/v1)", first.toString())
                        .contains("expected: actorStateStore in one of them only");
            });
            assertThat(isCallable(runtime)).isTrue();

            Files.delete(first);
            await().atMost(LIMIT)
                    .untilAsserted(() -> assertThat(runtime.components())
                            .singleElement()
                            .satisfies(store -> assertThat(store.state()).isEqualTo(ComponentStatus.State.READY)));
            assertThat(isCallable(runtime)).isTrue();
            assertThat(failures).isEmpty();
            assertThat(second).exists();
        } finally {
            runtime.stop().block(LIMIT);
        }
    }

    @Test
    void aRuntimeDoesNotStartWithTwoStateStoresForActors() throws IOException {
        write("first");
        write("second");

        assertThatExceptionOfType(InvalidManifestException.class)
                .isThrownBy(this::build)
                .withMessageContaining("second (state.shared/v1)")
                .withMessageContaining("first (state.shared/v1)");
    }

    private ManagedRuntime build() {
        return new RuntimeBuilder(
                        RuntimeOptions.of("shop").withHostAddress("127.0.0.1").withResourcesPaths(List.of(folder)))
                .factories(List.of(new SharedStateStore()))
                .hotReload(this, Duration.ofMillis(50))
                .build();
    }

    private static void start(ManagedRuntime runtime) {
        byte[] configuration = "{\"entities\":[\"Cart\"]}".getBytes(StandardCharsets.UTF_8);
        runtime.start()
                .then(runtime.serve(request ->
                        Mono.just(new InvokeResponse(200, MessageHeaders.empty(), MessageBody.of(configuration)))))
                .then(runtime.startInbound(AppHealth.alwaysHealthy()))
                .block(LIMIT);
    }

    private Path write(String name) throws IOException {
        return Files.writeString(folder.resolve(name + ".yaml"), STORE.formatted(name));
    }

    private static ComponentStatus status(ManagedRuntime runtime, String name) {
        return runtime.components().stream()
                .filter(status -> status.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    private static boolean isCallable(ManagedRuntime runtime) {
        return Boolean.TRUE.equals(runtime.client(RawActorClient.class)
                .invoke(new ActorKey("Cart", "42"), new InvokeRequest("", "POST", "add"))
                .map(response -> true)
                .onErrorReturn(InlayException.class, false)
                .block(LIMIT));
    }

    @Override
    public void restartNeeded(List<ResourceChange> changes) {}

    @Override
    public void componentFailed(Throwable failure) {
        failures.add(failure);
    }
}
