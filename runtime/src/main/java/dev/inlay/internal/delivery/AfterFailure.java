package dev.inlay.internal.delivery;

/** What becomes of an event whose handler has failed. */
public enum AfterFailure {

    /** The engine retries it. It stays in memory, with the later events of its key. */
    RETRY,

    /** The engine retries it, unless it holds too many such events: then it is postponed. */
    RETRY_OR_POSTPONE,

    /** It goes back to the source, with the later events of its key. */
    POSTPONE,

    /** The source has dealt with it, as by rejecting it. The next event of its key begins. */
    SKIP
}
