package dev.inlay.internal.workflow.typed.executor;

import dev.inlay.codec.CodecException;
import dev.inlay.internal.contract.NotUnderstoodException;
import dev.inlay.internal.state.WorkflowRow;
import dev.inlay.internal.workflow.core.WorkflowGeneration;
import dev.inlay.internal.workflow.typed.bytecode.LazyStack;
import dev.inlay.internal.workflow.typed.bytecode.ResultUse;
import dev.inlay.internal.workflow.typed.client.CallEvents;
import dev.inlay.internal.workflow.typed.declaration.ActivityMethod;
import dev.inlay.internal.workflow.typed.declaration.Catalog;
import dev.inlay.internal.workflow.typed.declaration.Signature;
import dev.inlay.internal.workflow.typed.declaration.SignatureReader;
import dev.inlay.internal.workflow.typed.declaration.WorkflowClass;
import dev.inlay.internal.workflow.typed.history.Abort;
import dev.inlay.internal.workflow.typed.history.FailureAnswers;
import dev.inlay.internal.workflow.typed.history.Journal;
import dev.inlay.protocol.internal.workflow.RunCall;
import dev.inlay.workflow.ActivityOptions;
import dev.inlay.workflow.InvalidWorkflowException;
import dev.inlay.workflow.StartOptions;
import dev.inlay.workflow.Task;
import dev.inlay.workflow.WorkflowContext;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.locks.Lock;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** What the code of one run of a workflow calls, directly or through proxies. */
public final class Flow implements WorkflowContext {

    private static final ThreadLocal<@Nullable Flow> CURRENT = new ThreadLocal<>();

    /** Ends the code like an exception, so that its {@code finally} blocks can take steps. */
    static final class Continuation extends Error {

        private static final long serialVersionUID = 1;

        final String input;
        final RunCall call;

        Continuation(String input, RunCall call) {
            super("the workflow continues as new; do not catch this", null, false, false);
            this.input = input;
            this.call = call;
        }
    }

    private final WorkflowGeneration run;
    private final WorkflowClass type;
    private final Catalog catalog;
    private final RunCodec codec;
    private final Journal journal;
    private final Dispatcher dispatcher;
    private final Tasks tasks;
    private final Abort abort;
    private final Branches branches;
    private final Cancellation cancellation;
    private final RunParts parts;
    private final Waits waits;
    private final Map<String, Boolean> patches = new HashMap<>();
    private final Map<String, String> tags;
    private int uuids;

    private boolean isContinuing;

    Flow(WorkflowGeneration run, Catalog catalog, RunParts parts) {
        this.run = run;
        this.catalog = catalog;
        this.codec = new RunCodec(catalog.codec(), parts.version());
        this.parts = parts;
        this.type = parts.type();
        this.journal = parts.journal();
        this.dispatcher = parts.dispatcher();
        this.tasks = parts.tasks();
        this.abort = parts.abort();
        this.branches = parts.branches();
        this.cancellation = parts.cancellation();
        this.waits = new Waits(this, parts);
        this.tags = new HashMap<>(run.start().getTagsMap());
    }

    /** @param flow null while this thread runs no code of a workflow */
    static void bind(@Nullable Flow flow) {
        CURRENT.set(flow);
    }

    public static Flow current() {
        Flow flow = CURRENT.get();
        if (flow == null) {
            throw onAnotherThread();
        }
        return flow;
    }

    /** Null unless this thread runs the code of a workflow. */
    public static @Nullable FailureAnswers currentFailureAnswers() {
        Flow flow = CURRENT.get();
        return flow == null ? null : flow.parts.failures();
    }

    private static IllegalStateException onAnotherThread() {
        return new IllegalStateException(
                "the code of a workflow has left its thread, and so its order (cure: WorkflowContext.async instead of threads, futures and parallel streams)");
    }

    void checkThread() {
        if (!equals(CURRENT.get())) {
            throw onAnotherThread();
        }
    }

    void beforeChange() {
        checkThread();
        dispatcher.checkMayChange();
    }

    void beforeStep() {
        beforeChange();
        cancellation.throwIfInterrupted();
    }

    public Abort.Signal misuse(String what) {
        return abort.misuse(what);
    }

