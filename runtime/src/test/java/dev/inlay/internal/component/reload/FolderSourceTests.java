package dev.inlay.internal.component.reload;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.inlay.component.AppIdentity;
import dev.inlay.internal.component.Manifests;
import dev.inlay.time.TimeSource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.test.scheduler.VirtualTimeScheduler;

class FolderSourceTests {

    private static final Duration LIMIT = Duration.ofSeconds(20);

    private static final String BEGINNING = """
            apiVersion: dapr.io/v1alpha1
            kind: Component
            metadata: {name: store}
            spec:
              type: state.in-memory
            """;
    private static final String WHOLE = BEGINNING + "  version: v1\n";

    private final VirtualTimeScheduler clock = VirtualTimeScheduler.create();

    @ParameterizedTest
    @ValueSource(strings = {"", BEGINNING})
    void aFileThatIsBeingSavedIsNoChange(String part, @TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("store.yaml"), WHOLE);
        FolderSource source =
                new FolderSource(new AppIdentity("app", ""), List.of(folder), List.of(), TimeSource.of(clock));
        Manifests before = source.readAll();

        Files.writeString(file, part);
        CompletableFuture<Manifests> reading = source.read().toFuture();
        await().atMost(LIMIT).until(() -> reading.isDone() || clock.getScheduledTaskCount() > 0);
        Files.writeString(file, WHOLE);
        await().atMost(LIMIT).until(() -> {
            clock.advanceTimeBy(FolderSource.QUIET_PERIOD);
            return reading.isDone();
        });

        assertThat(ResourceChange.between(before.all(), reading.join().all())).isEmpty();
    }
}
