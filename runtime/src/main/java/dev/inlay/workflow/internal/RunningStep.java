package dev.inlay.workflow.internal;

import dev.inlay.protocol.internal.workflow.HistoryEvent;
import dev.inlay.time.TimeSource;
import dev.inlay.workflow.internal.core.Commit;
import dev.inlay.workflow.internal.core.Episode;
import dev.inlay.workflow.internal.core.Step;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.publisher.Mono;

/** A {@link Step} while a worker runs its code. Only for tasks of the activation's {@link Serial}. */
final class RunningStep {

    private final Step step;
    private final boolean terminates;
    private final Executor serial;
    private final Disposable.Swap work = Disposables.swap();
    private List<HistoryEvent> refusedTasks = List.of();
    private boolean isReady;

    RunningStep(Step step, boolean terminates, Executor serial) {
        this.step = step;
        this.terminates = terminates;
        this.serial = serial;
    }

    /**
     * @param ahead is given the step when its commit is known, and does what must precede that. It returns events for the inbox
     * @param onFailure the code could not be run
     */
    void start(
            Worker worker,
            TimeSource time,
            Function<Step, Mono<List<HistoryEvent>>> ahead,
            Consumer<Throwable> onFailure) {
        Episode episode = step.episode();
        if (episode == null) {
            await(ahead.apply(step), onFailure, events -> {
                refusedTasks = events;
                isReady = true;
            });
        } else {
            await(worker.run(episode), onFailure, response -> {
                step.reply(response, time.now());
                start(worker, time, ahead, onFailure);
            });
        }
    }

    private <T> void await(Mono<T> result, Consumer<Throwable> onFailure, Consumer<T> onValue) {
        work.replace(result.subscribe(
                value -> unlessCancelled(() -> onValue.accept(value)),
                error -> unlessCancelled(() -> onFailure.accept(error))));
    }

    private void unlessCancelled(Runnable task) {
        serial.execute(() -> {
            if (!work.isDisposed()) {
                task.run();
            }
        });
    }

    void cancel() {
        work.dispose();
    }

    /** Whether it can be committed. */
    boolean isReady() {
        return isReady;
    }

    boolean terminates() {
        return terminates;
    }

    Step step() {
        return step;
    }

    Commit commit() {
        return step.commit().withInInbox(refusedTasks);
    }
}
