package dev.inlay.spring.internal.data;

import dev.inlay.InlayRuntime;
import dev.inlay.codec.JsonCodec;
import dev.inlay.internal.contract.Contracts;
import dev.inlay.internal.state.TransactionalClients;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.core.env.Environment;
import org.springframework.data.repository.Repository;
import org.springframework.data.repository.core.support.AbstractRepositoryMetadata;
import org.springframework.data.repository.core.support.RepositoryFactoryBeanSupport;
import org.springframework.data.repository.core.support.RepositoryFactorySupport;

/** Creates the bean of one repository. */
public final class StateRepositoryFactoryBean<R extends Repository<T, I>, T, I>
        extends RepositoryFactoryBeanSupport<R, T, I> {

    private String store = "";
    private @Nullable BeanFactory beans;

    StateRepositoryFactoryBean(Class<? extends R> repositoryInterface) {
        super(repositoryInterface);
    }

    public void setStore(String store) {
        this.store = store;
    }

    @Override
    public void setBeanFactory(BeanFactory beanFactory) {
        super.setBeanFactory(beanFactory);
        this.beans = beanFactory;
    }

    @Override
    protected RepositoryFactorySupport createRepositoryFactory() {
        BeanFactory factory = Objects.requireNonNull(beans);
        InlayRuntime runtime = factory.getBean(InlayRuntime.class);
        String given = factory.getBean(Environment.class).resolveRequiredPlaceholders(store);
        String name = given.isEmpty() ? runtime.state().storeName() : given;
        TransactionalClients joining =
                factory.getBeanProvider(TransactionalClients.class).getIfAvailable();
        BlockingStore calls = joining == null
                ? new BlockingStore(runtime, name)
                : new BlockingStore(joining.typed(), joining.raw(), name);
        StateRepositoryFactory repositories = new StateRepositoryFactory(calls, factory.getBean(JsonCodec.class));
        runtime.client(Contracts.class)
                .describe(repositories.declaration(
                        AbstractRepositoryMetadata.getMetadata(getObjectType()).getDomainType()));
        return repositories;
    }
}
