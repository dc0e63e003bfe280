package dev.inlay.internal.job.run;

import dev.inlay.internal.call.StoredContext;
import dev.inlay.internal.contract.ContractEntry;
import dev.inlay.internal.contract.ContractReader;
import dev.inlay.internal.job.control.ControlCall;
import dev.inlay.internal.job.control.HistoryLimits;
import dev.inlay.internal.job.control.JobControl;
import dev.inlay.internal.job.control.TaskText;
import dev.inlay.internal.job.model.JobNameTable;
import dev.inlay.internal.job.model.MethodOffer;
import dev.inlay.internal.job.model.TaskNames;
import dev.inlay.internal.job.model.TriggerAttempt;
import dev.inlay.internal.job.trigger.TriggerClaim;
import dev.inlay.internal.schedule.DueJob;
import dev.inlay.internal.schedule.JobHandler;
import dev.inlay.internal.schedule.JobScheduler;
import dev.inlay.internal.support.Durations;
import dev.inlay.job.JobMethodStatus;
import dev.inlay.job.JobRun;
import dev.inlay.scheduler.JobSchedulerException;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.publisher.Mono;
import reactor.util.context.ContextView;

/** The job methods and handlers of this instance. The starter gets it as a client of the runtime, and fills it before jobs start. Thread-safe. */
public final class JobRegistry {

    /** Either a method or a function. */
    public record Handler(
            @Nullable JobMethodRunner method, @Nullable JobHandler function) {}

    private final JobScheduler scheduler;
    private final TimeSource time;
    private final JobNameTable<Handler> handlers = new JobNameTable<>();
    private final Map<String, JobMethodRunner> methods = new ConcurrentHashMap<>();

    private final FormerNames formerNames = new FormerNames();
    private final List<Consumer<JobRun>> listeners = new CopyOnWriteArrayList<>();
    private final Disposable.Swap nextOffer = Disposables.swap();
    private final DeclaredRetention retention;
    private final TaskEnqueuing tasks;
    private final Map<String, FailureMethod> failureMethods = new ConcurrentHashMap<>();
    private final Set<String> keepingArguments = ConcurrentHashMap.newKeySet();

    private volatile @Nullable StoredContext context;
    private volatile @Nullable HistoryLimits history;
    private volatile @Nullable RunReporter reporter;

    private volatile boolean isStopped;
    private volatile boolean isShuttingDown;
    private volatile boolean competes;
    private @Nullable Instant firstStart;

    public JobRegistry(JobScheduler scheduler, TimeSource time) {
        this.scheduler = scheduler;
        this.time = time;
        this.retention = new DeclaredRetention(this, time);
        this.tasks = new TaskEnqueuing(this, time);
    }

    /** Adds a method whose data are read without a check. */
    public void add(JobDefinition method) {
        add(method, null);
    }

    public void add(JobDefinition method, @Nullable ContractReader reader) {
        JobMethodRunner runner = new JobMethodRunner(method, reader, this, time);
        methods.put(method.name(), runner);
        method.jobs().forEach(pattern -> handlers.putForPattern(pattern, new Handler(runner, null)));
        method.formerNames().forEach(former -> addFormerName(runner, former));
    }

    public void onFailure(String method, FailureMethod afterLastAttempt) {
        failureMethods.put(method, afterLastAttempt);
    }

    @Nullable FailureMethod failureMethodOf(String method) {
        return failureMethods.get(method);
    }

    boolean hasFailureMethod(String task) {
        return !failureMethods.isEmpty() && failureMethods.containsKey(methodNameOf(task));
    }

    public TaskEnqueuing tasks() {
        return tasks;
    }

    @Nullable JobMethodRunner runnerOf(String method) {
        return methods.get(method);
    }

    JobScheduler scheduler() {
        return scheduler;
    }

    private void addFormerName(JobMethodRunner runner, String former) {
        formerNames
                .add(runner.definition(), former)
                .forEach(pattern -> handlers.putForPattern(pattern, new Handler(runner, null)));
    }

