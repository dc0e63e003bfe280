package dev.inlay.state;

/**
 * An optional feature of a state store. The compatibility kit tests the features that a store declares. The names are
 * those of Dapr's metadata API.
 */
public enum StateFeature {
    /** Each value has an ETag, which writes can require. */
    ETAG,
    /** Several operations can be executed atomically. */
    TRANSACTIONAL,
    /** Values can expire. */
    TTL,
    /** All keys with the same prefix can be deleted at once. */
    DELETE_WITH_PREFIX,
    /** Keys can be listed by a pattern. */
    KEYS_LIKE,
    /** Values can be found by their content. */
    QUERY_API
}
