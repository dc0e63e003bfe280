package dev.inlay.spring.internal.runtime;

import dev.inlay.InlayRuntime;
import org.springframework.beans.factory.FactoryBean;

/**
 * Creates the bean for a client of a building block.
 *
 * @param <T> the client type
 */
final class BuildingBlockClientFactoryBean<T> implements FactoryBean<T> {

    private final Class<T> type;
    private final InlayRuntime runtime;

    BuildingBlockClientFactoryBean(Class<T> type, InlayRuntime runtime) {
        this.type = type;
        this.runtime = runtime;
    }

    @Override
    public T getObject() {
        return runtime.client(type);
    }

    @Override
    public Class<T> getObjectType() {
        return type;
    }
}