    /** Also runs the work that other versions of the application store for the same methods under other names. */
    public synchronized void adoptNames(List<ContractEntry> history) {
        Map<String, String> others = OtherVersions.names(definitions(), history);
        others.keySet()
                .removeIf(name ->
                        methods.containsKey(name) || !formerNames.current(name).equals(name));
        others.forEach((name, method) -> addFormerName(Objects.requireNonNull(methods.get(method)), name));
        if (!others.isEmpty() && firstStart != null && !isStopped) {
            offer();
        }
    }

    /** Those of the methods and of their jobs, by the current names. */
    public Map<String, List<String>> formerNames() {
        return formerNames.byCurrentName();
    }

    /** The name that a method or a job has in this code, which is the argument unless that is a former name. */
    public String currentName(String name) {
        return formerNames.current(name);
    }

    /** The current name of a method or a job, and then its former names. */
    public List<String> allNamesOf(String name) {
        String current = currentName(name);
        return Stream.concat(Stream.of(current), formerNames.of(current).stream())
                .toList();
    }

    public void put(String name, JobHandler function) {
        handlers.put(name, new Handler(null, function));
    }

    public void putForPrefix(String prefix, JobHandler function) {
        handlers.putForPrefix(prefix, new Handler(null, function));
    }

    public void setContext(StoredContext context) {
        this.context = context;
    }

    public void setHistory(HistoryLimits history) {
        this.history = history;
    }

    /** Lets the history keep the arguments of the method's tasks that have succeeded. */
    public void keepArgumentsOf(String method) {
        keepingArguments.add(method);
    }

    boolean keepsArguments(String task) {
        return !keepingArguments.isEmpty() && keepingArguments.contains(methodNameOf(task));
    }

    public DeclaredRetention retention() {
        return retention;
    }

    /** @param listener gets each run of this instance when it has ended, and must not block */
    public void onRun(Consumer<JobRun> listener) {
        listeners.add(listener);
    }

    public boolean isEmpty() {
        return handlers.isEmpty() && methods.isEmpty();
    }

    /** A task has only the method that it names, and only if that is marked for tasks. */
    public @Nullable Handler handlerOf(String job) {
        String ofTask = TaskNames.methodOf(job);
        if (ofTask == null) {
            return handlers.get(job);
        }
        JobMethodRunner method = methods.get(formerNames.currentOfMethod(ofTask));
        return method != null && method.definition().isDurable() ? new Handler(method, null) : null;
    }

    public String methodNameOf(String job) {
        Handler handler = handlerOf(job);
        JobMethodRunner method = handler == null ? null : handler.method();
        return method != null
                ? method.definition().name()
                : Objects.requireNonNullElse(TaskNames.methodOf(job), JobMethodStatus.OTHER);
    }

    public List<JobDefinition> definitions() {
        return methods.values().stream().map(JobMethodRunner::definition).toList();
    }

    /** In their order. */
    public Set<String> methodNames() {
        return new TreeSet<>(methods.keySet());
    }

    public Map<String, String> captureContext(ContextView caller) {
        StoredContext current = context;
        return current == null ? Map.of() : current.capture(caller);
    }

    public HistoryLimits history() {
        return Objects.requireNonNullElse(history, HistoryLimits.DEFAULT);
    }

    public <Q, A> Mono<A> control(ControlCall<Q, A> operation, Q request) {
        return Mono.defer(() -> {
            JobControl control = scheduler.extension(JobControl.class);
            return control == null
                    ? Mono.error(new JobSchedulerException(
                            JobSchedulerException.Reason.DISABLED, "scheduler clients are disabled", null))
                    : control.call(operation, request);
        });
    }

    /** Keeps a run for the duration of its work. */
    public Mono<Void> track(
            DueJob job,
            @Nullable TriggerAttempt attempt,
            TriggerClaim claim,
            String method,
            Function<ActiveRun, Mono<Void>> work) {
        RunReporter runs = reporter();
        return Mono.using(
                () -> runs.add(new ActiveRun(job, attempt, claim, method, time)),
                run -> {
                    if (isStopped && attempt != null) {
                        run.handBack();
                    }
                    return work.apply(run);
                },
                run -> {
                    JobRun ended = runs.remove(run);
                    if (ended != null) {
                        listeners.forEach(listener -> listener.accept(ended));
                    }
                });
    }

