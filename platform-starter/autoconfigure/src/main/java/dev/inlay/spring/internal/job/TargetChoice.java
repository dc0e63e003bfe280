package dev.inlay.spring.internal.job;

import dev.inlay.internal.kotlin.KotlinMethods;
import java.lang.reflect.Method;
import java.util.List;
import org.springframework.aop.support.AopUtils;

/** Chooses the bean on which a task runs: one of exactly the class that it names, or else the one that Spring would inject for that type. */
record TargetChoice(InjectedBean injected) {

    /**
     * @param candidates the durable methods of the beans of this type
     * @throws IllegalArgumentException if there is no such bean, or if it lacks the annotation
     */
    AnnotatedJob select(Class<?> type, Method called, List<AnnotatedJob> candidates) {
        List<AnnotatedJob> matches = candidates.stream()
                .filter(target -> AopUtils.getMostSpecificMethod(called, target.beanClass())
                        .equals(target.method().method()))
                .toList();
        String name = type.getSimpleName() + "." + KotlinMethods.name(called);
        if (matches.isEmpty()) {
            throw new IllegalArgumentException(
                    "the method " + name + " cannot be enqueued (cure: annotate it with @Durable)");
        }
        // Otherwise a bean could not be named as soon as a subclass is a bean, too.
        List<AnnotatedJob> exact =
                matches.stream().filter(target -> target.beanClass() == type).toList();
        if (exact.size() == 1) {
            return exact.get(0);
        }
        String bean = exact.isEmpty() ? injected.of(type) : injected.among(beansOf(exact));
        for (AnnotatedJob target : matches) {
            if (target.method().beanName().equals(bean)) {
                return target;
            }
        }
        if (bean != null) {
            throw new IllegalArgumentException(
                    "the task cannot be enqueued: Spring injects the bean '" + bean
                            + "', whose method " + name + " lacks @Durable"
                            + " (cure: annotate that method or the method of the interface, or name the class of the bean that is meant)");
        } else if (matches.size() > 1) {
            throw new IllegalArgumentException("the beans " + beansOf(matches) + " all have the method " + name
                    + " (cure: make one of them @Primary, or name a class or an interface that only one of them has)");
        }
        return matches.get(0);
    }

    private static List<String> beansOf(List<AnnotatedJob> targets) {
        return targets.stream().map(target -> target.method().beanName()).toList();
    }
}
