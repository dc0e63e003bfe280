package dev.inlay.spring.internal.call;

import dev.inlay.internal.call.MethodAdvice;
import dev.inlay.internal.call.SupervisedRun;
import java.lang.reflect.AccessibleObject;
import java.lang.reflect.Method;
import java.lang.reflect.UndeclaredThrowableException;
import java.util.concurrent.Callable;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.Advisor;
import org.springframework.aop.PointcutAdvisor;
import org.springframework.aop.framework.Advised;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aop.interceptor.AsyncExecutionInterceptor;
import org.springframework.aop.scope.ScopedObject;
import org.springframework.aop.support.AopUtils;
import org.springframework.aop.support.DefaultPointcutAdvisor;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.scheduling.annotation.Async;
import org.springframework.transaction.interceptor.TransactionInterceptor;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;
import reactor.core.scheduler.Scheduler;
import reactor.core.scheduler.Schedulers;

/**
 * Takes part in the advice of a bean's proxy. The advisors for {@code @Async} and {@code @Transactional} are wrapped in their places, and
 * act as before for every call but the one that this thread has announced. Thread-safe.
 */
final class ProxyAdvice implements MethodAdvice {

    private static final ThreadLocal<@Nullable Method> SYNCHRONOUS = new ThreadLocal<>();
    private static final ThreadLocal<@Nullable Addition> ADDITION = new ThreadLocal<>();

    private static final ThreadLocal<@Nullable Method> REPORTING = new ThreadLocal<>();

    private static final boolean HAS_TRANSACTIONS = ClassUtils.isPresent(
            "org.springframework.transaction.interceptor.TransactionInterceptor", ProxyAdvice.class.getClassLoader());

    private final Class<?> beanClass;
    private final Method method;
    private final boolean isAsync;
    private final boolean isWoven;

    /** Null until there is a bean. */
    private volatile @Nullable Boolean reportsSuccess;

    private record Addition(Method method, MethodAdvice.Around around) {}

    /** @param isDurable whether the transaction of the method may complete its job */
    ProxyAdvice(Class<?> beanClass, Method method, boolean isDurable) {
        this.reportsSuccess = isDurable ? null : Boolean.FALSE;
        this.beanClass = beanClass;
        this.method = AopUtils.getMostSpecificMethod(method, beanClass);
        this.isAsync = isAsync(beanClass, this.method);
        this.isWoven = isDurable && JobTransaction.wovenAdvice(this.method) > 0;
    }

    static boolean isAsync(Class<?> beanClass, Method method) {
        return AnnotatedElementUtils.hasAnnotation(method, Async.class)
                || AnnotatedElementUtils.hasAnnotation(beanClass, Async.class);
    }

    static boolean isForTransactions(Object advice) {
        return advice instanceof TransactionHook || isTransactionInterceptor(advice);
    }

    private static boolean isTransactionInterceptor(Object advice) {
        return HAS_TRANSACTIONS && advice instanceof TransactionInterceptor;
    }

    /** A proxy is best changed before other threads call it. */
    void prepare(Object bean, boolean isExactlyOnce) {
        if (isAsync) {
            hook(bean, AsyncHook.class, false);
        }
        if (isExactlyOnce || (!(bean instanceof ScopedObject) && reportsSuccess(bean))) {
            hook(bean, TransactionHook.class, false);
        }
    }

    @Override
    public boolean isAsync() {
        return isAsync;
    }

    @Override
    public @Nullable Scheduler executor(Object bean) {
        AsyncHook hook = hook(bean, AsyncHook.class, true);
        return hook == null
                ? null
                : Schedulers.fromExecutor(task -> {
                    try {
                        hook.original().invoke(new Submission(bean, method, task));
                    } catch (Throwable e) {
                        ReflectionUtils.rethrowRuntimeException(e);
                    }
                });
    }

    @Override
    public @Nullable Object callWith(MethodAdvice.Around addition, Object bean, Callable<@Nullable Object> call)
            throws Exception {
        if (hook(bean, TransactionHook.class, false) == null) {
            return addition.apply(call);
        }
        ADDITION.set(new Addition(method, addition));
        try {
            return call.call();
        } finally {
            ADDITION.remove();
        }
    }

    private boolean reportsSuccess(Object bean) {
        Boolean known = reportsSuccess;
        if (known == null) {
            known = JobTransaction.isOnlyOne(bean, beanClass, method);
            reportsSuccess = known;
        }
        return known;
    }

