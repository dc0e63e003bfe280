package dev.inlay.spring.internal.actor;

import dev.inlay.actor.ActorContext;
import dev.inlay.actor.ActorState;
import dev.inlay.internal.actor.typed.InvalidActorException;
import dev.inlay.job.Durable;
import dev.inlay.job.Job;
import dev.inlay.pubsub.Topic;
import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.aop.framework.AopConfigException;
import org.springframework.aop.framework.autoproxy.AbstractAutoProxyCreator;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.config.DependencyDescriptor;
import org.springframework.context.event.EventListener;
import org.springframework.core.MethodParameter;
import org.springframework.core.annotation.MergedAnnotation;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.util.ReflectionUtils;

/** Finds at the start what would fail each activation of an actor, or would have no effect. */
record ActorClassCheck(ConfigurableListableBeanFactory beans, BeanDependencies dependencies) {

    private static final Logger LOG = LoggerFactory.getLogger(ActorClassCheck.class);

    /** They need an object that exists before the first call. */
    private static final List<Class<? extends Annotation>> FOR_BEANS =
            List.of(Topic.class, Job.class, Durable.class, EventListener.class);

    void check(Class<?> type) {
        ReflectionUtils.doWithFields(
                type,
                field -> resolve(type, new DependencyDescriptor(field, true)),
                field -> !Modifier.isStatic(field.getModifiers()) && isRequired(field));
        for (Method method : ReflectionUtils.getUniqueDeclaredMethods(type, ReflectionUtils.USER_DECLARED_METHODS)) {
            if (!Modifier.isStatic(method.getModifiers()) && isRequired(method)) {
                for (int i = 0; i < method.getParameterCount(); i++) {
                    resolve(type, new DependencyDescriptor(new MethodParameter(method, i), true));
                }
            }
            warnIfIgnored(type, method);
        }
        if (Modifier.isFinal(type.getModifiers())) {
            checkNeedsNoProxy(type);
        }
    }

    private static boolean isRequired(AnnotatedElement member) {
        MergedAnnotations annotations = MergedAnnotations.from(member);
        MergedAnnotation<Autowired> autowired = annotations.get(Autowired.class);
        return autowired.isPresent()
                ? autowired.getBoolean("required")
                : annotations.isPresent(Value.class) || annotations.isPresent("jakarta.inject.Inject");
    }

    private void resolve(Class<?> type, DependencyDescriptor dependency) {
        dependency.setContainingClass(type);
        Class<?> wanted = dependency.getDependencyType();
        if (wanted == ActorState.class || wanted == ActorContext.class) {
            throw new InvalidActorException(
                    type,
                    "its member " + dependency.getMember().getName() + " asks for an " + wanted.getSimpleName()
                            + " (expected: a parameter of the constructor)");
        }
        try {
            dependencies.check(type, dependency);
        } catch (IllegalArgumentException placeholder) {
            throw new InvalidActorException(
                    type,
                    "its member " + dependency.getMember().getName() + " has no value: " + placeholder.getMessage());
        }
    }

    private static void warnIfIgnored(Class<?> type, Method method) {
        MergedAnnotations annotations = MergedAnnotations.from(method);
        FOR_BEANS.stream()
                .filter(annotations::isPresent)
                .forEach(annotation -> LOG.warn(
                        "@{} has no effect on the method {} of the actor {} (expected: a method of a bean, which calls the actor)",
                        annotation.getSimpleName(),
                        method.getName(),
                        type.getName()));
    }

    private void checkNeedsNoProxy(Class<?> type) {
        try {
            beans.getBeansOfType(AbstractAutoProxyCreator.class, false, false)
                    .values()
                    .forEach(creator -> creator.determineBeanType(type, type.getName()));
        } catch (AopConfigException e) {
            throw new InvalidActorException(
                    type,
                    "it is final, but an annotation or aspect needs a proxy of it (expected: a class that is not final;"
                            + " in Kotlin, the compiler plugin kotlin-spring or an open class)");
        }
    }
}
