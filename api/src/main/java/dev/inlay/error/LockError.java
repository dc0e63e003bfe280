package dev.inlay.error;

/** The errors of locks. */
public enum LockError implements ErrorCode {
    /**
     * The application has no lock store.
     *
     * <p>Add a component of type {@code lock.redis}, {@code lock.postgresql} or {@code lock.sqlite}: see {@code docs/locks.md}. In
     * Kubernetes the starter has no lock store in a file, because it would not exclude other pods.
     */
    STORE_NOT_CONFIGURED(
            "ERR_LOCK_STORE_NOT_CONFIGURED",
            Category.LOCK,
            500,
            GrpcStatus.FAILED_PRECONDITION,
            "lock store is not configured"),
    /**
     * The request for a lock does not say after how many seconds the lock expires.
     *
     * <p>Set {@code expiryInSeconds} in the body to 1 or more.
     */
    EXPIRY_NOT_POSITIVE(
            "ERR_MALFORMED_REQUEST",
            Category.LOCK,
            400,
            GrpcStatus.INVALID_ARGUMENT,
            "ExpiryInSeconds is not positive in lock store %s"),
    /**
     * The request does not say what to lock.
     *
     * <p>Set {@code resourceId} in the body.
     */
    RESOURCE_EMPTY(
            "ERR_MALFORMED_REQUEST",
            Category.LOCK,
            400,
            GrpcStatus.INVALID_ARGUMENT,
            "ResourceId is empty in lock store %s"),
    /**
     * The request does not say who holds the lock.
     *
     * <p>Set {@code lockOwner} in the body to a text that no other holder uses, such as a UUID.
     */
    OWNER_EMPTY(
            "ERR_MALFORMED_REQUEST",
            Category.LOCK,
            400,
            GrpcStatus.INVALID_ARGUMENT,
            "LockOwner is empty in lock store %s"),
    /**
     * The resource or the owner of a lock is too long, or has characters that not every store can keep.
     *
     * <p>Use a hash or an encoding of the name.
     */
    NAME_INVALID(
            "ERR_MALFORMED_REQUEST",
            Category.LOCK,
            400,
            GrpcStatus.INVALID_ARGUMENT,
            "%s is invalid in lock store %s (expected: at most %s bytes of valid Unicode without NUL characters)"),
    /**
     * The application has lock stores, but none of this name.
     *
     * <p>Compare the name with those of the loaded components. {@code LockClient} uses {@code lockstore} unless {@code store(name)}
     * selects another one.
     */
    STORE_NOT_FOUND(
            "ERR_LOCK_STORE_NOT_FOUND", Category.LOCK, 400, GrpcStatus.INVALID_ARGUMENT, "lock store %s not found"),
    /**
     * The store could not be asked for the lock.
     *
     * <p>The end of the text is the cause. If only the response was lost, the lock is held until it expires or its owner releases it.
     */
    TRY_LOCK("ERR_TRY_LOCK", Category.LOCK, 500, GrpcStatus.INTERNAL, "failed to try acquiring lock: %s"),
    /**
     * The lock could not be released.
     *
     * <p>The end of the text is the cause. Retry, or let the lock expire.
     */
    UNLOCK("ERR_UNLOCK", Category.LOCK, 500, GrpcStatus.INTERNAL, "failed to release lock: %s"),
    /**
     * Others held the lock for as long as {@code LockClient} waited for it.
     *
     * <p>Retry later, or wait longer. Locks are not reentrant: a holder that asks again waits for itself.
     */
    TIMEOUT(
            "ERR_LOCK_TIMEOUT",
            Category.LOCK,
            409,
            GrpcStatus.ABORTED,
            "the lock '%s' of lock store %s was not free within %s ms"),
    /**
     * Another holder may have had the lock during a part of the work, which may have had effects.
     *
     * <p>The lease was not renewed in time, or the store has lost its data. Choose a lease that is longer than pauses of the process and
     * outages of the store, and check the fencing token: see {@code docs/locks.md}.
     */
    LOST("ERR_LOCK_LOST", Category.LOCK, 409, GrpcStatus.ABORTED, "the lock '%s' was lost before the work had ended");

    private final Row row;

    LockError(String code, Category category, int httpStatus, GrpcStatus grpcStatus, String text) {
        this.row = new Row(code, category, httpStatus, grpcStatus, text, null);
    }

    @Override
    public Row row() {
        return row;
    }
}
