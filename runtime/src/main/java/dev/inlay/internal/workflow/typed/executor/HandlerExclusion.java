package dev.inlay.internal.workflow.typed.executor;

import org.jspecify.annotations.Nullable;

/**
 * Lets one signal or update method run at a time, as if all were synchronized on one monitor. A method keeps it while it waits for its own
 * activities and children. It releases it when it waits for anything that another message may have to bring. Only for the code of the workflow.
 */
final class HandlerExclusion {

    private final ExecutorVersion version;
    private @Nullable Branch holder;

    HandlerExclusion(ExecutorVersion version) {
        this.version = version;
    }

    /** The branch begins or goes on. */
    void enter(Branch branch) {
        Branch handler = branch.exclusiveHandler();
        if (handler != null && (holder == null || holder.hasEnded || !awaitsOwnCall(holder))) {
            holder = handler;
        }
    }

    /** Whether a branch that could go on has to wait. */
    boolean blocks(Branch branch) {
        Branch handler = branch.exclusiveHandler();
        return handler != null && !handler.equals(holder) && blocksOthers();
    }

    /** For a handler that would begin or go on otherwise. */
    boolean blocksOthers() {
        Branch current = holder;
        return current != null && !current.hasEnded && !current.awaitsCondition && version.excludesHandlers();
    }

    /** When no branch can go on. Earlier, the holder may be between a result and its use. Returns whether this has released the monitor. */
    boolean releaseUnlessBusy() {
        if (holder == null || (!holder.hasEnded && awaitsOwnCall(holder))) {
            return false;
        }
        holder = null;
        return true;
    }

    private static boolean awaitsOwnCall(Branch branch) {
        return !branch.awaitsCondition
                && (!branch.calls.isEmpty()
                        || branch.children.stream().anyMatch(child -> child.isAwaited() && awaitsOwnCall(child)));
    }
}