    @Override
    public @Nullable Object callReportingSuccess(Object bean, Callable<@Nullable Object> call) throws Exception {
        if (!reportsSuccess(bean)) {
            return call.call();
        }
        if (hook(bean, TransactionHook.class, true) == null) {
            if (isWoven && SupervisedRun.current() instanceof SupervisedRun run) {
                run.transactions().expectWovenTransaction();
            }
            return call.call();
        }
        REPORTING.set(method);
        try {
            return call.call();
        } finally {
            REPORTING.remove();
        }
    }

    /**
     * Finds or installs a hook, also in a proxy behind this one. Null if there is no such advice, or it cannot be changed.
     *
     * @param entersScope whether to look at the target of a scoped proxy, which may create it
     */
    private <H extends MethodInterceptor> @Nullable H hook(@Nullable Object bean, Class<H> type, boolean entersScope) {
        if (!(bean instanceof Advised proxy)) {
            return null;
        }
        synchronized (proxy.getTargetSource()) {
            for (Advisor each : proxy.getAdvisors()) {
                if (type.isInstance(each.getAdvice())) {
                    return type.cast(each.getAdvice());
                } else if (each instanceof PointcutAdvisor advisor && !proxy.isFrozen()) {
                    MethodInterceptor hook = wrap(advisor.getAdvice());
                    if (hook != null
                            && type.isInstance(hook)
                            && advisor.getPointcut().getMethodMatcher().matches(method, beanClass)) {
                        proxy.replaceAdvisor(advisor, new DefaultPointcutAdvisor(advisor.getPointcut(), hook));
                        return type.cast(hook);
                    }
                }
            }
        }
        Object target = entersScope && bean instanceof ScopedObject scoped
                ? scoped.getTargetObject()
                : AopProxyUtils.getSingletonTarget(bean);
        return hook(target, type, entersScope);
    }

    private static @Nullable MethodInterceptor wrap(Object advice) {
        if (advice instanceof AsyncExecutionInterceptor async) {
            return new AsyncHook(async);
        }
        return isTransactionInterceptor(advice) ? new TransactionHook((MethodInterceptor) advice) : null;
    }

    /** Advice further out may call other methods first. */
    private static boolean calls(MethodInvocation invocation, Method announced) {
        Object target = invocation.getThis();
        return announced.equals(invocation.getMethod())
                || (target != null
                        && announced.equals(AopUtils.getMostSpecificMethod(
                                invocation.getMethod(), AopProxyUtils.ultimateTargetClass(target))));
    }

    private record AsyncHook(MethodInterceptor original) implements MethodInterceptor {

        @Override
        public @Nullable Object invoke(MethodInvocation invocation) throws Throwable {
            Method announced = SYNCHRONOUS.get();
            if (announced == null || !calls(invocation, announced)) {
                return original.invoke(invocation);
            }
            SYNCHRONOUS.remove();
            try {
                return invocation.proceed();
            } finally {
                SYNCHRONOUS.set(announced);
            }
        }
    }

    private record TransactionHook(MethodInterceptor original) implements MethodInterceptor {

        @Override
        public @Nullable Object invoke(MethodInvocation invocation) throws Throwable {
            Method reporting = REPORTING.get();
            if (reporting != null && calls(invocation, reporting)) {
                REPORTING.remove();
                try {
                    return original.invoke(new JobTransaction(invocation));
                } finally {
                    REPORTING.set(reporting);
                }
            }
            Addition addition = ADDITION.get();
            if (addition == null || !calls(invocation, addition.method())) {
                return original.invoke(invocation);
            }
            ADDITION.remove();
            try {
                return addition.around().apply(() -> proceed(invocation));
            } finally {
                ADDITION.set(addition);
            }
        }

        private @Nullable Object proceed(MethodInvocation invocation) throws Exception {
            try {
                return original.invoke(invocation);
            } catch (Exception | Error e) {
                throw e;
            } catch (Throwable e) {
                throw new UndeclaredThrowableException(e);
            }
        }
    }

    /** Spring does not expose the executor of a method, but its interceptor runs there whatever looks like a call of the method. */
    private record Submission(Object bean, Method method, Runnable task) implements MethodInvocation {

        @Override
        public @Nullable Object proceed() {
            SYNCHRONOUS.set(method);
            try {
                task.run();
                return null;
            } finally {
                SYNCHRONOUS.remove();
            }
        }

        @Override
        public Method getMethod() {
            return method;
        }

        @Override
        public Object[] getArguments() {
            return new Object[0];
        }

        @Override
        public Object getThis() {
            return bean;
        }

        @Override
        public AccessibleObject getStaticPart() {
            return method;
        }
    }
}
