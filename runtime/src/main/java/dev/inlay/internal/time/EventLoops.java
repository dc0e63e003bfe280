package dev.inlay.internal.time;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.Method;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;
import reactor.core.Exceptions;

/** Recognizes the threads of Netty, which only some applications have: those with the network module, Redis or WebFlux. */
public final class EventLoops {

    /** Null without Netty. */
    private static final @Nullable Class<?> THREAD = threadClass();

    private EventLoops() {}

    private static @Nullable Class<?> threadClass() {
        try {
            return Class.forName(
                    "io.netty.util.concurrent.FastThreadLocalThread", false, EventLoops.class.getClassLoader());
        } catch (ClassNotFoundException withoutNetty) {
            return null;
        }
    }

    /** Whether Netty has created this thread. */
    static boolean isCurrentThread() {
        return THREAD != null && THREAD.isInstance(Thread.currentThread());
    }

    /** The event loop of this thread; null if it has none. */
    public static @Nullable Executor current() {
        return isCurrentThread() ? CurrentLoop.get() : null;
    }

    /** Loaded only on a thread of Netty, because it initializes Netty. */
    private static final class CurrentLoop {

        private static final MethodHandle CURRENT_EXECUTOR = find();

        private static MethodHandle find() {
            try {
                Method method = Class.forName("io.netty.util.internal.ThreadExecutorMap")
                        .getMethod("currentExecutor");
                return MethodHandles.publicLookup().unreflect(method).asType(MethodType.methodType(Executor.class));
            } catch (ReflectiveOperationException e) {
                throw new LinkageError("this version of Netty does not tell the event loop of a thread", e);
            }
        }

        static @Nullable Executor get() {
            try {
                return (Executor) CURRENT_EXECUTOR.invokeExact();
            } catch (Throwable e) {
                throw Exceptions.propagate(e);
            }
        }
    }
}
