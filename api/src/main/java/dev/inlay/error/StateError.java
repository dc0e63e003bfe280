package dev.inlay.error;

/** The errors of state. */
public enum StateError implements ErrorCode {
    /**
     * The application has no state store.
     *
     * <p>See which components are loaded:
     *
     * <pre>{@code curl localhost:3500/v1.0/metadata}</pre>
     *
     * <p>If yours is missing, check that {@code --resources-path} (starter: {@code inlay.resources-paths}) names the
     * folder of its manifest, and that {@code scopes} in the manifest is empty or lists the app id.
     *
     * <p>With the starter, a deployed application has a default store only if the class of a bean shows that it stores something. If
     * it gets its clients in another way, set {@code inlay.cluster.store}: see {@code docs/starter.md}.
     */
    STORE_NOT_CONFIGURED(
            "ERR_STATE_STORE_NOT_CONFIGURED",
            Category.STATE,
            500,
            GrpcStatus.FAILED_PRECONDITION,
            "state store %s is not configured",
            Reason.of("DAPR_STATE_NOT_CONFIGURED", Reason.APP_ID)),
    /**
     * The application has state stores, but none of this name.
     *
     * <p>Compare the name with those of the loaded components:
     *
     * <pre>{@code curl localhost:3500/v1.0/metadata}</pre>
     *
     * <p>If the store is missing there, look at {@code scopes} in its manifest: it must be empty or list the app id.
     */
    STORE_NOT_FOUND(
            "ERR_STATE_STORE_NOT_FOUND",
            Category.STATE,
            400,
            GrpcStatus.INVALID_ARGUMENT,
            "state store %s is not found",
            Reason.of("DAPR_STATE_NOT_FOUND", Reason.APP_ID)),
    /**
     * The state store cannot execute several operations as one transaction.
     *
     * <p>Use a store with the capability {@code TRANSACTIONAL}, such as {@code state.redis} or {@code state.sqlite}, or
     * write the keys one by one. The capabilities of each store are shown by
     *
     * <pre>{@code curl localhost:3500/v1.0/metadata}</pre>
     */
    STORE_NOT_TRANSACTIONAL(
            "ERR_STATE_STORE_NOT_SUPPORTED",
            Category.STATE,
            500,
            GrpcStatus.UNIMPLEMENTED,
            "state store %s doesn't support transactions",
            Reason.of("DAPR_STATE_TRANSACTIONS_NOT_SUPPORTED")),
    /**
     * The state store cannot search by the content of values.
     *
     * <p>Read values by their keys, or use a store that can search: version 1 of {@code state.postgresql}, or
     * {@code state.mongodb}.
     */
    STORE_NOT_QUERYABLE(
            "ERR_STATE_STORE_NOT_SUPPORTED",
            Category.STATE,
            500,
            GrpcStatus.INTERNAL,
            "state store does not support querying",
            Reason.of("DAPR_STATE_QUERYING_NOT_SUPPORTED")),
    /**
     * The transaction has more operations than the state store accepts in one.
     *
     * <p>Split the transaction: the text names the limit.
     */
    STORE_TOO_MANY_TRANSACTIONS(
            "ERR_STATE_STORE_TOO_MANY_TRANSACTIONS",
            Category.STATE,
            400,
            GrpcStatus.INVALID_ARGUMENT,
            "the transaction contains %d operations, which is more than what the state store supports: %d",
            Reason.of("DAPR_STATE_TOO_MANY_TRANSACTIONS")),
    /**
     * The key contains {@code ||}, which separates the key from its prefix in the store.
     *
     * <p>Use another separator in the key, such as {@code |} or {@code :}.
     */
    ILLEGAL_KEY(
            "ERR_MALFORMED_REQUEST",
            Category.STATE,
            400,
            GrpcStatus.INVALID_ARGUMENT,
            "input key/keyPrefix '%s' can't contain '||'",
            Reason.of("DAPR_STATE_ILLEGAL_KEY")),
    /**
     * A state request is incomplete, for example because an item has no key.
     *
     * <p>Correct the part of the request that the text names.
     */
    MALFORMED("ERR_MALFORMED_REQUEST", Category.STATE, 400, GrpcStatus.INVALID_ARGUMENT, "%s"),
    /**
     * A transaction contains an operation that is neither {@code upsert} nor {@code delete}.
     *
     * <p>Set {@code operation} to {@code upsert} or {@code delete}, in lower case.
     */
    UNKNOWN_OPERATION(
            "ERR_NOT_SUPPORTED_STATE_OPERATION",
            Category.STATE,
            400,
            GrpcStatus.UNIMPLEMENTED,
            "operation type %s not supported"),
    /**
     * The state store could not be read.
     *
     * <p>The end of the text is the message of the store's driver. If it says that the store cannot be reached, check
     * the address in the component's manifest, and that the store runs; the same request succeeds once it recovers.
     */
    GET("ERR_STATE_GET", Category.STATE, 500, GrpcStatus.INTERNAL, "fail to get %s from state store %s: %s"),
    /**
     * The value was not written. With status 409 (gRPC {@code ABORTED}) another writer was faster, or the value exists
     * already. With status 400 the ETag is not one of this store.
     *
     * <p>With status 409, read the value again, reapply your change, and save it with the new ETag. Otherwise the
     * end of the text is the message of the store's driver: check the address in the component's manifest, and that the
     * store runs and has room.
     */
    SAVE("ERR_STATE_SAVE", Category.STATE, 500, GrpcStatus.INTERNAL, "failed saving state in state store %s: %s"),
    /**
     * The value was not deleted. With status 409 (gRPC {@code ABORTED}) another writer has changed it since you read
     * it.
     *
     * <p>With status 409, read the value again and decide whether it is still to be deleted. Otherwise the end of the
     * text is the message of the store's driver: check the address in the component's manifest, and that the store
     * runs.
     */
    DELETE("ERR_STATE_DELETE", Category.STATE, 500, GrpcStatus.INTERNAL, "failed deleting state with key %s: %s"),
    /**
     * None of the keys could be read.
     *
     * <p>The end of the text is the message of the store's driver: check the address in the component's manifest, and
     * that the store runs.
     */
    BULK_GET(
            "ERR_STATE_BULK_GET",
            Category.STATE,
            500,
            GrpcStatus.INTERNAL,
            "failed getting states in bulk from state store %s: %s"),
    /**
     * The transaction was not executed; nothing of it was written. With status 409 (gRPC {@code ABORTED}) an ETag in it
     * was out of date.
     *
     * <p>With status 409, read the values again and retry the transaction with their new ETags. Otherwise the end of
     * the text is the message of the store's driver: check the address in the component's manifest, and that the store
     * runs.
     */
    TRANSACTION(
            "ERR_STATE_TRANSACTION",
            Category.STATE,
            500,
            GrpcStatus.INTERNAL,
            "error while executing state transaction: %s"),
    /**
     * A write with an ETag, or one that must be the first, was sent to the store, and the connection broke before the
     * reply. The value may or may not have been written.
     *
     * <p>Read the value. If it is the one you wrote, there is nothing to do. Otherwise reapply your change and
     * save it with the new ETag. In Java this is a {@code StateOutcomeUnknownException}; {@code docs/state.md} explains
     * when it occurs.
     */
    OUTCOME_UNKNOWN(
            "ERR_STATE_OUTCOME_UNKNOWN",
            Category.STATE,
            500,
            GrpcStatus.INTERNAL,
            "%s",
            Reason.of("INLAY_STATE_OUTCOME_UNKNOWN")),
    /**
     * The search failed.
     *
     * <p>The end of the text is the message of the store, which names the part of the query that it cannot execute.
     */
    QUERY(
            "ERR_STATE_QUERY",
            Category.STATE,
            500,
            GrpcStatus.INTERNAL,
            "state store %s query failed: %s",
            Reason.of("DAPR_STATE_QUERY_FAILED"));

    private final Row row;

    StateError(String code, Category category, int httpStatus, GrpcStatus grpcStatus, String text) {
        this.row = new Row(code, category, httpStatus, grpcStatus, text, null);
    }

    StateError(String code, Category category, int httpStatus, GrpcStatus grpcStatus, String text, Reason reason) {
        this.row = new Row(code, category, httpStatus, grpcStatus, text, reason);
    }

    @Override
    public Row row() {
        return row;
    }
}
