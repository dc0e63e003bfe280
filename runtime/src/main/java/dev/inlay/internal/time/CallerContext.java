package dev.inlay.internal.time;

import io.micrometer.context.ContextRegistry;
import io.micrometer.context.ContextSnapshot;
import io.micrometer.context.ContextSnapshotFactory;
import io.micrometer.context.ThreadLocalAccessor;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.MDC;
import reactor.core.publisher.Operators;
import reactor.util.context.Context;
import reactor.util.context.ContextView;

/**
 * Carries the thread-bound values of a caller to the code that runs for it, in the Reactor context of the call: the MDC, and all that
 * has an accessor in Micrometer's {@link ContextRegistry}, such as the observation and Spring Security's context.
 */
public final class CallerContext {

    private static final ContextRegistry ACCESSORS = ContextRegistry.getInstance();

    private static final ContextSnapshotFactory SNAPSHOTS =
            ContextSnapshotFactory.builder().contextRegistry(ACCESSORS).build();

    private static final ThreadLocal<Boolean> IS_RESTORED = ThreadLocal.withInitial(() -> false);

    private CallerContext() {}

    /** Has no accessor in the registry, where it would change what automatic propagation does in the whole application. */
    private record Mdc(Map<String, String> values) {}

    /** Loads the accessors from the class path, which must not happen on an event loop. */
    public static void load() {
        // The initializer of this class does it.
    }

    /** Adds the values of this thread. Those of the context have precedence: it belongs to the call, which the thread may not. */
    public static Context capture(Context context) {
        Context captured = context;
        for (ThreadLocalAccessor<?> accessor : ACCESSORS.getThreadLocalAccessors()) {
            Object value = context.hasKey(accessor.key()) ? null : accessor.getValue();
            if (value != null) {
                captured = captured.put(accessor.key(), value);
            }
        }
        Map<String, String> mdc = MDC.getCopyOfContextMap();
        return mdc == null || mdc.isEmpty() || context.hasKey(Mdc.class)
                ? captured
                : captured.put(Mdc.class, new Mdc(mdc));
    }

    /** For work that no thread has called. */
    public static Context withMdc(Context context, Map<String, String> values) {
        return context.put(Mdc.class, new Mdc(values));
    }

    /** Adds a value to the MDC of a context, unless that has the key. */
    public static Context addMdc(Context context, String key, String value) {
        Mdc known = context.getOrDefault(Mdc.class, null);
        Map<String, String> values = new HashMap<>(known == null ? Map.of() : known.values());
        values.putIfAbsent(key, value);
        return withMdc(context, values);
    }

    /** Adds a scope that is open on a thread while that has the values of the context. */
    public static Context withScope(Context context, Supplier<AutoCloseable> scope) {
        return context.put(Scopes.class, new Scopes(context.getOrDefault(Scopes.class, null), scope));
    }

    private record Scopes(@Nullable Scopes outer, Supplier<AutoCloseable> own) {}

    /** Binds the values of a context to this thread, until the result is closed on it. */
    public static Scope restore(ContextView context) {
        return new Scope(context);
    }

    /** Whether this thread belongs to a caller for the moment, even if it is an event loop. */
    static boolean isRestored() {
        return IS_RESTORED.get();
    }

    /** Gives a thread its previous values back. */
    public static final class Scope implements AutoCloseable {

        private final boolean wasRestored = IS_RESTORED.get();
        private final @Nullable Map<String, String> previousMdc = MDC.getCopyOfContextMap();
        private final ContextSnapshot.Scope values;
        private @Nullable Deque<AutoCloseable> opened;

        private Scope(ContextView context) {
            // First, because the observation writes the ids of its span into the MDC.
            Mdc mdc = context.getOrDefault(Mdc.class, null);
            if (mdc != null) {
                MDC.setContextMap(mdc.values());
            }
            try {
                values = SNAPSHOTS.setThreadLocalsFrom(context);
            } catch (RuntimeException | Error e) {
                resetMdc();
                throw e;
            }
            IS_RESTORED.set(true);
            try {
                open(context.getOrDefault(Scopes.class, null));
            } catch (RuntimeException | Error e) {
                close();
                throw e;
            }
        }

        private void open(@Nullable Scopes scopes) {
            if (scopes != null) {
                open(scopes.outer());
                if (opened == null) {
                    opened = new ArrayDeque<>(2);
                }
                opened.push(scopes.own().get());
            }
        }

        private void closeOpened() {
            while (opened != null && !opened.isEmpty()) {
                try {
                    opened.pop().close();
                } catch (Exception e) {
                    Operators.onErrorDropped(e, Context.empty());
                }
            }
        }

        @Override
        public void close() {
            try {
                closeOpened();
                values.close();
            } finally {
                IS_RESTORED.set(wasRestored);
                resetMdc();
            }
        }

        private void resetMdc() {
            if (previousMdc == null || previousMdc.isEmpty()) {
                MDC.clear();
            } else {
                MDC.setContextMap(previousMdc);
            }
        }
    }
}
