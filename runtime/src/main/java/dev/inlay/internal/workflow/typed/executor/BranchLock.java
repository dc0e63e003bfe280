package dev.inlay.internal.workflow.typed.executor;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.Lock;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The lock of {@code WorkflowContext.newLock}. It follows from the order of the branches, so a history needs nothing of it. */
final class BranchLock implements Lock {

    private final Flow flow;
    private final Branches branches;
    private final Waits waits;
    private final Deque<Branch> waiting = new ArrayDeque<>(0);
    private @Nullable Branch owner;
    private int holds;

    BranchLock(Flow flow, Branches branches, Waits waits) {
        this.flow = flow;
        this.branches = branches;
        this.waits = waits;
    }

    @Override
    public void lock() {
        acquire(isFree -> {
            waits.until(isFree);
            return true;
        });
    }

    @Override
    public void lockInterruptibly() {
        lock();
    }

    @Override
    public boolean tryLock() {
        return acquire(isFree -> false);
    }

    @Override
    public boolean tryLock(long time, TimeUnit unit) {
        return acquire(isFree -> time > 0 && waits.until(Duration.ofNanos(unit.toNanos(time)), isFree, false));
    }

    /** @param wait returns whether its condition holds */
    private boolean acquire(Predicate<BooleanSupplier> wait) {
        flow.beforeChange();
        Branch branch = branches.current();
        if (!branch.equals(owner) && (owner != null || !waiting.isEmpty())) {
            waiting.add(branch);
            try {
                if (!wait.test(() -> owner == null && branch.equals(waiting.peek()))) {
                    return false;
                }
            } finally {
                waiting.remove(branch);
            }
        }
        owner = branch;
        holds++;
        branch.locks++;
        return true;
    }

    @Override
    public void unlock() {
        flow.beforeChange();
        Branch branch = branches.current();
        if (!branch.equals(owner)) {
            throw flow.misuse(
                    "unlocks a lock that it does not hold (cure: lock before the try, and unlock in the same method or function)");
        }
        branch.locks--;
        if (--holds == 0) {
            owner = null;
        }
    }

    @Override
    public Condition newCondition() {
        flow.checkThread();
        throw flow.misuse("calls newCondition of a lock (cure: unlock it, and call WorkflowContext.await)");
    }
}
