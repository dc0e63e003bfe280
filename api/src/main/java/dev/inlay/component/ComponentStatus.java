package dev.inlay.component;

import org.jspecify.annotations.Nullable;

/**
 * The status of a component.
 *
 * @param name its name
 * @param displayName its name with type and version
 * @param state its state
 * @param problem the message of the last failure; null if there is none. A component that is ready has one if its
 *     manifest was changed and the new version cannot be used
 */
public record ComponentStatus(
        String name,
        String displayName,
        State state,
        @Nullable String problem) {

    /** Adds the problem of the component's new version, if that has failed. */
    public ComponentStatus withChangedManifest(@Nullable ComponentStatus changed) {
        return changed == null || changed.state() != State.FAILED
                ? this
                : new ComponentStatus(
                        name,
                        displayName,
                        state,
                        "its manifest has changed to " + changed.displayName() + ", which cannot be used: "
                                + changed.problem() + "; it runs on as it was");
    }

    /** The states of a component. */
    public enum State {
        /** Waits for its secret store. */
        WAITING,
        /** Connects. */
        INITIALIZING,
        /** It accepts calls. */
        READY,
        /** Its initialization failed or its manifest is invalid. The application runs without it. */
        FAILED,
        /** It has been closed. */
        CLOSED
    }
}
