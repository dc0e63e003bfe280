package dev.inlay.spring.internal.invoke;

import dev.inlay.spring.invoke.InvokeExchange;
import dev.inlay.spring.invoke.InvokeExchangeClients;
import org.springframework.beans.factory.FactoryBean;

/**
 * Creates the bean for an {@link InvokeExchange} interface.
 *
 * @param <T> the interface
 */
public final class InvokeExchangeFactoryBean<T> implements FactoryBean<T> {

    private final Class<T> type;
    private final InvokeExchangeClients clients;

    /** Called by Spring. */
    public InvokeExchangeFactoryBean(Class<T> type, InvokeExchangeClients clients) {
        this.type = type;
        this.clients = clients;
    }

    @Override
    public T getObject() {
        return clients.create(type);
    }

    @Override
    public Class<T> getObjectType() {
        return type;
    }
}
