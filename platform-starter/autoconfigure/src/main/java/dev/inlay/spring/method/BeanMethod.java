package dev.inlay.spring.method;

import dev.inlay.annotation.InternalApi;
import dev.inlay.internal.kotlin.Coroutines;
import dev.inlay.internal.kotlin.KotlinMethods;
import dev.inlay.time.internal.ApplicationCode;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Type;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.support.AopUtils;
import org.springframework.core.ReactiveAdapter;
import org.springframework.core.ReactiveAdapterRegistry;
import org.springframework.util.ReflectionUtils;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;

/**
 * A method of a bean that the runtime calls. One that returns a publisher or suspends is called on the thread of the
 * caller, others may block. Its log lines and calls belong to the trace of the call.
 */
@InternalApi
public final class BeanMethod {

    private final Method method;
    private final String beanName;
    private final Class<?> beanClass;
    private final Supplier<Object> bean;
    private final Scheduler threads;
    private final @Nullable ReactiveAdapter publisher;

    /**
     * @param bean is created with the first call
     * @param threads for methods that may block
     */
    BeanMethod(Method method, String beanName, Class<?> beanClass, Supplier<Object> bean, Scheduler threads) {
        this.method = method;
        this.beanName = beanName;
        this.beanClass = beanClass;
        this.bean = bean;
        this.threads = threads;
        this.publisher = ReactiveAdapterRegistry.getSharedInstance().getAdapter(method.getReturnType());
    }

    /** As declared, without the proxy of the bean. */
    public Method method() {
        return method;
    }

    public String beanName() {
        return beanName;
    }

    /** The class of the bean without its proxy. It may have inherited the method. */
    public Class<?> beanClass() {
        return beanClass;
    }

    /** The types of the arguments of {@link #call}: those of the method, without the continuation of a suspending function. */
    public List<Type> parameters() {
        return KotlinMethods.parameters(method);
    }

    /** Differs from that of all other methods of beans. */
    public String signature() {
        return Arrays.stream(method.getParameterTypes())
                .map(Class::getSimpleName)
                .collect(Collectors.joining(", ", beanName + "." + method.getName() + "(", ")"));
    }

    /** Completes when the method has returned, or the publisher that it returns has completed. Ignores values. */
    public Mono<Void> call(@Nullable Object... arguments) {
        if (KotlinMethods.isSuspending(method)) {
            return ApplicationCode.run(Coroutines.call(this::invoke, arguments).then());
        } else if (publisher != null) {
            return ApplicationCode.run(Mono.fromCallable(() -> publisher.toPublisher(invoke(arguments)))
                    .flatMapMany(result -> result)
                    .then());
        }
        return onBlockingThread(() -> invoke(arguments)).then();
    }

    /** Runs other code of the application as a method that may block. */
    public <T> Mono<T> onBlockingThread(Callable<@Nullable T> code) {
        return Mono.deferContextual(context -> Mono.<T>fromCallable(() -> ApplicationCode.call(context, code)))
                .subscribeOn(threads);
    }

    /** The bean, which is created if it is lazy. */
    public Object bean() {
        return bean.get();
    }

    private @Nullable Object invoke(@Nullable Object... arguments) throws Exception {
        Object target = bean.get();
        Method invocable = AopUtils.selectInvocableMethod(method, target.getClass());
        ReflectionUtils.makeAccessible(invocable);
        try {
            return invocable.invoke(target, arguments);
        } catch (InvocationTargetException e) {
            ReflectionUtils.rethrowException(e.getTargetException());
            throw e;
        }
    }

    @Override
    public String toString() {
        return method.getDeclaringClass().getSimpleName() + "." + method.getName();
    }
}
