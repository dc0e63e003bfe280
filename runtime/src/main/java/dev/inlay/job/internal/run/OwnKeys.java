package dev.inlay.job.internal.run;

import dev.inlay.job.OnDuplicate;
import dev.inlay.job.internal.trigger.TaskNames;
import reactor.core.publisher.Mono;
import reactor.util.context.ContextView;

/** Recognizes a running task that enqueues a task with its own key, which must not be dropped as a duplicate. */
public final class OwnKeys {

    /** In the Reactor context of a method, which may have left its thread. */
    private record Running(String name) {}

    private OwnKeys() {}

    static Mono<Void> during(ActiveRun run, Mono<Void> call) {
        return TaskNames.hasKey(run.name())
                ? call.contextWrite(context -> context.put(Running.class, new Running(run.name())))
                : call;
    }

    /** For a task with a key whose caller has made no choice. Only on the thread of that caller. */
    public static OnDuplicate choiceFor(String task, ContextView caller) {
        Running running = caller.getOrDefault(Running.class, null);
        return task.equals(running == null ? ActiveRun.currentName() : running.name())
                ? OnDuplicate.RUN_AGAIN
                : OnDuplicate.DROP;
    }
}
