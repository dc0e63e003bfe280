package dev.inlay.workflow.internal.typed;

import dev.inlay.protocol.internal.workflow.HistoryEvent;
import dev.inlay.workflow.internal.core.Events;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.Executor;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Runs the branches of a run, one at a time and in an order that only the history determines. A new branch runs at once, until it waits. While
 * the root waits, the others go on as long as one of them can: first those whose calls have ended, and then the one that has waited longest
 * for a condition that holds. Only then does the root go on, or the next event apply.
 */
final class Branches {

    /** With this many suspended functions of one branch, or handlers, a further one waits as long as activities are open that may end one. */
    private static final int MAX_PARALLEL = 500;

    private static final int MAX_THREADS = 5_000;

    /** The code is run again: so that a branch that has to wait gets a thread, or for {@link Corrections}. */
    static final class Restart extends RuntimeException {

        private static final long serialVersionUID = 1;

        Restart() {
            super(null, null, false, false);
        }
    }

    private record Waiter(BooleanSupplier condition, Branch branch) {}

    final Branch root = new Branch(Branch.Kind.RUN, null, "", false);

    private final Dispatcher dispatcher;
    private final Abort abort;
    private final ExecutorVersion version;
    private final Executor threads;
    private final Set<Object> waitingCode;
    private final Consumer<HistoryEvent> onRaised;
    private final Lock exit = new ReentrantLock();

    /** Without the root. */
    private final Set<Branch> running = new LinkedHashSet<>();

    private final Set<OpenCall> calls = new LinkedHashSet<>();
    private final Deque<Runnable> ready = new ArrayDeque<>();
    private final List<Waiter> waiters = new ArrayList<>();

    /** The raised events that wait for one of too many branches to end. */
    private final Deque<HistoryEvent> backlog = new ArrayDeque<>();

    private Branch current = root;
    private @Nullable Object workflow;
    private boolean isRootThrottled;
    private int suspended;
    private int suspendedHandlers;

    /** @param waitingCode the {@link Branch#code} that is known to need a thread, for all runs */
    Branches(
            Dispatcher dispatcher,
            Abort abort,
            ExecutorVersion version,
            Executor threads,
            Set<Object> waitingCode,
            Consumer<HistoryEvent> onRaised) {
        this.dispatcher = dispatcher;
        this.abort = abort;
        this.version = version;
        this.threads = threads;
        this.waitingCode = waitingCode;
        this.onRaised = onRaised;
    }

    void setWorkflow(Object created) {
        workflow = created;
    }

    Branch current() {
        return current;
    }

    Set<Branch> running() {
        return running;
    }

    Set<OpenCall> calls() {
        return calls;
    }

    int threads() {
        return suspended;
    }

    boolean hasSuspendedHandlers() {
        return suspendedHandlers > 0;
    }

    boolean hasOpenMessages() {
        return hasSuspendedHandlers() || !backlog.isEmpty();
    }

    /** @param body throws nothing but an {@link Abort.Signal} */
    void start(Branch branch, Runnable body) {
        running.add(branch);
        Objects.requireNonNull(branch.parent).children.add(branch);
        if (waitingCode.contains(branch.code)) {
            Coroutine coroutine = new Coroutine(abort, exit);
            branch.coroutine = coroutine;
            switchTo(branch, () -> coroutine.start(threads, body));
        } else {
            switchTo(branch, body);
        }
    }

    private void switchTo(Branch branch, Runnable code) {
        Branch outer = current;
        current = branch;
        try {
            code.run();
        } finally {
            current = outer;
        }
        abort.check();
    }

    private void resume(Branch branch) {
        switchTo(branch, Objects.requireNonNull(branch.coroutine)::resume);
    }

    void end(Branch branch) {
        branch.hasEnded = true;
        running.remove(branch);
        branch.prune();
    }

    void add(OpenCall call) {
        calls.add(call);
        call.owner().calls.add(call);
        call.outcome().onEnd(() -> {
            calls.remove(call);
            call.owner().calls.remove(call);
            call.owner().prune();
        });
    }

    /** Runs the action when a branch that waits for the outcome would go on. */
    void after(Outcome outcome, Runnable action) {
        outcome.onEnd(() -> ready.add(action));
    }

    void checkMayWait() {
        dispatcher.checkMayChange();
        version.checkMayWait(current);
    }

    void waitFor(Outcome outcome) {
        Branch branch = current;
        if (branch.kind == Branch.Kind.RUN || outcome.isDone()) {
            waitUntil(outcome::isDone);
        } else {
            checkMayWait();
            after(outcome, () -> resume(branch));
            suspend(branch);
        }
    }