    /** The code must not take a payload that cannot be converted for the failure of a step. */
    private String write(String what, Supplier<String> conversion) {
        try {
            return conversion.get();
        } catch (CodecException e) {
            throw misuse("has " + what + " that cannot be written as JSON: " + e.getMessage());
        }
    }

    /** The call of an activity's proxy. */
    public @Nullable Object call(
            ActivityMethod activity, String appId, ActivityOptions options, @Nullable Object @Nullable [] arguments) {
        SignatureReader stored = catalog.codec().isOwn(appId)
                ? catalog.contracts().readerOf(activity)
                : SignatureReader.undeclared(activity.signature());
        return call(
                "the activity '" + activity.name() + "'",
                appId,
                activity.signature(),
                stored,
                arguments,
                input -> tasks.activity(activity, appId, input, stored.stamp(), options));
    }

    private @Nullable Object call(
            String what,
            String appId,
            Signature signature,
            SignatureReader stored,
            @Nullable Object @Nullable [] arguments,
            Function<String, OpenCall.Work> begin) {
        beforeChange();
        Branch branch = branches.current();
        LazyStack stack = new LazyStack(signature.method());
        BooleanSupplier isProtected = cancellation.beforeCall(stack);
        int id = journal.nextId();
        String input = write("an argument for " + what, () -> signature.writeArguments(arguments, codec.to(appId)));
        OpenCall call = new OpenCall(id, branch, isProtected, begin.apply(input));
        branches.add(call);
        Function<String, @Nullable Object> reader = json -> {
            try {
                return stored.readResult(call.outcome().stamp(), json, codec);
            } catch (NotUnderstoodException e) {
                throw abort.raise(SignatureReader.stall("the result of step " + id + ", " + what + ",", e));
            } catch (CodecException e) {
                throw abort.mismatch(
                        "the result of step " + id + ", " + what + ", does not fit its type: " + e.getMessage());
            }
        };
        // In an uncancellable block, the stack ends at that block and not at the function.
        ResultUse use = branch.kind == Branch.Kind.ASYNC && branch.uncancellable == 0
                ? parts.version().useOfResult(stack.get())
                : ResultUse.OTHER;
        if (use != ResultUse.OTHER) {
            Object placeholder = signature.placeholder();
            branch.tailCalls.add(new Branch.TailCall(call, signature, reader, use, placeholder));
            return placeholder;
        }
        return signature.wrap(reader.apply(parts.resultOf(call)));
    }

    @Override
    public String id() {
        return run.instanceId();
    }

    @Override
    public Instant now() {
        return journal.now();
    }

    @Override
    public UUID uuid() {
        beforeChange();
        return UUID.nameUUIDFromBytes(
                (run.firstExecutionId() + "/uuid/" + uuids++ + parts.version().nextUuidSalt(run))
                        .getBytes(StandardCharsets.UTF_8));
    }

    @Override
    @SuppressWarnings("NullAway") // The value is null only if the code has returned that.
    public <T extends @Nullable Object> T once(Class<T> valueType, Supplier<T> code) {
        beforeChange();
        String json = journal.once(() -> {
            try {
                return new String(codec.encode(dispatcher.readOnly(code), valueType), StandardCharsets.UTF_8);
            } catch (RuntimeException e) {
                // A replay would not see the exception.
                throw misuse(
                        "has failed in WorkflowContext.once: " + e + " (cure: move what can fail into an activity)");
            }
        });
        try {
            byte[] stored = json.getBytes(StandardCharsets.UTF_8);
            if (journal.isReplaying()) {
                catalog.contracts().checkValue(type, valueType, stored);
            }
            return codec.decode(stored, valueType);
        } catch (NotUnderstoodException e) {
            throw abort.raise(SignatureReader.stall("a value of WorkflowContext.once", e));
        } catch (CodecException e) {
            throw abort.mismatch("a value of WorkflowContext.once does not fit its type: " + e.getMessage());
        }
    }

    @Override
    public boolean isReplaying() {
        return journal.isReplaying();
    }

    @Override
    public void sleep(Duration duration) {
        waits.sleep(duration);
    }

