package dev.inlay.state;

/**
 * The rule that decides a write without an ETag when the key already has a value. If a write has an ETag, that ETag
 * must match under any rule.
 *
 * @see StateOptions#ifAbsent()
 */
public enum Concurrency {
    /** No rule is chosen, which has the same effect as {@link #LAST_WRITE}. */
    UNSPECIFIED,
    /** The first write wins: a write without an ETag fails if the key already has a value. */
    FIRST_WRITE,
    /** The last write wins: a write without an ETag replaces any value. */
    LAST_WRITE
}
