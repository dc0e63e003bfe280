package dev.inlay.internal.contract;

import java.util.Locale;

/** The kinds of things that an application stores or handles. Their {@linkplain #label labels} are stored. */
public enum WorkKind {
    TASK,
    JOB,
    SCHEDULE,
    LISTENER,
    ACTOR,
    ACTOR_STATE,
    REMINDER,
    WORKFLOW,
    SIGNAL,
    UPDATE,
    ACTIVITY,
    /** A type that a workflow passes to {@code WorkflowContext.once}. */
    WORKFLOW_VALUE,
    /** A type as which a bean reads state. Only the file of a test has this kind and the next. */
    STATE,
    /** The class of a repository, named by its key space. */
    ENTITY;

    /** One word, as {@code actor-state}. */
    public String label() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Whether its values come from code that is deployed on its own, and may have more than the reader wants. */
    boolean readsInPart() {
        return this == LISTENER;
    }

    /** Whether a caller gets a failure while a value is not read. Other work just runs later. */
    boolean failsCalls() {
        return this == ACTOR_STATE || this == STATE || this == ENTITY;
    }
}
