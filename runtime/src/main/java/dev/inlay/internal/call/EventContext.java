package dev.inlay.internal.call;

/** The client of a runtime that says what published events carry of their caller's context. */
public interface EventContext {

    /** To be called before events are published. */
    void store(StoredContext context);
}