    /** The condition holds on return, because no other code runs after it was evaluated. */
    void waitUntil(BooleanSupplier condition) {
        checkMayWait();
        if (current.kind == Branch.Kind.RUN) {
            while (!holds(condition)) {
                if (!runOthers()) {
                    applyNextEvent();
                    runOthers();
                }
            }
        } else if (!holds(condition)) {
            suspendUntil(condition);
        }
    }

    /** The root evaluates the condition, but its exception belongs to the branch. */
    private void suspendUntil(BooleanSupplier condition) {
        List<RuntimeException> thrown = new ArrayList<>();
        waiters.add(new Waiter(
                () -> {
                    try {
                        return condition.getAsBoolean();
                    } catch (RuntimeException e) {
                        return thrown.add(e);
                    }
                },
                current));
        suspend(current);
        if (!thrown.isEmpty()) {
            throw thrown.get(0);
        }
    }

    private boolean holds(BooleanSupplier condition) {
        return dispatcher.readOnly(condition::getAsBoolean);
    }

    /** Before the current branch starts a function. A loop of the root does not expect that a signal changes its collection meanwhile. */
    void awaitFreeThread() {
        Branch branch = current;
        BooleanSupplier isFree = () -> !isSaturated(branch.suspendedChildren, owner -> owner.lineage()
                .anyMatch(each -> branch.equals(each.parent) && each.hasWaited));
        if (!isFree.getAsBoolean()) {
            boolean isRoot = branch.equals(root);
            isRootThrottled |= isRoot;
            waitUntil(isFree);
            isRootThrottled &= !isRoot;
        }
    }

    /** A child or a condition may depend on what is held up, but an activity ends by itself. */
    private boolean isSaturated(int count, Predicate<Branch> isCounted) {
        return count >= MAX_PARALLEL
                && calls.stream().anyMatch(call -> call.work() instanceof ActivityCall && isCounted.test(call.owner()));
    }

    private void suspend(Branch branch) {
        Coroutine coroutine = branch.coroutine;
        if (coroutine == null) {
            waitingCode.add(branch.code);
            throw abort.raise(new Restart());
        } else if (Thread.holdsLock(Objects.requireNonNull(workflow))) {
            throw abort.misuse(
                    "waits in a synchronized method or block, which would block its other branches (cure: remove synchronized, since only one of them runs at a time)");
        } else if (suspended == MAX_THREADS) {
            throw abort.misuse(
                    "has more than " + MAX_THREADS
                            + " functions of WorkflowContext.async, signals and updates that wait at a time (cure: start them in batches, or use child workflows)");
        }
        version.requireCurrent();
        branch.hasWaited = true;
        branch.hasUnfinishedCleanup =
                branch.uncancellable > 0 || CallStack.ofThread().hasUnfinishedCleanup();
        countSuspended(branch, 1);
        coroutine.suspend();
        abort.check();
        countSuspended(branch, -1);
        branch.hasUnfinishedCleanup = false;
    }

    private void countSuspended(Branch branch, int change) {
        suspended += change;
        if (branch.kind == Branch.Kind.HANDLER) {
            suspendedHandlers += change;
        } else {
            Objects.requireNonNull(branch.parent).suspendedChildren += change;
        }
    }

    /** Only for the root. Returns whether a branch has gone on. */
    boolean runOthers() {
        boolean hasProgress = false;
        for (Runnable next = nextReady(); next != null; next = nextReady()) {
            hasProgress = true;
            next.run();
        }
        return hasProgress;
    }

    private @Nullable Runnable nextReady() {
        for (int i = 0; ready.isEmpty() && i < waiters.size(); i++) {
            if (holds(waiters.get(i).condition())) {
                Branch branch = waiters.remove(i).branch();
                return () -> resume(branch);
            }
        }
        return ready.poll();
    }

    private void applyNextEvent() {
        boolean isFull = isRootThrottled || isSaturated(suspendedHandlers, Branch::belongsToHandler);
        HistoryEvent event = isFull || backlog.isEmpty() ? dispatcher.nextEvent() : backlog.remove();
        while (!event.hasEventRaised()) {
            if (dispatcher.resolve(event)) {
                return;
            }
            event = dispatcher.nextEvent();
        }
        if (isFull && !Events.isCancellation(event)) {
            backlog.add(event);
        } else {
            onRaised.accept(event);
        }
    }

    /** Releases the threads. Their code can take no further step. */
    void close() {
        List<Coroutine> open = running.stream()
                .map(branch -> branch.coroutine)
                .filter(Objects::nonNull)
                .toList();
        if (!open.isEmpty()) {
            abort.raise(new CancellationException());
            open.forEach(Coroutine::close);
        }
    }
}
