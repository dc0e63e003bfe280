package dev.inlay.spring.internal.method;

import dev.inlay.internal.kotlin.KotlinMethods;
import dev.inlay.internal.time.ApplicationCode;
import dev.inlay.job.Durable;
import dev.inlay.job.Job;
import dev.inlay.spring.internal.call.BackgroundMethods;
import dev.inlay.spring.internal.call.BeanInvoker;
import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.lang.reflect.Type;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;

/**
 * A method of a bean that the runtime calls. One that returns a publisher or suspends is called on the thread of the
 * caller, others may block. Its log lines and calls belong to the trace of the call.
 */
public final class BeanMethod {

    private final Method method;
    private final Method called;
    private final String beanName;
    private final Class<?> beanClass;
    private final Class<? extends Annotation> annotation;
    private final ConfigurableListableBeanFactory beans;
    private final Scheduler threads;
    private @Nullable BeanInvoker invoker;

    /**
     * @param called the same method, or the one that takes its place in a mock
     * @param threads for methods that may block
     */
    BeanMethod(
            Method method,
            Method called,
            String beanName,
            Class<?> beanClass,
            Class<? extends Annotation> annotation,
            ConfigurableListableBeanFactory beans,
            Scheduler threads) {
        this.method = method;
        this.called = called;
        this.beanName = beanName;
        this.beanClass = beanClass;
        this.annotation = annotation;
        this.beans = beans;
        this.threads = threads;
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
        return invoker(BeanInvoker.class).run(arguments);
    }

    /**
     * The invoker, which the first call creates while the application starts.
     *
     * @param type of the invoker, which is internal and so cannot be part of this signature
     * @throws InvalidBeanMethodException if the proxy of the bean cannot intercept the method
     */
    public synchronized <T> T invoker(Class<T> type) {
        if (invoker == null) {
            BackgroundMethods methods = BackgroundMethods.of(beans);
            Object existing = beans.containsSingleton(beanName) ? beans.getSingleton(beanName) : null;
            Class<?> exposed = Objects.requireNonNullElse(beans.getType(beanName, false), beanClass);
            methods.check(exposed, method, problem -> new InvalidBeanMethodException(this, annotation, problem));
            invoker = new BeanInvoker(methods.create(beanClass, method, existing, kind()), called, this::bean, threads);
        }
        return type.cast(invoker);
    }

    private BackgroundMethods.Kind kind() {
        if (annotation == Durable.class) {
            return BackgroundMethods.Kind.DURABLE_JOB;
        }
        return annotation == Job.class ? BackgroundMethods.Kind.JOB : BackgroundMethods.Kind.OTHER;
    }

    /** Runs other code of the application as a method that may block. */
    public <T> Mono<T> onBlockingThread(Callable<@Nullable T> code) {
        return Mono.deferContextual(context -> Mono.<T>fromCallable(() -> ApplicationCode.call(context, code)))
                .subscribeOn(threads);
    }

    /** The bean, which is created if it is lazy. */
    public Object bean() {
        return beans.getBean(beanName);
    }

    @Override
    public String toString() {
        return method.getDeclaringClass().getSimpleName() + "." + method.getName();
    }
}
