package dev.inlay.state;

import dev.inlay.error.ErrorCode;
import dev.inlay.error.StateError;

/**
 * A transaction was rejected and has written nothing, because a key does not have its {@link ExpectedValue}. If an
 * earlier attempt had no reply, that attempt may have changed the value: see {@link
 * StateStore#transact(java.util.List, java.util.List)}.
 */
public final class UnexpectedValueException extends StateStoreException {

    private final String key;

    /** Creates the exception. */
    public UnexpectedValueException(ExpectedValue expected) {
        super(
                StateError.TRANSACTION,
                409,
                ErrorCode.GrpcStatus.ABORTED,
                "key " + expected.key()
                        + (expected.value() == null
                                ? " has a value (expected: none)"
                                : " does not have the expected value"),
                null);
        this.key = expected.key();
    }

    /** The key with its prefix. */
    public String key() {
        return key;
    }
}