    /** Created on demand, so that an application without jobs does not pay for it. */
    private synchronized RunReporter reporter() {
        RunReporter current = reporter;
        if (current == null) {
            current = new RunReporter(this, time);
            reporter = current;
        }
        return current;
    }

    /** Reports the runs of this instance to the scheduler now. Never fails. */
    public Mono<Void> report() {
        return withReporter(RunReporter::report);
    }

    /** @param watcher gets each run that ends in this instance until the result is disposed, when the next report has it. It must not block */
    public Disposable watchEnds(BiConsumer<JobRun, TaskText> watcher) {
        return reporter().watchEnds(watcher);
    }

    private Mono<Void> withReporter(Function<RunReporter, Mono<Void>> call) {
        return Mono.defer(() -> {
            RunReporter current = reporter;
            return current == null ? Mono.empty() : call.apply(current);
        });
    }

    /** Before the scheduler delivers jobs. */
    public void start() {
        isStopped = false;
        if (!isEmpty()) {
            retention.send();
        }
        if (!methods.isEmpty()) {
            // Lets it look up the name of the host before the first run.
            reporter();
            MethodOffer.Receiver receiver = scheduler.extension(MethodOffer.Receiver.class);
            competes = receiver != null && receiver.competesForJobs();
            if (competes) {
                methods.values().forEach(method -> method.definition().invoker().onCapacityChange(this::offer));
            }
            offer();
        }
    }

    /** Offers the methods to the scheduler, and does so again when the next initial delay is over. */
    private synchronized void offer() {
        Instant now = time.now();
        firstStart = firstStart == null || firstStart.isAfter(now) ? now : firstStart;
        Duration uptime = Duration.between(firstStart, now);
        MethodOffer.Receiver receiver = scheduler.extension(MethodOffer.Receiver.class);
        if (receiver != null) {
            receiver.offer(methods.values().stream()
                    .map(method -> method.offer(uptime, competes))
                    .flatMap(formerNames::offersFor)
                    .toList());
        }
        methods.values().stream()
                .flatMap(method -> Stream.ofNullable(method.definition().runsAfter()))
                .filter(delay -> delay.compareTo(uptime) > 0)
                .min(Duration::compareTo)
                .ifPresent(delay -> nextOffer.update(time.detachedScheduler()
                        .schedule(
                                this::offer,
                                Durations.nanosUntil(now, now.plus(delay.minus(uptime))),
                                TimeUnit.NANOSECONDS)));
    }

    /** After the scheduler has stopped to deliver jobs: returns those that still wait here. */
    public Mono<Void> stop() {
        return Mono.fromRunnable(() -> isStopped = true)
                .then(withReporter(runs -> Mono.fromRunnable(runs::handBackWaiting)));
    }

    /** Between two tests. */
    public Mono<Void> reset() {
        return withReporter(RunReporter::reset)
                .doOnSuccess(done -> Optional.ofNullable(tasks.listener()).ifPresent(TaskListener::clear))
                .doOnSuccess(done -> methods.values().forEach(JobMethodRunner::reset));
    }

    public Mono<Void> close() {
        return withReporter(runs -> Mono.fromRunnable(runs::close))
                .doFirst(nextOffer::dispose)
                .doFirst(retention::close);
    }

    public void beginShutdown() {
        isShuttingDown = true;
    }

    public boolean isShuttingDown() {
        return isShuttingDown;
    }

    /** How many triggers of a method may stay in this instance for long. */
    int roomFor(String method) {
        JobMethodRunner runner = methods.get(method);
        return competes && runner != null ? runner.definition().invoker().currentCapacity() : Integer.MAX_VALUE;
    }

    /** The names of the jobs that a method handles, without its patterns. */
    public List<String> jobNamesOf(String method) {
        JobMethodRunner runner = methods.get(method);
        return runner == null
                ? List.of()
                : runner.definition().jobs().stream()
                        .flatMap(name -> allNamesOf(name).stream())
                        .filter(name -> !name.endsWith("*"))
                        .toList();
    }
}