    @Override
    public Task<@Nullable Void> timer(Duration duration) {
        beforeChange();
        if (!branches.current().isLate) {
            cancellation.throwIfInterrupted();
        }
        return new TimerTask(this, parts, duration);
    }

    @Override
    public void await(BooleanSupplier condition) {
        waits.await(condition);
    }

    @Override
    public boolean await(Duration timeout, BooleanSupplier condition) {
        return waits.await(timeout, condition);
    }

    @Override
    public <T extends @Nullable Object> Task<T> async(Supplier<T> code) {
        beforeChange();
        return new AsyncTask<T>(this, parts, code.getClass()).start(code, true);
    }

    @Override
    public Task<@Nullable Void> async(Runnable code) {
        beforeChange();
        return new AsyncTask<@Nullable Void>(this, parts, code.getClass())
                .start(
                        () -> {
                            code.run();
                            return null;
                        },
                        false);
    }

    @Override
    public <T extends @Nullable Object> T uncancellable(Supplier<T> code) {
        beforeChange();
        return cancellation.uncancellable(code);
    }

    @Override
    @SuppressWarnings("unchecked") // Both proxies have the same type.
    public <A> A withOptions(A activities, ActivityOptions options) {
        Object proxy = catalog.withOptions(activities, options);
        if (proxy == null) {
            throw misuse(
                    "passes another object to WorkflowContext.withOptions (expected: activities as its constructor has got them)");
        }
        return (A) proxy;
    }

    @Override
    public boolean shouldContinueAsNew() {
        return journal.events().isHistoryLong();
    }

    @Override
    public boolean hasRunningHandlers() {
        return branches.hasOpenMessages();
    }

    @Override
    public Lock newLock() {
        checkThread();
        return new BranchLock(this, branches, waits);
    }

    @Override
    public <T extends @Nullable Object> List<T> all(List<? extends Task<? extends T>> all) {
        checkThread();
        for (Task<?> task : all) {
            if (task instanceof Joinable<?> own) {
                own.awaitEnd();
            }
        }
        List<T> results = new ArrayList<>(all.size());
        all.forEach(task -> results.add(task.join()));
        return results;
    }

    @Override
    public <T extends Task<?>> T any(List<T> some) {
        beforeChange();
        if (some.isEmpty()) {
            throw misuse("waits for any of no tasks (expected: at least one)");
        }
        waits.until(() -> some.stream().anyMatch(Task::isDone));
        for (Task<?> task : some) {
            if (task instanceof AsyncTask<?> own) {
                own.release();
            }
        }
        List<T> ended = some.stream().filter(Task::isDone).toList();
        return parts.version()
                .winner(
                        ended.get(0),
                        Collections.min(
                                ended,
                                Comparator.comparingLong(task ->
                                        task instanceof Joinable<?> own ? own.outcome.rank() : Long.MAX_VALUE)));
    }

    @Override
    public <W> W child(Class<W> childType) {
        return child(childType, "");
    }

    @Override
    public <W> W child(Class<W> childType, String id) {
        beforeChange();
        WorkflowClass child;
        try {
            child = catalog.describe(childType);
        } catch (InvalidWorkflowException e) {
            throw misuse("has an invalid child: " + e.getMessage());
        }
        return catalog.proxies().create(childType, (proxy, method, arguments) -> {
            WorkflowClass.Handler handler = child.handler(method);
            if (handler == null || !handler.signature().equals(child.run())) {
                throw misuse("calls " + method.getName()
                        + " of a child (expected: its @Run method; WorkflowContext.signal sends signals)");
            }
            SignatureReader stored = catalog.readerOf(child, handler);
            return call(
                    "the child workflow '" + child.name() + "'",
                    child.appId(),
                    child.run(),
                    stored,
                    arguments,
                    input -> tasks.child(child, CallEvents.runCall(child, stored.stamp()), id, input));
        });
    }

    @Override
    public <W> void signal(Class<W> receiver, String id, Consumer<W> signal) {
        beforeChange();
        new OtherWorkflows(run, parts, catalog, codec).signal(receiver, id, signal);
    }

    @Override
    public <W> String start(Class<W> detached, StartOptions options, Consumer<W> runMethod) {
        beforeChange();
        String id = options.id().isEmpty() ? uuid().toString() : options.id();
        new OtherWorkflows(run, parts, catalog, codec).start(detached, id, options, runMethod);
        return id;
    }

