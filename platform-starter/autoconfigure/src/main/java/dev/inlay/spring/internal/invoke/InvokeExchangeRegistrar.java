package dev.inlay.spring.internal.invoke;

import dev.inlay.spring.internal.AnnotatedTypes;
import dev.inlay.spring.invoke.InvokeExchange;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.FactoryBean;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.support.AbstractBeanDefinition;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.context.annotation.ImportBeanDefinitionRegistrar;
import org.springframework.core.ResolvableType;
import org.springframework.core.env.Environment;
import org.springframework.core.io.ResourceLoader;
import org.springframework.core.type.AnnotationMetadata;

/** Detects the {@link InvokeExchange} interfaces of the application and registers a bean for each of them. */
public final class InvokeExchangeRegistrar implements ImportBeanDefinitionRegistrar {

    private static final Logger LOG = LoggerFactory.getLogger(InvokeExchangeRegistrar.class);

    private final BeanFactory beanFactory;
    private final AnnotatedTypes types;

    /** Called by Spring. */
    public InvokeExchangeRegistrar(BeanFactory beanFactory, Environment environment, ResourceLoader resourceLoader) {
        this.beanFactory = beanFactory;
        this.types = new AnnotatedTypes(beanFactory, environment, resourceLoader);
    }

    @Override
    public void registerBeanDefinitions(AnnotationMetadata importing, BeanDefinitionRegistry registry) {
        types.find(InvokeExchange.class, type -> type.isInterface() && !type.isAnnotation())
                .forEach(type -> register(type, registry));
    }

    private void register(Class<?> type, BeanDefinitionRegistry registry) {
        if (hasBean(type)) {
            LOG.debug("Not creating a client for {}: the application defines a bean of this type", type.getName());
            return;
        }
        RootBeanDefinition definition = new RootBeanDefinition(InvokeExchangeFactoryBean.class);
        definition.getConstructorArgumentValues().addIndexedArgumentValue(0, type);
        definition.setAutowireMode(AbstractBeanDefinition.AUTOWIRE_CONSTRUCTOR);
        // Spring would otherwise create the factory bean, and with it the runtime, early to determine the type of the
        // object. AOT processing preserves only the target type.
        definition.setAttribute(FactoryBean.OBJECT_TYPE_ATTRIBUTE, type);
        definition.setTargetType(ResolvableType.forClassWithGenerics(InvokeExchangeFactoryBean.class, type));
        registry.registerBeanDefinition(type.getName(), definition);
    }

    private boolean hasBean(Class<?> type) {
        return beanFactory instanceof ListableBeanFactory listable
                && listable.getBeanNamesForType(type, true, false).length > 0;
    }
}
