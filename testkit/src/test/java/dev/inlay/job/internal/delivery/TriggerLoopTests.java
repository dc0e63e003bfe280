package dev.inlay.job.internal.delivery;

import static dev.inlay.testkit.internal.Proxies.proxy;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.internal.job.model.DocumentStore;
import dev.inlay.internal.job.model.JobTimes;
import dev.inlay.internal.job.model.Trigger;
import dev.inlay.internal.job.store.JobStore;
import dev.inlay.internal.job.store.StoreException;
import dev.inlay.internal.job.trigger.TriggerListener;
import dev.inlay.internal.job.trigger.TriggerLoop;
import dev.inlay.testkit.internal.job.TestJobs;
import dev.inlay.time.TimeSource;
import java.lang.reflect.InvocationHandler;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.test.scheduler.VirtualTimeScheduler;

class TriggerLoopTests {

    private final VirtualTimeScheduler clock = VirtualTimeScheduler.create();

    @Test
    void callsDoNotPileUpWhileTheDatabaseIsSilent() {
        List<String> calls = new ArrayList<>();
        Sinks.Empty<Object> reply = Sinks.empty();
        AtomicBoolean hasStarted = new AtomicBoolean();
        DocumentStore documents = proxy(DocumentStore.class, (store, method, arguments) -> {
            if (!hasStarted.getAndSet(true)) {
                return Mono.empty();
            }
            calls.add("pauses");
            return reply.asMono();
        });
        JobStore silent = proxy(JobStore.class, (store, method, arguments) -> {
            if (method.isDefault()) {
                return InvocationHandler.invokeDefault(store, method, arguments);
            }
            if (method.getName().equals("documents")) {
                return documents;
            }
            calls.add(method.getName());
            return reply.asMono();
        });
        TriggerListener unused = proxy(TriggerListener.class, (listener, method, arguments) -> method);
        new TriggerLoop(silent, new JobTimes(ZoneOffset.UTC), unused, 1 << 20, 1 << 20, clock, TimeSource.of(clock))
                .start();

        clock.advanceTimeBy(Duration.ofSeconds(30));
        assertThat(calls).containsExactly("claimDue", "parkedTargets", "pauses");

        calls.clear();
        reply.tryEmitError(new StoreException(new TimeoutException(), false));
        clock.advanceTimeBy(Duration.ofSeconds(1));
        assertThat(calls).containsExactlyInAnyOrder("claimDue", "parkedTargets", "pauses");
    }

    @Test
    void aWriteThatFailsWithoutARetryDoesNotHoldUpTheStop() {
        Queue<Trigger> due =
                new ArrayDeque<>(List.of(TestJobs.trigger("report", TestJobs.ofApp("shop"), Instant.EPOCH)));
        List<String> calls = new ArrayList<>();
        DocumentStore documents = proxy(DocumentStore.class, (store, method, arguments) -> Mono.empty());
        JobStore faulty = proxy(JobStore.class, (store, method, arguments) -> {
            calls.add(method.getName());
            return switch (method.getName()) {
                case "documents" -> documents;
                case "claimDue" ->
                    Mono.just(new JobStore.Claimed(Stream.ofNullable(due.poll()).toList(), null));
                case "park" -> Mono.error(new IllegalStateException("a fault of the store's code"));
                default ->
                    method.isDefault()
                            ? InvocationHandler.invokeDefault(store, method, arguments)
                            : Mono.just(List.of());
            };
        });
        TriggerListener unused = proxy(TriggerListener.class, (listener, method, arguments) -> method);
        TriggerLoop loop = new TriggerLoop(
                faulty, new JobTimes(ZoneOffset.UTC), unused, 1 << 20, 1 << 20, clock, TimeSource.of(clock));
        loop.start();
        clock.advanceTimeBy(Duration.ofSeconds(30));

        assertThat(calls).containsOnlyOnce("park");
        assertThat(loop.stop().toFuture()).isCompleted();
    }
}
