package dev.inlay.job.internal.run;

import dev.inlay.job.OnDuplicate;
import dev.inlay.job.internal.trigger.TaskNames;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Mono;
import reactor.util.context.ContextView;

/** Recognizes a running task that enqueues a task with its own key, which would be dropped as a duplicate. Thread-safe. */
public final class OwnKeys {

    private static final Logger LOG = LoggerFactory.getLogger(OwnKeys.class);

    private final Set<String> warned = ConcurrentHashMap.newKeySet();
    private volatile boolean areFollowed;

    /** In the Reactor context of a method, which may have left its thread. */
    private record Running(String name) {}

    /** @param areFollowed whether such a task runs after the current run */
    public void setFollowed(boolean areFollowed) {
        this.areFollowed = areFollowed;
    }

    static Mono<Void> during(ActiveRun run, Mono<Void> call) {
        return TaskNames.hasKey(run.name())
                ? call.contextWrite(context -> context.put(Running.class, new Running(run.name())))
                : call;
    }

    /** For a task with a key whose caller has made no choice. Only on the thread of that caller. */
    public OnDuplicate choiceFor(String method, String task, ContextView caller) {
        Running running = caller.getOrDefault(Running.class, null);
        if (!task.equals(running == null ? ActiveRun.currentName() : running.name())) {
            return OnDuplicate.DROP;
        }
        if (areFollowed) {
            return OnDuplicate.RUN_AGAIN;
        }
        if (warned.add(method)) {
            LOG.warn(
                    "A task of the method '{}' enqueues a task with its own key. That task is dropped as a duplicate, unless its transaction also completes the running task (cure: add onDuplicate(OnDuplicate.RUN_AGAIN) to its options, or set inlay.defaults=3; if it is meant to be dropped, add onDuplicate(OnDuplicate.DROP))",
                    method);
        }
        return OnDuplicate.DROP;
    }
}
