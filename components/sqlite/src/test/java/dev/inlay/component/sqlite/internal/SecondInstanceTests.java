package dev.inlay.component.sqlite.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.inlay.RuntimeOptions;
import dev.inlay.component.ComponentManifest;
import dev.inlay.component.ResourceSource;
import dev.inlay.internal.boot.ManagedRuntime;
import dev.inlay.internal.boot.RuntimeBuilder;
import dev.inlay.job.JobClient;
import dev.inlay.job.JobOptions;
import dev.inlay.job.ScheduledJob;
import dev.inlay.testkit.process.ChildProcess;
import java.io.BufferedReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import reactor.core.publisher.Mono;

class SecondInstanceTests {

    private static final Duration LIMIT = Duration.ofSeconds(30);

    @TempDir
    Path folder;

    /** Schedules a job, and runs until it is killed. */
    static final class Holder {

        private Holder() {}

        public static void main(String[] args) throws InterruptedException {
            schedule(start("shop", Path.of(args[0])), "first").block(LIMIT);
            System.out.println("scheduled");
            Thread.currentThread().join();
        }
    }

    private static ManagedRuntime start(String appId, Path folder) {
        Map<String, String> metadata =
                Map.of("connectionString", folder.resolve("state.db").toString());
        ManagedRuntime runtime = new RuntimeBuilder(RuntimeOptions.of(appId).withHostAddress("127.0.0.1"))
                .openPortWhenNeeded()
                .defaultActorStore("store")
                .component(ComponentManifest.of("store", "state.sqlite", "v1", metadata, ResourceSource.of("the test")))
                .build();
        runtime.start().block(LIMIT);
        return runtime;
    }

    private static Mono<Void> schedule(ManagedRuntime runtime, String name) {
        return runtime.client(JobClient.class).schedule(name, JobOptions.after(Duration.ofDays(1)));
    }

    private void assertTakeover(Runnable endOfTheFirst) {
        ManagedRuntime second = start("shop", folder);
        try {
            CompletableFuture<Void> waiting = schedule(second, "second").toFuture();
            await().atMost(LIMIT).until(() -> second.secondInstanceWarning() != null);
            assertThat(waiting).isNotDone();

            endOfTheFirst.run();

            // Less than the expiry of a lease.
            assertThat(waiting).succeedsWithin(Duration.ofSeconds(9));
            assertThat(second.client(JobClient.class).list().collectList().block(LIMIT))
                    .map(ScheduledJob::name)
                    .containsExactlyInAnyOrder("first", "second");
        } finally {
            second.stop().block(LIMIT);
        }
    }

    @Test
    void a_second_instance_waits_until_the_first_has_stopped_and_another_application_does_not() {
        ManagedRuntime first = start("shop", folder);
        schedule(first, "first").block(LIMIT);
        ManagedRuntime other = start("bank", folder);
        schedule(other, "other").then(other.stop()).block(LIMIT);

        assertTakeover(() -> first.stop().block(LIMIT));
    }

    @Test
    @Tag("slow")
    void the_lease_of_a_killed_process_ends_with_it() throws Exception {
        Process first = new ProcessBuilder(ChildProcess.javaCommand(List.of(), Holder.class, folder.toString()))
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        try (BufferedReader output = first.inputReader(StandardCharsets.UTF_8)) {
            assertThat(output.lines().anyMatch("scheduled"::equals)).isTrue();

            assertTakeover(first::destroyForcibly);
        } finally {
            first.destroyForcibly();
        }
    }
}
