package dev.inlay.spring.internal.job;

import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.autoproxy.AutoProxyUtils;
import org.springframework.aop.scope.ScopedProxyUtils;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.AbstractBeanDefinition;
import org.springframework.core.annotation.OrderUtils;
import org.springframework.util.ClassUtils;

/** Chooses among beans by the rules of Spring's injection by type. Unlike the bean factory, it creates no bean for that. */
record InjectedBean(ConfigurableListableBeanFactory beans) {

    /** The name of the bean; null if there is none, or if Spring would need a qualifier. */
    @Nullable String of(Class<?> type) {
        return among(Stream.of(beans.getBeanNamesForType(type, true, false))
                .filter(name -> !ScopedProxyUtils.isScopedTarget(name))
                .toList());
    }

    @Nullable String among(List<String> names) {
        List<String> candidates = names.stream()
                .filter(name -> !has(name, InjectedBean::isExcluded))
                .toList();
        String primary = only(candidates, name -> has(name, BeanDefinition::isPrimary));
        if (primary != null) {
            return primary;
        }
        String regular = only(candidates, name -> !has(name, BeanDefinition::isFallback));
        if (regular != null) {
            return regular;
        }
        Integer highest = candidates.stream()
                .map(this::priorityOf)
                .filter(Objects::nonNull)
                .min(Comparator.naturalOrder())
                .orElse(null);
        return only(candidates, name -> Objects.equals(highest, priorityOf(name)));
    }

    private static boolean isExcluded(BeanDefinition definition) {
        return !definition.isAutowireCandidate()
                || (definition instanceof AbstractBeanDefinition known && !known.isDefaultCandidate());
    }

    private boolean has(String name, Predicate<BeanDefinition> property) {
        return beans.containsBeanDefinition(name) && property.test(beans.getMergedBeanDefinition(name));
    }

    private @Nullable Integer priorityOf(String name) {
        Class<?> type = AutoProxyUtils.determineTargetClass(beans, name);
        return type == null ? null : OrderUtils.getPriority(ClassUtils.getUserClass(type));
    }

    private static @Nullable String only(List<String> names, Predicate<String> condition) {
        List<String> found = names.stream().filter(condition).toList();
        return found.size() == 1 ? found.get(0) : null;
    }
}
