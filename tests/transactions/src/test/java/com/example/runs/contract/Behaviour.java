package com.example.runs.contract;

import static com.example.runs.Instance.LIMIT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import com.example.runs.Notes;
import dev.inlay.job.JobContext;
import dev.inlay.state.StateClient;
import dev.inlay.workflow.ActivityContext;
import java.time.Duration;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.springframework.core.task.SimpleAsyncTaskExecutor;
import reactor.core.publisher.Mono;

/** The code of all methods. A first run writes, waits for its stop, cleans up slowly, and returns as if nothing had happened. A later run only writes. */
record Behaviour(Notes notes, StateClient state) {
    /** An attempt that did not wait for the stopped one would begin in this time. */
    private static final Duration CLEAN_UP = Duration.ofSeconds(1);

    private static final Executor THREADS = new SimpleAsyncTaskExecutor();

    void plain(String id) {
        Probe probe = Probe.of(id);
        int run = probe.begin();
        BooleanSupplier isStopped = stopFlag(probe.row);
        Runnable wait = () -> work(probe, run, () -> awaitInterrupt() && isStopped.getAsBoolean());
        Runnable write = () -> {
            notes.add(id, run);
            wait.run();
        };
        switch (probe.row.place()) {
            case NONE -> wait.run();
            case METHOD -> write.run();
            case SERVICE -> notes.inTransaction(write);
            case NESTED ->
                notes.inTransaction(() -> {
                    notes.add(id, run);
                    try {
                        notes.inNewTransaction(write);
                    } catch (CancellationException ignored) {
                        // The outer transaction needs a veto of its own.
                    }
                });
        }
    }

    CompletableFuture<Void> stage(String id) {
        Probe probe = Probe.of(id);
        if (probe.row.place() != Case.Place.NONE) {
            plain(id);
            return CompletableFuture.completedFuture(null);
        }
        int run = probe.begin();
        BooleanSupplier isStopped = stopFlag(probe.row);
        return CompletableFuture.runAsync(
                () -> work(probe, run, () -> {
                    await().atMost(LIMIT.multipliedBy(2))
                            .dontCatchUncaughtExceptions()
                            .until(isStopped::getAsBoolean);
                    return true;
                }),
                THREADS);
    }

    Future<Void> future(String id) {
        Probe probe = Probe.of(id);
        Runnable rest = () -> {};
        if (probe.row.place() == Case.Place.NONE) {
            int run = probe.begin();
            rest = () -> work(probe, run, Behaviour::awaitInterrupt);
        } else {
            plain(id);
        }
        FutureTask<Void> task = new FutureTask<>(rest, null);
        THREADS.execute(task);
        return task;
    }

    Mono<Void> mono(String id) {
        Probe probe = Probe.of(id);
        return probe.begin() > 1
                ? Mono.empty()
                : Mono.<Void>never()
                        .doOnSubscribe(subscription -> probe.isWaiting = true)
                        .doOnCancel(() -> {
                            probe.hasLearned = true;
                            probe.hasEnded = true;
                        });
    }

    private void work(Probe probe, int run, BooleanSupplier awaitStop) {
        if (run > 1) {
            return;
        }
        probe.isWaiting = true;
        probe.hasLearned = awaitStop.getAsBoolean();
        probe.cleanUpFailure = catchThrowable(() -> {
            if (!probe.repeated.await(CLEAN_UP.toMillis(), TimeUnit.MILLISECONDS)) {
                // The stop cancels the statements of the transaction.
                assertThat(state.immediately().blocking().get("absent", String.class))
                        .isEmpty();
            }
        });
        probe.hasEnded = true;
    }

    private static boolean awaitInterrupt() {
        return catchThrowable(() -> Thread.sleep(LIMIT.multipliedBy(2).toMillis())) instanceof InterruptedException;
    }

    /** Always true for a method without a context. */
    private static BooleanSupplier stopFlag(Case row) {
        if (row.kind() == Case.Kind.ACTIVITY) {
            ActivityContext activity = ActivityContext.current();
            return () -> catchThrowable(() -> activity.heartbeat(null)) instanceof CancellationException;
        }
        return row.isJob() ? JobContext.current()::isCancelled : () -> true;
    }
}
