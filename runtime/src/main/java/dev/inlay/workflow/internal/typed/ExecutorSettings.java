package dev.inlay.workflow.internal.typed;

import org.jspecify.annotations.Nullable;

/**
 * The rules of the executor that an application chooses. Each is null if its property is not set, and then the old default warns.
 *
 * @param exclusiveHandlers {@code inlay.workflows.exclusive-handlers}
 * @param strictRuns {@code inlay.workflows.strict-runs}
 */
public record ExecutorSettings(
        @Nullable Boolean exclusiveHandlers, @Nullable Boolean strictRuns) {

    public static final ExecutorSettings UNSET = new ExecutorSettings(null, null);

    public boolean excludesHandlers() {
        return Boolean.TRUE.equals(exclusiveHandlers);
    }

    public boolean isStrict() {
        return Boolean.TRUE.equals(strictRuns);
    }
}
