package dev.inlay.internal.actor.typed;

import dev.inlay.message.MessageHeaders;
import org.jspecify.annotations.Nullable;
import reactor.util.context.Context;
import reactor.util.context.ContextView;

/**
 * What a call of an actor knows about the one that it is made from. It is in Reactor's context, and while a method runs that knows
 * no context, also on its thread.
 */
final class CallContext {

    /** Identifies a chain of calls, so that a reentrant actor recognises its own. Dapr's name. */
    private static final String CHAIN_HEADER = "Dapr-Reentrancy-Id";

    /** Names the turns that wait for a call, so that the runtime recognizes a cycle. */
    private static final String TURN_HEADER = "Inlay-Actor-Turn";

    private static final ThreadLocal<@Nullable Chain> CURRENT_CHAIN = new ThreadLocal<>();

    /**
     * The headers that a call passes on to the calls that it makes.
     *
     * @param id null if no reentrant actor is among the callers
     * @param turns null if the runtime has not named the turn
     */
    record Chain(@Nullable String id, @Nullable String turns) {}

    private CallContext() {}

    /** The chain of a request. */
    static Chain chain(MessageHeaders headers) {
        return new Chain(headers.first(CHAIN_HEADER), headers.first(TURN_HEADER));
    }

    /** Adds the chain that a new call belongs to. */
    static MessageHeaders addChain(MessageHeaders headers, ContextView context) {
        Chain inherited = chain(context);
        Chain chain = inherited == null ? CURRENT_CHAIN.get() : inherited;
        if (chain == null) {
            return headers;
        }
        MessageHeaders.Builder all = headers.toBuilder();
        if (chain.id() != null) {
            all.set(CHAIN_HEADER, chain.id());
        }
        // A method that only subscribes to a call does not wait for it, so that call may come back to the actor.
        if (chain.turns() != null && (inherited != null || isMethodBlocking())) {
            all.set(TURN_HEADER, chain.turns());
        }
        return all.build();
    }

    /** Whether the method on this thread has subscribed by {@code block}. Reactor tells that to a publisher in no other way. */
    private static boolean isMethodBlocking() {
        return StackWalker.getInstance()
                .walk(frames -> frames.takeWhile(frame -> !frame.getMethodName().equals("runInChain"))
                        .anyMatch(frame -> frame.getMethodName().startsWith("block")
                                && frame.getClassName().startsWith("reactor.core.publisher.")));
    }

    static Context withChain(Context context, Chain chain) {
        return context.put(Chain.class, chain);
    }

    /** The chain in a context; null if there is none. */
    static @Nullable Chain chain(ContextView context) {
        return context.getOrDefault(Chain.class, null);
    }

    /** Code that may throw anything. */
    @FunctionalInterface
    interface Code {
        @Nullable Object run() throws Throwable;
    }

    /** Runs code whose calls belong to a chain. */
    static @Nullable Object runInChain(@Nullable Chain chain, Code code) throws Exception {
        Chain outer = CURRENT_CHAIN.get();
        CURRENT_CHAIN.set(chain);
        try {
            return code.run();
        } catch (Exception | Error e) {
            throw e;
        } catch (Throwable e) {
            throw new IllegalStateException(e);
        } finally {
            if (outer == null) {
                CURRENT_CHAIN.remove();
            } else {
                CURRENT_CHAIN.set(outer);
            }
        }
    }
}
