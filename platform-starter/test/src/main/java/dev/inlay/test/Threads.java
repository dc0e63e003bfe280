package dev.inlay.test;

import java.lang.management.ManagementFactory;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.Future;
import java.util.concurrent.locks.LockSupport;

/** What other threads are doing. */
final class Threads {

    private Threads() {}

    /**
     * Whether a thread waits for a result that is not there yet, in Reactor's {@code block()} or for a future. Its state cannot tell:
     * it is also {@code WAITING} for the lock of a logger, and until it gets a processor after the result has arrived.
     */
    static boolean isBlocked(Thread thread) {
        if (thread.isInterrupted()) {
            return false;
        }
        Object blocker = LockSupport.getBlocker(thread);
        // First, because that of a CompletableFuture is also a future, which is never done.
        if (blocker instanceof ForkJoinPool.ManagedBlocker signaller) {
            return !signaller.isReleasable();
        }
        if (blocker instanceof Future<?> future) {
            return !future.isDone();
        }
        // The count of a latch is only public in the text of its synchronizer, whose format is documented.
        return blocker != null
                && blocker.getClass().getNestHost() == CountDownLatch.class
                && !blocker.toString().contains("State = 0");
    }

    /** Where a thread is, to be attached to an error. */
    static Throwable stack(Thread thread) {
        Throwable stack = new Throwable("the stack of the thread '" + thread.getName() + "'");
        stack.setStackTrace(thread.getStackTrace());
        return stack;
    }

    /** Whether a debugger may hold threads at breakpoints. */
    static boolean isDebugging() {
        return ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
                .anyMatch(argument -> argument.startsWith("-agentlib:jdwp"));
    }
}
