package dev.inlay.state;

/** A write or a deletion that is part of a {@link StateClient#transaction(java.util.List)}. */
public sealed interface StateOperation {

    /** {@return the key that this operation writes or deletes} */
    String key();

    /**
     * An operation that inserts a value or replaces the existing one.
     *
     * @param key the key, which must not be empty or contain {@code ||}
     * @param value the value, which is stored as JSON unless it is a {@code byte[]}
     * @param options the options of this operation. If its condition does not hold, the whole transaction fails
     */
    record Upsert(String key, Object value, StateOptions options) implements StateOperation {}

    /**
     * An operation that deletes the value of a key.
     *
     * @param key the key, which must not be empty or contain {@code ||}
     * @param options the options of this operation. If its condition does not hold, the whole transaction fails
     */
    record Delete(String key, StateOptions options) implements StateOperation {}

    /**
     * Creates an operation that inserts a value or replaces the existing one.
     *
     * @param key the key, which must not be empty or contain {@code ||}
     * @param value the value, which is stored as JSON unless it is a {@code byte[]}
     * @return the operation
     */
    static StateOperation upsert(String key, Object value) {
        return new Upsert(key, value, StateOptions.DEFAULT);
    }

    /**
     * Creates an operation that inserts a value or replaces the existing one.
     *
     * @param key the key, which must not be empty or contain {@code ||}
     * @param value the value, which is stored as JSON unless it is a {@code byte[]}
     * @param options the options of this operation. If its condition does not hold, the whole transaction fails
     * @return the operation
     */
    static StateOperation upsert(String key, Object value, StateOptions options) {
        return new Upsert(key, value, options);
    }

    /**
     * Creates an operation that deletes the value of a key.
     *
     * @param key the key, which must not be empty or contain {@code ||}
     * @return the operation
     */
    static StateOperation delete(String key) {
        return new Delete(key, StateOptions.DEFAULT);
    }

    /**
     * Creates an operation that deletes the value of a key.
     *
     * @param key the key, which must not be empty or contain {@code ||}
     * @param options the options of this operation. If its condition does not hold, the whole transaction fails
     * @return the operation
     */
    static StateOperation delete(String key, StateOptions options) {
        return new Delete(key, options);
    }
}
