package dev.inlay.internal.job.run;

import dev.inlay.internal.job.model.TaskNames;
import dev.inlay.job.TaskCall;
import dev.inlay.time.TimeSource;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;
import reactor.util.context.ContextView;

/** What an instance needs to turn calls into tasks, whether or not it runs their methods. Thread-safe. */
public final class TaskEnqueuing {

    private final JobRegistry registry;
    private final TimeSource time;
    private final Map<String, String> stampsWithoutBean = new ConcurrentHashMap<>();
    private final SchedulerSupport support;
    private volatile @Nullable TaskRecorder recorder;
    private volatile @Nullable TaskListener listener;
    private @Nullable LabelReporter labels;

    TaskEnqueuing(JobRegistry registry, TimeSource time) {
        this.registry = registry;
        this.time = time;
        this.support = new SchedulerSupport(registry, registry.scheduler(), time);
    }

    public void setRecorder(TaskRecorder recorder) {
        this.recorder = recorder;
    }

    public void setListener(TaskListener listener) {
        this.listener = listener;
    }

    /** Null outside of tests. */
    public @Nullable TaskListener listener() {
        return listener;
    }

    public SchedulerSupport support() {
        return support;
    }

    /** Subscribes to work that records calls of the type. Leaves an event loop if the first call has to read class files. */
    public <R> Mono<R> recording(Class<?> type, Function<ContextView, Mono<R>> work) {
        return Mono.deferContextual(caller -> {
            TaskRecorder current = recorder;
            return current != null && Schedulers.isInNonBlockingThread() && current.needsSearch(type)
                    ? Mono.defer(() -> {
                                current.search(type);
                                return work.apply(caller);
                            })
                            .subscribeOn(Schedulers.boundedElastic())
                    : work.apply(caller);
        });
    }

    /** For a function that {@link #record} gets only in a wrapper. */
    public void checkCall(Class<?> type, Class<?> function) {
        TaskRecorder current = recorder;
        if (current != null) {
            current.check(type, function);
        }
    }

    public <T> TaskRecorder.Recorded record(Class<T> type, TaskCall<T> call) {
        TaskRecorder current = recorder;
        if (current == null) {
            throw new IllegalArgumentException(
                    "no bean of the type " + type.getSimpleName()
                            + " has a method with @Durable, or the beans are still being created (cure: annotate the method"
                            + " that the task calls; enqueue in an ApplicationRunner instead of a constructor or @PostConstruct)");
        }
        return current.record(type, call);
    }

    /** Adds to the type of a task's data which version of its method has recorded the call. */
    public @Nullable String stampOf(JobDefinition method) {
        JobMethodRunner runner = registry.runnerOf(method.name());
        if (runner != null) {
            return runner.arguments().stamp();
        }
        return stampsWithoutBean.get(method.name());
    }

    /** For a method that this instance enqueues without having its bean. */
    public void setStamp(String method, String stamp) {
        stampsWithoutBean.put(method, stamp);
    }

    /** Has no effect unless the job is a task with both a key and a label. */
    public void indexLabel(String job, @Nullable String label) {
        if (label != null && TaskNames.hasKey(job)) {
            index(job, label);
        }
    }

    /** Lets a search find a task by a text that its name has no tag for. */
    void index(String task, String text) {
        labels().add(task, text);
    }

    /** Created on demand, so that an application without such tasks does not pay for it. */
    private synchronized LabelReporter labels() {
        LabelReporter current = labels;
        if (current == null) {
            current = new LabelReporter(registry, time);
            labels = current;
        }
        return current;
    }

    /** See {@link LabelReporter#flush}. */
    public synchronized Mono<Void> flushLabels() {
        return labels == null ? Mono.empty() : labels.flush();
    }
}
