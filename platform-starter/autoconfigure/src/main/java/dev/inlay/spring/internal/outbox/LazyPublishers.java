package dev.inlay.spring.internal.outbox;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.springframework.beans.factory.CannotLoadBeanClassException;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.RootBeanDefinition;

/**
 * Starts the outbox for beans that publish, but are not created at the start: the events that they have stored before a restart must
 * not wait for their next use. An application without such a bean gets no outbox and no tables.
 */
final class LazyPublishers implements SmartInitializingSingleton {

    /** The bean that brings the outbox. */
    static final String CLIENT = "inlayPublishClient";

    private final ConfigurableListableBeanFactory beans;
    private final String client;
    private final Set<Class<?>> clientTypes;

    /** @param client the bean that writes events or changes of jobs, which is created if a bean depends on one of the types */
    LazyPublishers(ConfigurableListableBeanFactory beans, String client, Set<Class<?>> clientTypes) {
        this.beans = beans;
        this.client = client;
        this.clientTypes = clientTypes;
    }

    @Override
    public void afterSingletonsInstantiated() {
        if (beans.containsBeanDefinition(client)
                && !beans.containsSingleton(client)
                && Arrays.stream(beans.getBeanDefinitionNames()).anyMatch(this::willPublish)) {
            beans.getBean(client);
        }
    }

    private boolean willPublish(String bean) {
        BeanDefinition definition = beans.getMergedBeanDefinition(bean);
        if (definition.isAbstract() || beans.containsSingleton(bean)) {
            return false;
        }
        try {
            Class<?> type = beans.getType(bean, false);
            Method factory = definition instanceof RootBeanDefinition root ? root.getResolvedFactoryMethod() : null;
            return (factory != null
                            && Arrays.stream(factory.getParameterTypes()).anyMatch(clientTypes::contains))
                    || (type != null && dependencies(type).anyMatch(clientTypes::contains));
        } catch (LinkageError | CannotLoadBeanClassException optionalLibrary) {
            // A bean that is never created may refer to classes that are missing.
            return false;
        }
    }

    private static Stream<Class<?>> dependencies(Class<?> type) {
        Stream<Class<?>> parameters = Arrays.stream(type.getDeclaredConstructors())
                .flatMap(constructor -> Arrays.stream(constructor.getParameterTypes()));
        Stream<Class<?>> fields = Stream.<Class<?>>iterate(type, Objects::nonNull, Class::getSuperclass)
                .flatMap(declaring -> Arrays.stream(declaring.getDeclaredFields()))
                .map(Field::getType);
        return Stream.concat(parameters, fields);
    }
}
