package dev.inlay.spring.internal.job;

import dev.inlay.internal.kotlin.KotlinMethods;
import dev.inlay.internal.schedule.JobKey;
import dev.inlay.internal.schedule.JobNames;
import dev.inlay.internal.schedule.JobTarget;
import dev.inlay.internal.support.ErrorMessages;
import dev.inlay.job.Job;
import java.lang.reflect.Method;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.beans.BeansException;
import org.springframework.util.ClassUtils;
import org.springframework.util.StringUtils;
import org.springframework.util.StringValueResolver;

/**
 * The names of job methods. They are stored, so they do not depend on the order of the beans. The <em>released</em> name of a method still
 * changes when another bean inherits that method, or when Kotlin mangles it in another way. The <em>stable</em> name does not. An instance
 * stores its work under the stable name, and handles both, because stored work may have either.
 */
final class MethodNames {

    private static final int MAX_READABLE = 100;

    private final Map<Method, List<AnnotatedJob>> byMethod;
    private final StringValueResolver texts;
    private final InjectedBean injected;

    /** How many methods have each released or stable name. */
    private final Map<String, Integer> uses = new HashMap<>();

    /** @param all the job methods of the application, in which several beans may have the same method */
    MethodNames(List<AnnotatedJob> all, StringValueResolver texts, InjectedBean injected) {
        this.byMethod =
                all.stream().collect(Collectors.groupingBy(job -> job.method().method()));
        this.texts = texts;
        this.injected = injected;
        for (AnnotatedJob job : all) {
            try {
                Stream.of(released(job), stable(job)).distinct().forEach(name -> uses.merge(name, 1, Integer::sum));
            } catch (IllegalArgumentException | BeansException e) {
                throw job.invalid("cannot be scheduled: " + ErrorMessages.of(e));
            }
        }
    }

    MethodName of(AnnotatedJob job) {
        String released = released(job);
        String stable = stable(job);
        List<String> given = job.givenFormerNames().stream()
                .map(this::resolve)
                .flatMap(former -> formerNamesOf(job, former))
                .toList();
        return new MethodName(stable, given, ifUnique(released));
    }

    private String ifUnique(String name) {
        return uses.getOrDefault(name, 0) == 1 ? name : "";
    }

    private String released(AnnotatedJob job) {
        Method method = job.method().method();
        boolean isShared = sharing(job).size() > 1;
        if (!job.givenName().isEmpty()) {
            return isShared && !job.isHandler() ? withBean(resolve(job.givenName()), job) : resolve(job.givenName());
        } else if (job.isHandler()) {
            throw job.invalid("has no name (expected: the name of its job, or a schedule in cron or every)");
        } else if (job.annotation() instanceof Job && !isShared) {
            return method.getDeclaringClass().getSimpleName() + "." + method.getName();
        }
        return (simpleName(job).isEmpty() || namesakes(job).size() > 1 ? bean(job) : simpleName(job)) + "."
                + method.getName();
    }

    private String stable(AnnotatedJob job) {
        if (!job.givenName().isEmpty()) {
            return hasBeanInName(job) ? withBean(resolve(job.givenName()), job) : resolve(job.givenName());
        }
        return (simpleName(job).isEmpty() || !standsForItsClass(job) ? bean(job) : simpleName(job)) + "."
                + KotlinMethods.name(job.method().method());
    }

    /** The name in the annotation belongs to the bean whose own class declares the method. */
    private boolean hasBeanInName(AnnotatedJob job) {
        return !job.isHandler()
                && (job.method().method().getDeclaringClass() != job.beanClass() || !standsForItsClass(job));
    }

    /** Of several beans of a class, that is the one which is named after the class, or else the one that Spring injects. */
    private boolean standsForItsClass(AnnotatedJob job) {
        List<String> beans = namesakes(job).stream().map(MethodNames::bean).toList();
        if (beans.size() == 1) {
            return true;
        }
        String byClass = StringUtils.uncapitalizeAsProperty(ClassUtils.getShortName(job.beanClass()));
        return bean(job).equals(beans.contains(byClass) ? byClass : injected.among(beans));
    }

    /** An annotation that several beans share has the former names of all of them. */
    private Stream<String> formerNamesOf(AnnotatedJob job, String former) {
        List<AnnotatedJob> sharing = sharing(job);
        if (isNamedAfter(former, job)) {
            return Stream.of(former);
        } else if (sharing.size() == 1) {
            return hasBeanInName(job) ? Stream.of(former, withBean(former, job)) : Stream.of(former);
        } else if (sharing.stream().anyMatch(other -> isNamedAfter(former, other))) {
            return Stream.empty();
        }
        return hasBeanInName(job) ? Stream.of(withBean(former, job)) : Stream.of(former, withBean(former, job));
    }

    private boolean isNamedAfter(String name, AnnotatedJob job) {
        return name.endsWith("." + bean(job))
                || name.startsWith(bean(job) + ".")
                || (name.startsWith(simpleName(job) + ".") && standsForItsClass(job));
    }

    /** The beans with the method of this one, including itself. */
    private List<AnnotatedJob> sharing(AnnotatedJob job) {
        return byMethod.getOrDefault(job.method().method(), List.of(job));
    }

    /** Those of them whose classes have the same simple name. */
    private List<AnnotatedJob> namesakes(AnnotatedJob job) {
        return sharing(job).stream()
                .filter(other -> simpleName(other).equals(simpleName(job)))
                .toList();
    }

    private String resolve(String text) {
        return String.valueOf(texts.resolveStringValue(text));
    }

    private static String withBean(String name, AnnotatedJob job) {
        return name + "." + bean(job);
    }

    private static String bean(AnnotatedJob job) {
        return job.method().beanName();
    }

    private static String simpleName(AnnotatedJob job) {
        return job.beanClass().getSimpleName();
    }

    /** @throws IllegalArgumentException if no job can have this name */
    static void check(String name) {
        JobNames.check(new JobKey(JobTarget.APPLICATION, name));
    }

    /** A handler may have a name that no job can have, but its queue needs a valid one. */
    static String storable(String name) {
        try {
            check(name);
            return name;
        } catch (IllegalArgumentException e) {
            return name.substring(0, Math.min(name.length(), MAX_READABLE)).replaceAll("[^\\w*-]", "_") + "-"
                    + Integer.toHexString(name.hashCode());
        }
    }
}
