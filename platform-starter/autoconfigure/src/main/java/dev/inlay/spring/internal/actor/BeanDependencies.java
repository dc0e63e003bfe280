package dev.inlay.spring.internal.actor;

import dev.inlay.actor.FailureStatus;
import dev.inlay.internal.actor.typed.ActorDependencies;
import dev.inlay.internal.actor.typed.InvalidActorException;
import dev.inlay.internal.call.BackgroundMethod;
import dev.inlay.internal.call.ReminderMethods;
import dev.inlay.internal.call.StoredContext;
import dev.inlay.spring.internal.call.BackgroundMethods;
import dev.inlay.spring.internal.transaction.ActorAdvice;
import java.lang.reflect.Method;
import java.lang.reflect.Parameter;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.beans.BeansException;
import org.springframework.beans.factory.UnsatisfiedDependencyException;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.config.DependencyDescriptor;
import org.springframework.core.MethodParameter;
import reactor.core.publisher.Mono;

/**
 * Provides the beans that actors need. The objects of actors are initialized as beans, so annotations such as {@code @Transactional}
 * apply to them. Thread-safe.
 */
final class BeanDependencies implements ActorDependencies, ReminderMethods {

    private final ConfigurableListableBeanFactory beans;
    private final @Nullable SecurityContexts security;
    private final @Nullable ActorAdvice transactions;

    /** Resolving a bean takes much longer than creating the object of an actor. */
    private final Map<Parameter, Object> singletons = new ConcurrentHashMap<>();

    BeanDependencies(ConfigurableListableBeanFactory beans) {
        this.beans = beans;
        this.security = SecurityContexts.find(beans.getBeanClassLoader());
        this.transactions = beans.getBeanProvider(ActorAdvice.class).getIfAvailable();
    }

    @Override
    public @Nullable Object resolve(Parameter parameter) {
        Object known = singletons.get(parameter);
        if (known != null) {
            return known;
        }
        Set<String> names = new LinkedHashSet<>();
        MethodParameter injected = MethodParameter.forParameter(parameter);
        Object value = resolve(injected.getContainingClass(), new DependencyDescriptor(injected, true), names);
        if (value != null && !names.isEmpty() && names.stream().allMatch(this::isSingleton)) {
            singletons.put(parameter, value);
        }
        return value;
    }

    /** What Spring provides without a bean, such as its {@code ApplicationEventPublisher}, has a name that no bean has. */
    private boolean isSingleton(String name) {
        return beans.containsBean(name) && beans.isSingleton(name);
    }

    /** Fails if a field or setter of an actor cannot be injected. */
    void check(Class<?> actor, DependencyDescriptor dependency) {
        resolve(actor, dependency, new LinkedHashSet<>());
    }

    private @Nullable Object resolve(Class<?> actor, DependencyDescriptor dependency, Set<String> names) {
        try {
            return beans.resolveDependency(dependency, null, names, null);
        } catch (BeansException e) {
            // Names the actor, also in the report that Spring Boot prints when the start fails.
            throw new UnsatisfiedDependencyException(null, actor.getName(), dependency, e);
        }
    }

    @Override
    public Object initialize(Object actor) {
        beans.autowireBean(actor);
        Object initialized = beans.initializeBean(actor, actor.getClass().getName());
        if (!actor.getClass().isInstance(initialized)) {
            throw new IllegalStateException(
                    "the proxy of " + actor.getClass().getName()
                            + " has only its interfaces (expected: spring.aop.proxy-target-class is true, which is the default)");
        }
        if (transactions != null) {
            transactions.addTo(initialized);
        }
        return initialized;
    }

    @Override
    public void destroy(Object actor) {
        // A proxy has the private methods of its target, but not the values of its fields.
        beans.destroyBean(Objects.requireNonNullElse(AopProxyUtils.getSingletonTarget(actor), actor));
    }

    @Override
    public Mono<Object> intercept(Mono<Object> call, boolean isReactive) {
        Mono<Object> own = isReactive && transactions != null ? transactions.isolate(call) : call;
        return security == null ? own : security.intercept(own, isReactive);
    }

    @Override
    public StoredContext storedContext() {
        return beans.getBean(StoredContext.class);
    }

    @Override
    public BackgroundMethod reminder(Class<?> actor, Method method) {
        BackgroundMethods methods = BackgroundMethods.of(beans);
        methods.check(
                actor,
                method,
                problem -> new InvalidActorException(actor, "its method " + method.getName() + " " + problem));
        return methods.create(actor, method, null, BackgroundMethods.Kind.OTHER);
    }

    @Override
    public @Nullable FailureStatus status(Throwable failure) {
        return DeclaredStatuses.of(failure);
    }
}
