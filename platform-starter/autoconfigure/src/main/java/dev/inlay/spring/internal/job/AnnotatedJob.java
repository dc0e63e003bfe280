package dev.inlay.spring.internal.job;

import dev.inlay.job.Durable;
import dev.inlay.job.Job;
import dev.inlay.spring.internal.method.BeanMethod;
import dev.inlay.spring.internal.method.InvalidBeanMethodException;
import java.lang.annotation.Annotation;
import java.util.List;
import java.util.Set;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.annotation.Schedules;
import org.springframework.util.ClassUtils;

/** A method of one bean with {@link Job @Job} or {@link Durable @Durable}. */
record AnnotatedJob(BeanMethod method, Annotation annotation) {

    Class<?> beanClass() {
        return ClassUtils.getUserClass(method.beanClass());
    }

    /** As written; empty for the default. */
    String givenName() {
        return annotation instanceof Job job ? job.value() : ((Durable) annotation).value();
    }

    /** As written. */
    List<String> givenFormerNames() {
        return List.of(annotation instanceof Job job ? job.formerNames() : ((Durable) annotation).formerNames());
    }

    /** Whether it only receives the jobs that the application schedules under its name. */
    boolean isHandler() {
        return annotation instanceof Job job && !DeclaredSchedule.isPresent(job);
    }

    /** Those that Spring's scheduler would find. */
    Set<Scheduled> scheduled() {
        return AnnotatedElementUtils.getMergedRepeatableAnnotations(method.method(), Scheduled.class, Schedules.class);
    }

    InvalidBeanMethodException invalid(String problem) {
        return new InvalidBeanMethodException(method, annotation.annotationType(), problem);
    }
}
