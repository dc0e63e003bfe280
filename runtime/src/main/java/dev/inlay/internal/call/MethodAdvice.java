package dev.inlay.internal.call;

import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import reactor.core.scheduler.Scheduler;

/** The parts of the advice around a method that its caller must know of. Thread-safe. */
public interface MethodAdvice {

    /** Surrounds the rest of a call. */
    @FunctionalInterface
    interface Around {
        @Nullable Object apply(Callable<@Nullable Object> rest) throws Exception;
    }

    /** Whether the method asks to run on an executor of the application. */
    boolean isAsync();

    /** That executor. In its tasks, a call of the method is synchronous. Null if the bean has no such advice. May block. */
    @Nullable Scheduler executor(Object bean);

    /** Makes a call of the method on this thread, with an addition just outside of its transaction advice. */
    @Nullable Object callWith(Around addition, Object bean, Callable<@Nullable Object> call) throws Exception;

    /** Makes a call of the method on this thread, and reports its success to its {@link RunTransactions} before the commit. */
    default @Nullable Object callReportingSuccess(Object bean, Callable<@Nullable Object> call) throws Exception {
        return call.call();
    }
}