    @Override
    public void onFailure(Runnable compensation) {
        beforeChange();
        parts.end().onFailure(compensation);
    }

    @Override
    public void compensate() {
        checkIsInRunMethod("compensate");
        if (parts.end().hasCompensations()) {
            unwind(false);
        }
    }

    private void checkIsInRunMethod(String method) {
        beforeChange();
        if (branches.current().kind != Branch.Kind.RUN) {
            throw misuse(
                    "calls WorkflowContext." + method
                            + " in a signal, an update or a function of WorkflowContext.async (cure: call it in the @Run method)");
        }
    }

    /** Stops the work that is under way, and runs the compensations. */
    private void unwind(boolean endsRun) {
        try {
            parts.end().unwind(endsRun);
        } catch (RuntimeException e) {
            // It must not be skipped.
            throw misuse("has thrown " + e + " in a compensation (cure: catch it there, or terminate the workflow)");
        }
    }

    @Override
    public boolean patched(String name) {
        beforeChange();
        return patches.computeIfAbsent(name, journal::patched);
    }

    @Override
    public void tag(String key, String value) {
        beforeChange();
        if (key.equals(StartOptions.QUEUE_KEY)) {
            throw misuse("sets the tag " + key + " (expected: StartOptions.queueKey, at its start)");
        }
        boolean isChange = !value.equals(tags.put(key, value));
        if (!journal.isReplaying() && isChange) {
            String problem = problemOf(tags);
            if (problem != null) {
                throw misuse("sets a tag, but " + problem);
            }
            journal.notes().putTags(key, value);
        }
    }

    /** Null if a search can find all of them. */
    public static @Nullable String problemOf(Map<String, String> tags) {
        if (tags.size() > WorkflowRow.MAX_TAGS) {
            return "there are " + tags.size() + " tags (expected: at most " + WorkflowRow.MAX_TAGS + ")";
        }
        return tags.entrySet().stream().allMatch(tag -> WorkflowRow.isStorable(tag.getKey() + "=" + tag.getValue()))
                ? null
                : "a tag is too long (expected: fewer than " + WorkflowRow.MAX_LENGTH
                        + " characters for key and value, without NUL)";
    }

    Map<String, String> tags() {
        return tags;
    }

    @Override
    @SuppressWarnings("TypeParameterUnusedInFormals")
    public <T> T continueAsNew(@Nullable Object @Nullable ... given) {
        checkIsInRunMethod("continueAsNew");
        beforeStep();
        checkIsNotContinuing();
        if (branches.hasSuspendedHandlers()) {
            throw misuse(
                    "continues as new while a signal or update method is waiting, whose changes would be lost (cure: before that, flow.await(() -> !flow.hasRunningHandlers()))");
        }
        @Nullable Object[] arguments = given == null ? new Object[1] : given;
        // The next run has the highest version.
        WorkflowClass highest = Objects.requireNonNull(catalog.find(type.name(), ""));
        WorkflowClass next = arguments.length == highest.run().parameters().size() ? highest : type;
        Signature signature = next.run();
        if (arguments.length != signature.parameters().size()) {
            throw misuse("continues as new with " + arguments.length + " arguments (expected: "
                    + signature.parameters().size() + ", as its @Run method has)");
        }
        String input = write("an argument for continueAsNew", () -> signature.writeArguments(arguments, codec));
        isContinuing = true;
        throw new Continuation(
                input,
                CallEvents.runCall(
                        next, catalog.readerOf(next, next.runHandler()).stamp()));
    }

    /** The arguments of the next run are written, so a signal to this one would be lost. */
    boolean isContinuing() {
        return isContinuing;
    }

    void checkIsNotContinuing() {
        if (isContinuing && branches.current().kind == Branch.Kind.RUN) {
            throw misuse(
                    "goes on after WorkflowContext.continueAsNew (cure: do not catch its Error, as by catch (Throwable) or runCatching; a finally block can only call activities)");
        }
    }

    /** The run has failed, also if it was about to continue as new. */
    void fail() {
        isContinuing = false;
        unwind(true);
    }
}
