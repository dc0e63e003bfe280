package dev.inlay.spring.internal.aot;

import dev.inlay.actor.ActorState;
import dev.inlay.binding.Binding;
import dev.inlay.job.Durable;
import dev.inlay.job.Job;
import dev.inlay.pubsub.Topic;
import dev.inlay.spring.internal.workflow.ClassProxies;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.aop.framework.AopConfigException;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aot.hint.BindingReflectionHintsRegistrar;
import org.springframework.aot.hint.ExecutableMode;
import org.springframework.aot.hint.MemberCategory;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.core.ResolvableType;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/** Registers the reflection and the proxies for types of the application, and what Jackson needs for the values in their signatures. */
final class ApplicationHints {

    private static final Logger LOG = LoggerFactory.getLogger(ApplicationHints.class);

    private final BindingReflectionHintsRegistrar json = new BindingReflectionHintsRegistrar();
    private final RuntimeHints hints;

    ApplicationHints(RuntimeHints hints) {
        this.hints = hints;
    }

    /** @param type an actor class, or an interface for calls of actors */
    void addActor(Class<?> type) {
        if (type.isInterface()) {
            hints.proxies().registerJdkProxy(type);
            addInterface(type);
            return;
        }
        // Callers can use an interface of the class, which needs no annotation.
        ClassUtils.getAllInterfacesForClassAsSet(type).stream()
                .filter(implemented -> !implemented.isSealed())
                .forEach(this::addActor);
        hints.reflection()
                .registerType(type, MemberCategory.INVOKE_DECLARED_CONSTRUCTORS, MemberCategory.INVOKE_PUBLIC_METHODS);
        for (Constructor<?> constructor : type.getDeclaredConstructors()) {
            for (int i = 0; i < constructor.getParameterCount(); i++) {
                ResolvableType parameter = ResolvableType.forConstructorParameter(constructor, i);
                if (parameter.toClass() == ActorState.class) {
                    addValue(parameter.getGeneric(), new HashSet<>());
                }
            }
        }
        for (Method method : ReflectionUtils.getAllDeclaredMethods(type)) {
            if (method.getDeclaringClass() != Object.class) {
                // Reminders, timers and callbacks need not be public, and are found among the declared methods.
                hints.reflection().registerType(method.getDeclaringClass(), MemberCategory.INVOKE_DECLARED_METHODS);
                if (Modifier.isPublic(method.getModifiers()) || method.getAnnotations().length > 0) {
                    addMethod(method, type);
                }
            }
        }
    }

    void addExchange(Class<?> type) {
        hints.proxies().registerJdkProxy(AopProxyUtils.completeJdkProxyInterfaces(type));
        addInterface(type);
    }

    void addBean(Class<?> type) {
        try {
            ReflectionUtils.doWithMethods(type, method -> addMethod(method, type), ApplicationHints::isCalledByInlay);
            Stream.of(ReflectionUtils.getAllDeclaredMethods(type))
                    .filter(method -> AnnotatedElementUtils.hasAnnotation(method, Durable.class))
                    .findAny()
                    .ifPresent(method -> addTaskProxies(ClassUtils.getUserClass(type)));
        } catch (IllegalStateException | AopConfigException | LinkageError e) {
            // Libraries have methods for optional dependencies. The start decides whether that is an error.
            LOG.debug("The methods of {} cannot be read", type.getName(), e);
        }
    }

    /** A task names the class of a bean or one of its interfaces. */
    private void addTaskProxies(Class<?> type) {
        hints.reflection().registerType(Runnable.class, MemberCategory.INVOKE_PUBLIC_METHODS);
        ClassUtils.getAllInterfacesForClassAsSet(type).stream()
                .filter(implemented -> !implemented.isSealed())
                .forEach(implemented ->
                        hints.proxies().registerJdkProxy(AopProxyUtils.completeJdkProxyInterfaces(implemented)));
        if (!Modifier.isFinal(type.getModifiers()) && !type.isSealed()) {
            // Spring keeps the proxy classes that are generated while it processes the application.
            new ClassProxies(type.getClassLoader()).create(type, (proxy, method, arguments) -> null);
        }
    }

    private static boolean isCalledByInlay(Method method) {
        return Stream.of(Topic.class, Job.class, Durable.class, Binding.class)
                .anyMatch(annotation -> AnnotatedElementUtils.hasAnnotation(method, annotation));
    }

    private void addInterface(Class<?> type) {
        hints.reflection().registerType(type, MemberCategory.INVOKE_PUBLIC_METHODS);
        Stream.of(type.getMethods()).forEach(method -> addMethod(method, type));
    }

    /** @param owner gives the type arguments for an inherited method */
    private void addMethod(Method method, Class<?> owner) {
        hints.reflection().registerMethod(method, ExecutableMode.INVOKE);
        Set<Type> seen = new HashSet<>();
        addValue(ResolvableType.forMethodReturnType(method, owner), seen);
        for (int i = 0; i < method.getParameterCount(); i++) {
            addValue(ResolvableType.forMethodParameter(method, i, owner), seen);
        }
    }

    /** @param seen ends the search in a type that is its own bound */
    private void addValue(ResolvableType type, Set<Type> seen) {
        if (seen.add(type.getType())) {
            json.registerReflectionHints(hints.reflection(), type.toClass());
            Stream.of(type.getGenerics()).forEach(argument -> addValue(argument, seen));
        }
    }
}
