package dev.inlay.internal.workflow.typed.executor;

import dev.inlay.internal.workflow.core.Events;
import dev.inlay.internal.workflow.typed.bytecode.CallStack;
import dev.inlay.internal.workflow.typed.history.Abort;
import dev.inlay.internal.workflow.typed.history.Corrections;
import dev.inlay.protocol.internal.workflow.HistoryEvent;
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

    /** Gets the raised events. */
    interface Receiver {

        /** Whether the event would start a handler that takes part in {@link HandlerExclusion}. */
        boolean isExclusive(HistoryEvent raised);

        /** @param isOvertaken whether a cancellation or the failure of the run has come while the event was waiting */
        void receive(HistoryEvent raised, boolean isOvertaken);
    }

    private record Waiter(BooleanSupplier condition, Branch branch) {}

    final Branch root = new Branch(Branch.Kind.RUN, null, "", false);

    private final Dispatcher dispatcher;
    private final Abort abort;
    private final ExecutorVersion version;
    private final Executor threads;
    private final Set<Object> waitingCode;
    private final Receiver receiver;
    private final RunChecks checks;
    private final HandlerExclusion exclusion;
    private final Lock exit = new ReentrantLock();

    /** Without the root. */
    private final Set<Branch> running = new LinkedHashSet<>();

    private final Set<OpenCall> calls = new LinkedHashSet<>();
    private final Deque<Runnable> ready = new ArrayDeque<>();
    private final List<Waiter> waiters = new ArrayList<>();

    /** The raised events that wait for an exclusive handler, or for one of too many branches to end. */
    private final Deque<HistoryEvent> backlog = new ArrayDeque<>();

    /** How many events have left the backlog, and up to which of them the last cancellation or failure reaches. */
    private long served;

    private long overtaken;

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
            RunChecks checks,
            Receiver receiver) {
        this.dispatcher = dispatcher;
        this.abort = abort;
        this.version = version;
        this.threads = threads;
        this.waitingCode = waitingCode;
        this.checks = checks;
        this.receiver = receiver;
        this.exclusion = new HandlerExclusion(version);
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

    boolean hasBacklog() {
        return !backlog.isEmpty();
    }

    /** The workflow is cancelled, has timed out or has failed. */
    void overtakeBacklog() {
        overtaken = served + backlog.size();
    }

    /** Returns whether the messages that wait for an exclusive handler now have all begun. */
    BooleanSupplier presentMessages() {
        long end = version.hasExcludedHandlers() ? served + backlog.size() : 0;
        return () -> served >= end;
    }

    /** Whether a branch waits for a condition, which a message may fulfil. */
    boolean awaitsCondition() {
        return waiters.stream().anyMatch(waiter -> waiter.branch().awaitsCondition);
    }

    /** @param body throws nothing but an {@link Abort.Signal} */
    void start(Branch branch, Runnable body) {
        checkLocks();
        running.add(branch);
        Objects.requireNonNull(branch.parent).children.add(branch);
        // A replay can hold a lock that no check has refused, which would block another thread.
        boolean isIsolated =
                version.startsThreadForEachBranch() && (workflow == null || HeldLocks.of(workflow) == null);
        if (isIsolated || waitingCode.contains(branch.code)) {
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
        exclusion.enter(branch);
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

    private void checkLocks() {
        if (workflow != null) {
            checks.beforeOtherCodeRuns(workflow);
        }
    }

    void end(Branch branch) {
        if (branch.locks > 0) {
            throw abort.misuse(
                    "ends a signal, an update or a function of WorkflowContext.async that holds a lock (cure: unlock it in a finally block)");
        }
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
            after(outcome, () -> {
                if (exclusion.blocks(branch)) {
                    waiters.add(new Waiter(() -> true, branch));
                } else {
                    resume(branch);
                }
            });
            suspend(branch);
        }
    }

    /** The condition holds on return, because no other code runs after it was evaluated. */
    void waitUntil(BooleanSupplier condition) {
        checkMayWait();
        if (current.kind == Branch.Kind.RUN) {
            while (!holds(condition)) {
                checkLocks();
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
        BooleanSupplier isFree = () -> !isSaturated(
                branch.suspendedChildren,
                owner -> owner.lineage().anyMatch(each -> branch.equals(each.parent) && each.hasWaited));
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
                    "waits in a synchronized method or block, which would block its other branches (cure: WorkflowContext.newLock)");
        } else if (suspended == MAX_THREADS) {
            throw abort.misuse(
                    "has more than " + MAX_THREADS
                            + " functions of WorkflowContext.async, signals and updates that wait at a time (cure: start them in batches, or use child workflows)");
        }
        checkLocks();
        branch.hasWaited = true;
        branch.hasUnfinishedCleanup = branch.uncancellable > 0 || version.hasUnfinishedCleanup(CallStack.ofThread());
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
            if (holds(waiters.get(i).condition())
                    && !exclusion.blocks(waiters.get(i).branch())) {
                Branch branch = waiters.remove(i).branch();
                return () -> resume(branch);
            }
        }
        return ready.isEmpty() && exclusion.releaseUnlessBusy() ? nextReady() : ready.poll();
    }

    private void applyNextEvent() {
        boolean isFull = isRootThrottled || isSaturated(suspendedHandlers, Branch::belongsToHandler);
        if (!isFull && !backlog.isEmpty() && !isExcluded(backlog.element())) {
            receiver.receive(backlog.remove(), served++ < overtaken);
            return;
        }
        HistoryEvent event = dispatcher.nextEvent();
        while (!event.hasEventRaised()) {
            if (dispatcher.resolve(event)) {
                return;
            }
            event = dispatcher.nextEvent();
        }
        if (!Events.isCancellation(event) && (isFull || isExcluded(event))) {
            backlog.add(event);
        } else {
            receiver.receive(event, false);
        }
    }

    private boolean isExcluded(HistoryEvent raised) {
        return suspendedHandlers > 0 && receiver.isExclusive(raised) && exclusion.blocksOthers();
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
