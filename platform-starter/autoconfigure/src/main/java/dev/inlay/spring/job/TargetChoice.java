package dev.inlay.spring.job;

import dev.inlay.internal.kotlin.KotlinMethods;
import java.lang.reflect.Method;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.aop.support.AopUtils;

/** Chooses the bean on which a task runs: one of exactly the class that it names, or else the one that Spring would inject for that type. */
record TargetChoice(InjectedBean injected, boolean isStrict) {

    private static final Logger LOG = LoggerFactory.getLogger(TargetChoice.class);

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
            return passingOver(bean, name, matches);
        } else if (matches.size() > 1) {
            throw new IllegalArgumentException("the beans " + beansOf(matches) + " all have the method " + name
                    + " (cure: make one of them @Primary, or name a class or an interface that only one of them has)");
        }
        return matches.get(0);
    }

    private AnnotatedJob passingOver(String bean, String name, List<AnnotatedJob> matches) {
        String problem = "Spring injects the bean '" + bean + "', whose method " + name + " lacks @Durable";
        String cure =
                " (cure: annotate that method or the method of the interface, or name the class of the bean that is meant)";
        if (isStrict || matches.size() > 1) {
            throw new IllegalArgumentException("the task cannot be enqueued: " + problem + cure);
        }
        LOG.warn(
                "{}, so its tasks run on the bean '{}'{}",
                problem,
                beansOf(matches).get(0),
                cure);
        return matches.get(0);
    }

    private static List<String> beansOf(List<AnnotatedJob> targets) {
        return targets.stream().map(target -> target.method().beanName()).toList();
    }
}
