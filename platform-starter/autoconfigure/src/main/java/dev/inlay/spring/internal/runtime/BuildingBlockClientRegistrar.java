package dev.inlay.spring.internal.runtime;

import dev.inlay.internal.boot.BuildingBlocks;
import org.springframework.beans.factory.FactoryBean;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.support.AbstractBeanDefinition;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.context.annotation.ImportBeanDefinitionRegistrar;
import org.springframework.core.ResolvableType;
import org.springframework.core.type.AnnotationMetadata;

/**
 * Registers a bean for each client that a building block has for applications, as {@code StateClient}. A client backs off
 * if the application defines a bean of its type.
 */
final class BuildingBlockClientRegistrar implements ImportBeanDefinitionRegistrar {

    @Override
    public void registerBeanDefinitions(AnnotationMetadata importing, BeanDefinitionRegistry registry) {
        ListableBeanFactory beans = (ListableBeanFactory) registry;
        BuildingBlocks.applicationClients().stream()
                .filter(type -> beans.getBeanNamesForType(type, true, false).length == 0)
                .forEach(type -> registry.registerBeanDefinition("inlay" + type.getSimpleName(), definition(type)));
    }

    /** A factory bean, because ahead-of-time processing does not support suppliers. */
    private static RootBeanDefinition definition(Class<?> type) {
        RootBeanDefinition definition = new RootBeanDefinition(BuildingBlockClientFactoryBean.class);
        definition.getConstructorArgumentValues().addIndexedArgumentValue(0, type);
        definition.setAutowireMode(AbstractBeanDefinition.AUTOWIRE_CONSTRUCTOR);
        // Spring would otherwise create the factory bean, and with it the runtime, early to determine the type.
        definition.setAttribute(FactoryBean.OBJECT_TYPE_ATTRIBUTE, type);
        definition.setTargetType(ResolvableType.forClassWithGenerics(BuildingBlockClientFactoryBean.class, type));
        return definition;
    }
}
