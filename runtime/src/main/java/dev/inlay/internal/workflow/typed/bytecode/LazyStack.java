package dev.inlay.internal.workflow.typed.bytecode;

import java.lang.reflect.Method;
import org.jspecify.annotations.Nullable;

/**
 * The {@link CallStack} of a proxy's call, which is taken when it is first needed, because most calls are never cancelled. That must be on the
 * thread of the call, before it has returned and while no other workflow code is on the stack.
 */
public final class LazyStack {

    private final Method called;
    private @Nullable CallStack stack;

    public LazyStack(Method called) {
        this.called = called;
    }

    public CallStack get() {
        if (stack == null) {
            stack = CallStack.ofProxy(called);
        }
        return stack;
    }
}
