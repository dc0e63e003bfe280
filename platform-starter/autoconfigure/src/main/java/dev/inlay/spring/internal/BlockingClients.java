package dev.inlay.spring.internal;

import dev.inlay.internal.boot.BuildingBlocks;
import dev.inlay.workflow.WorkflowClient;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.config.RuntimeBeanReference;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.core.PriorityOrdered;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Registers a bean for the blocking variant of each client bean. It runs after all configuration classes, so that a bean of a later
 * auto-configuration wins, too, and before the processors with which tests replace beans.
 */
public final class BlockingClients implements BeanFactoryPostProcessor, PriorityOrdered {

    /** The method {@code blocking()} of each client. */
    public static List<Method> methods() {
        List<Method> methods = new ArrayList<>();
        for (Class<?> client : BuildingBlocks.applicationClients()) {
            methods.add(methodOf(client));
        }
        methods.add(methodOf(WorkflowClient.class));
        return methods;
    }

    private static Method methodOf(Class<?> client) {
        return ClassUtils.getMethod(client, "blocking");
    }

    @Override
    public void postProcessBeanFactory(ConfigurableListableBeanFactory beans) {
        for (Method blocking : methods()) {
            Class<?> type = blocking.getReturnType();
            if (beans.getBeanNamesForType(blocking.getDeclaringClass(), true, false).length > 0
                    && !hasBean(beans, type)) {
                // No bean of another type has this name.
                ((BeanDefinitionRegistry) beans).registerBeanDefinition(type.getName(), definition(blocking));
            }
        }
    }

    /** Inlay's bean in a parent context does not count, because it belongs to another runtime. */
    private static boolean hasBean(ConfigurableListableBeanFactory beans, Class<?> type) {
        for (String name : BeanFactoryUtils.beanNamesForTypeIncludingAncestors(beans, type, true, false)) {
            if (!name.equals(type.getName()) || beans.containsLocalBean(name)) {
                return true;
            }
        }
        return false;
    }

    private static RootBeanDefinition definition(Method blocking) {
        Class<?> client = blocking.getDeclaringClass();
        RootBeanDefinition definition = new RootBeanDefinition(BlockingClients.class);
        definition.setTargetType(blocking.getReturnType());
        definition.setResolvedFactoryMethod(
                ClassUtils.getMethod(BlockingClients.class, "of", Class.class, Object.class));
        definition.getConstructorArgumentValues().addIndexedArgumentValue(0, client);
        definition.getConstructorArgumentValues().addIndexedArgumentValue(1, new RuntimeBeanReference(client));
        // Some clients create tables when their bean is created.
        definition.setLazyInit(true);
        // For a bean of the application whose type is not known yet.
        definition.setFallback(true);
        return definition;
    }

    /** The factory of the beans. Public, because code that ahead-of-time processing generates calls it. */
    public static Object of(Class<?> type, Object client) {
        Method blocking = methodOf(type);
        Object variant = ReflectionUtils.invokeMethod(blocking, client);
        return variant != null ? variant : ofMock(blocking, client);
    }

    /** A test that mocks a reactive client must start, even if other beans use the blocking one. */
    private static Object ofMock(Method blocking, Object mock) {
        Class<?> type = blocking.getReturnType();
        Object identity = new Object();
        return Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, (proxy, method, arguments) -> {
            if (ReflectionUtils.isEqualsMethod(method)) {
                return proxy == arguments[0];
            }
            Object target = ReflectionUtils.isObjectMethod(method) ? identity : blocking.invoke(mock);
            if (target == null) {
                throw new IllegalStateException(
                        "the bean " + blocking.getDeclaringClass().getSimpleName()
                                + " is a mock whose blocking() returns null (cure: mock " + type.getSimpleName()
                                + ", too)");
            }
            try {
                return method.invoke(target, arguments);
            } catch (InvocationTargetException e) {
                throw e.getTargetException();
            }
        });
    }

    @Override
    public int getOrder() {
        return LOWEST_PRECEDENCE;
    }
}
