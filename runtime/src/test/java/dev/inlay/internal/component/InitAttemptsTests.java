package dev.inlay.internal.component;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import dev.inlay.codec.JsonCodec;
import dev.inlay.component.AppIdentity;
import dev.inlay.component.Component;
import dev.inlay.component.ComponentContext;
import dev.inlay.component.ComponentFactory;
import dev.inlay.component.ComponentManifest;
import dev.inlay.component.MetadataField;
import dev.inlay.component.ResourceSource;
import dev.inlay.time.TimeSource;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.LongFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import reactor.core.publisher.Mono;
import reactor.test.scheduler.VirtualTimeScheduler;

/** When a component that fails is initialized again. All times are virtual, so nothing has to be closed. */
class InitAttemptsTests {

    private static final ResourceSource FILE = ResourceSource.of("db.yaml");
    private static final Mono<Void> DOWN = Mono.error(() -> new IOException("connection refused"));
    private static final Mono<Void> REFUSED =
            Mono.error(() -> new LoginRefusedException(new IOException("wrong password")));

    private final VirtualTimeScheduler scheduler = VirtualTimeScheduler.create();
    private final List<Long> attempts = new CopyOnWriteArrayList<>();

    @Test
    void aServerThatIsDownIsAskedOften() {
        CompletableFuture<Void> start = start(registry(FILE, 5, millis -> DOWN), 5000);

        assertThat(attempts).containsExactly(0L, 100L, 300L, 700L, 1500L, 3100L);
        assertThat(failureOf(start)).hasMessageStartingWith("init timeout");
    }

    @Test
    void aRefusedLoginIsLoggedAtOnceAndRepeatedAFewTimes() {
        try (LogLines log = new LogLines("dev.inlay.internal.component")) {
            CompletableFuture<Void> start = start(registry(FILE, 5, millis -> REFUSED), 0);
            assertThat(log.at(Level.WARN)).anyMatch(line -> line.contains("wrong password"));

            scheduler.advanceTimeBy(Duration.ofMillis(4500));

            assertThat(attempts).containsExactly(0L, 1000L, 3000L, 4500L);
            assertThat(failureOf(start)).hasMessageEndingWith("cannot be initialised: wrong password");
        }
    }

    @Test
    void aClusterWithAWrongPasswordDoesNotWaitForItsWholeTimeout() {
        CompletableFuture<Void> start = start(registry(ClusterDefaults.SOURCE, 30, millis -> REFUSED), 6500);

        assertThat(attempts).containsExactly(0L, 1000L, 3000L, 6500L);
        assertThat(failureOf(start)).hasMessageEndingWith("wrong password");
    }

    @ParameterizedTest
    @CsvSource({"false, 5, 0, 4", "false, 30, 0, 29", "true, 30, 0, 6", "true, 30, 20, 26", "true, 60, 0, 59"})
    void aUserThatIsCreatedDuringTheStartLogsIn(boolean isCluster, int timeout, long serverUp, long userCreated) {
        ComponentRegistry registry = registry(
                isCluster ? ClusterDefaults.SOURCE : FILE,
                timeout,
                millis -> millis < serverUp * 1000 ? DOWN : millis < userCreated * 1000 ? REFUSED : Mono.empty());

        assertThat(start(registry, timeout * 1000L)).isCompleted();
    }

    @Test
    void aRepeatedStartAsksTheServerAtOnce() {
        ComponentRegistry registry = registry(FILE, 5, millis -> millis <= 60_000 ? DOWN : Mono.empty());
        assertThat(start(registry, 60_000)).isCompletedExceptionally();
        assertThat(failureOf(start(registry, 1))).hasMessageEndingWith("connection refused");

        assertThat(start(registry, 0)).isCompleted();
    }

    @Test
    void aRepeatedStartReportsALoginThatIsRefusedByNow() {
        ComponentRegistry registry = registry(FILE, 5, millis -> millis < 6000 ? DOWN : REFUSED);
        assertThat(start(registry, 6000)).isCompletedExceptionally();

        assertThat(failureOf(start(registry, 0))).hasMessageEndingWith("wrong password");
    }

    private CompletableFuture<Void> start(ComponentRegistry registry, long millis) {
        CompletableFuture<Void> start = registry.start().toFuture();
        scheduler.advanceTimeBy(Duration.ofMillis(millis));
        return start;
    }

    private static Throwable failureOf(CompletableFuture<Void> start) {
        assertThat(start).isCompletedExceptionally();
        return start.handle((done, failure) -> failure).join();
    }

    /** @param server its answer at a time in milliseconds */
    private ComponentRegistry registry(ResourceSource source, int timeoutSeconds, LongFunction<Mono<Void>> server) {
        Component database = new Component() {
            @Override
            public Mono<Void> init() {
                long now = scheduler.now(TimeUnit.MILLISECONDS);
                attempts.add(now);
                return server.apply(now);
            }
        };
        return ComponentRegistry.builder(new AppIdentity("app", ""), TimeSource.of(scheduler), JsonCodec.standard())
                .factories(List.of(new Factory(database)))
                .manifests(List.of(ComponentManifest.of("db", "state.fake", "v1", Map.of(), source)
                        .withInitTimeout(Duration.ofSeconds(timeoutSeconds))))
                .build();
    }

    private record Factory(Component component) implements ComponentFactory {

        @Override
        public String type() {
            return "state.fake";
        }

        @Override
        public List<MetadataField> fields() {
            return List.of();
        }

        @Override
        public Component create(ComponentContext context) {
            return component;
        }
    }
}
