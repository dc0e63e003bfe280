package dev.inlay.spring.job;

import dev.inlay.job.Job;
import dev.inlay.scheduler.JobKey;
import dev.inlay.scheduler.JobNames;
import dev.inlay.scheduler.JobTarget;
import java.lang.reflect.Method;
import java.util.Collections;
import java.util.List;
import org.springframework.util.StringValueResolver;

/** The names of job methods. They are stored, so they do not depend on the order of the beans. */
final class MethodNames {

    private static final int MAX_READABLE = 100;

    private MethodNames() {}

    /** @param all the job methods of the application, in which other beans may have the same method */
    static String of(AnnotatedJob job, List<AnnotatedJob> all, StringValueResolver texts) {
        Method method = job.method().method();
        String bean = job.method().beanName();
        List<String> classes = all.stream()
                .filter(other -> other.method().method().equals(method))
                .map(other -> other.beanClass().getSimpleName())
                .toList();
        if (!job.givenName().isEmpty()) {
            String name = String.valueOf(texts.resolveStringValue(job.givenName()));
            return classes.size() == 1 || job.isHandler() ? name : name + "." + bean;
        } else if (job.isHandler()) {
            throw job.invalid("has no name (expected: the name of its job, or a schedule in cron or every)");
        } else if (job.annotation() instanceof Job && classes.size() == 1) {
            return method.getDeclaringClass().getSimpleName() + "." + method.getName();
        }
        String owner = job.beanClass().getSimpleName();
        return (owner.isEmpty() || Collections.frequency(classes, owner) > 1 ? bean : owner) + "." + method.getName();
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
