package dev.inlay.spring.internal.transaction;

import java.lang.reflect.Method;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.NoSuchBeanDefinitionException;
import org.springframework.beans.factory.annotation.BeanFactoryAnnotationUtils;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.transaction.TransactionManager;
import org.springframework.transaction.annotation.TransactionManagementConfigurer;
import org.springframework.transaction.interceptor.TransactionAttribute;
import org.springframework.transaction.interceptor.TransactionAttributeSource;

/** Reads {@code @Transactional} as Spring's interceptor does. */
public record DeclaredTransactions(ConfigurableListableBeanFactory beans) {

    public @Nullable TransactionAttribute attributeOf(Class<?> beanClass, Method method) {
        return beans.getBeanProvider(TransactionAttributeSource.class).stream()
                .map(source -> source.getTransactionAttribute(method, beanClass))
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(null);
    }

    /** The one that Spring's interceptor chooses. With another, the method would commit by itself. */
    public TransactionManager managerOf(Class<?> beanClass, TransactionAttribute attribute) {
        String qualifier = attribute.getQualifier();
        if (qualifier != null && !qualifier.isEmpty()) {
            return BeanFactoryAnnotationUtils.qualifiedBeanOfType(beans, TransactionManager.class, qualifier);
        }
        String ofClass = BeanFactoryAnnotationUtils.getQualifierValue(beanClass);
        if (ofClass != null && !ofClass.isEmpty()) {
            try {
                return BeanFactoryAnnotationUtils.qualifiedBeanOfType(beans, TransactionManager.class, ofClass);
            } catch (NoSuchBeanDefinitionException ofSomethingElse) {
                return defaultManager();
            }
        }
        return defaultManager();
    }

    private TransactionManager defaultManager() {
        TransactionManagementConfigurer configurer =
                beans.getBeanProvider(TransactionManagementConfigurer.class).getIfUnique();
        return configurer == null
                ? beans.getBean(TransactionManager.class)
                : configurer.annotationDrivenTransactionManager();
    }
}
