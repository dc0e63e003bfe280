package dev.inlay.test;

import dev.inlay.InlayRuntime;
import dev.inlay.internal.binding.BindingRegistry;
import dev.inlay.internal.boot.ManagedRuntime;
import dev.inlay.spring.test.TestEvents;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/** Brings an application back to where it was after its start. To be used by one test at a time. */
final class ApplicationReset {

    private final InlayRuntime runtime;
    private final VirtualScheduler scheduler;
    private final TestComponents components;
    private final TestFaults faults;
    private final TestEvents events;
    private final TestBindings bindings;
    private @Nullable Instant start;

    ApplicationReset(
            InlayRuntime runtime,
            VirtualScheduler scheduler,
            TestComponents components,
            TestFaults faults,
            TestEvents events,
            TestBindings bindings) {
        this.runtime = runtime;
        this.scheduler = scheduler;
        this.components = components;
        this.faults = faults;
        this.events = events;
        this.bindings = bindings;
    }

    /** The first call takes the snapshot that later ones restore. */
    synchronized void reset() {
        Instant restored = start;
        if (restored == null) {
            // The events of the start are part of it.
            awaitIdle();
        }
        scheduler.endTest();
        faults.recoverAll();
        awaitIdle();
        scheduler.abortAll();
        // Twice, since actors that are deactivated may cause further work.
        resetRuntime(Mono.empty());
        if (restored == null) {
            start = scheduler.instant();
            resetRuntime(components.takeSnapshot());
        } else {
            resetRuntime(Mono.fromRunnable(() -> scheduler.setInstant(restored)).then(components.restoreSnapshot()));
        }
        // A schedule goes on from the time that has been set back.
        runtime.client(BindingRegistry.class).restart();
        awaitIdle();
        events.clear();
        bindings.clear();
        components.conversations().clear();
        scheduler.beginTest();
    }

    private void resetRuntime(Mono<Void> stores) {
        CompletableFuture<?> done = scheduler
                .unattended(scheduler.work(
                        () -> "the reset between tests",
                        Mono.defer(() -> ManagedRuntime.of(runtime).reset(stores))))
                .toFuture();
        awaitIdle();
        if (!done.isDone()) {
            done.cancel(false);
            throw new IllegalStateException(
                    "the application cannot be reset: the deactivation of an actor waits for a call"
                            + " that does not end (cure: no calls in @OnDeactivate that wait for each other)");
        }
        done.join();
    }

    private void awaitIdle() {
        scheduler.advance(Duration.ZERO);
    }
}
