package dev.inlay.spring.internal;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.util.ClassUtils;

/** The classes of the beans' instances, which the declared type of a lazy bean or a {@code FactoryBean} can hide. Thread-safe. */
public final class CreatedBeanTypes implements BeanPostProcessor {

    private final Set<Class<?>> types = ConcurrentHashMap.newKeySet();
    private volatile @Nullable Consumer<Class<?>> listener;

    @Override
    public Object postProcessAfterInitialization(Object bean, String beanName) {
        Class<?> type = ClassUtils.getUserClass(AopProxyUtils.ultimateTargetClass(bean));
        Consumer<Class<?>> current = types.add(type) ? listener : null;
        if (current != null) {
            current.accept(type);
        }
        return bean;
    }

    /** Passes on the classes so far, and each later one when its first instance is created. */
    public void listen(Consumer<Class<?>> newListener) {
        listener = newListener;
        types.forEach(newListener);
    }
}
