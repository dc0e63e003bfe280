package dev.inlay.internal.block;

/** Finds the clients of building blocks by their types. Thread-safe. */
public interface BlockClients {

    /**
     * The client of this type.
     *
     * @throws IllegalArgumentException if no building block has one
     */
    <T> T client(Class<T> type);

    /** Has only this client. */
    static BlockClients of(Object only) {
        return new BlockClients() {
            @Override
            public <T> T client(Class<T> type) {
                return type.cast(only);
            }
        };
    }
}
