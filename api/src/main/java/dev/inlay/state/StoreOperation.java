package dev.inlay.state;

import org.jspecify.annotations.Nullable;

/** A write or delete request to a store. */
public sealed interface StoreOperation permits StoreSet, StoreDelete {

    /** The key with its prefix. */
    String key();

    /** The ETag that the current value must have; null for any. Never empty. */
    @Nullable String etag();

    /** Whether the first or the last write wins. */
    Concurrency concurrency();
}
