package dev.inlay.spring.internal.start;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.BeanFactoryAware;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.util.ClassUtils;

/**
 * Leaves out a part of Resilience4j if the application has a bean with the name of its aspect, such as {@code rateLimiterAspect}. The
 * complete starter brings Resilience4j, and Spring Boot refuses to start with two beans of one name.
 */
final class AspectNameImportFilter extends UnwantedClientFilter implements BeanFactoryAware {

    private static final String RESILIENCE4J = "io.github.resilience4j.";

    /** The names of the aspects, by the packages of their auto-configurations. */
    private static final Map<String, String> ASPECTS = Map.of(
            ".bulkhead.", "bulkheadAspect",
            ".circuitbreaker.", "circuitBreakerAspect",
            ".micrometer.", "timerAspect",
            ".ratelimiter.", "rateLimiterAspect",
            ".retry.", "retryAspect",
            ".timelimiter.", "timeLimiterAspect");

    private @Nullable BeanFactory beans;

    AspectNameImportFilter() {
        this(ClassUtils::isPresent);
    }

    AspectNameImportFilter(BiPredicate<String, ClassLoader> isPresent) {
        super(isPresent);
    }

    @Override
    public void setBeanFactory(BeanFactory factory) {
        beans = factory;
    }

    @Override
    Collection<String> unwanted(List<String> candidates) {
        List<String> packages = ASPECTS.keySet().stream()
                .filter(each -> isTaken(Objects.requireNonNull(ASPECTS.get(each))))
                .toList();
        // Resilience4j defines its aspects only beside AspectJ.
        if (packages.isEmpty() || !hasClass("org.aspectj.lang.ProceedingJoinPoint")) {
            return List.of();
        }
        return candidates.stream()
                .filter(name ->
                        name.startsWith(RESILIENCE4J) && packages.stream().anyMatch(name::contains))
                .toList();
    }

    /** A bean that is an aspect of Resilience4j replaces the auto-configured one, and needs the rest. */
    private boolean isTaken(String name) {
        BeanFactory factory = beans;
        if (!(factory instanceof BeanDefinitionRegistry registry) || !registry.containsBeanDefinition(name)) {
            return false;
        }
        Class<?> type = factory.getType(name, false);
        while (type != null && !type.getName().startsWith(RESILIENCE4J)) {
            type = type.getSuperclass();
        }
        return type == null;
    }
}
