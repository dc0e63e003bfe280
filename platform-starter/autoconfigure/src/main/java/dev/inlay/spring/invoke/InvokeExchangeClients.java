package dev.inlay.spring.invoke;

/** A bean that creates clients for {@link InvokeExchange} interfaces which are not detected automatically. It is thread-safe. */
public interface InvokeExchangeClients {

    /**
     * Creates a client for an interface.
     *
     * @param <T> the type of the client
     * @param type the interface
     * @return the client
     * @throws IllegalArgumentException if the interface is not annotated with {@link InvokeExchange}
     */
    <T> T create(Class<T> type);
}
