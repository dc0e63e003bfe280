package dev.inlay.spring.internal.call;

import dev.inlay.internal.call.SupervisedRun;
import java.lang.reflect.AccessibleObject;
import java.lang.reflect.Method;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Future;
import java.util.regex.Pattern;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import org.springframework.aop.Advisor;
import org.springframework.aop.PointcutAdvisor;
import org.springframework.aop.aspectj.AbstractAspectJAdvice;
import org.springframework.aop.framework.Advised;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aop.scope.ScopedObject;

/**
 * The call of a durable method inside of its transaction. Spring also commits before a future is complete, so the commit alone does not show
 * that the job is done.
 */
record JobTransaction(MethodInvocation call) implements MethodInvocation {

    /** Their advice does not call a method again that has succeeded. */
    private static final Pattern KNOWN_LIBRARIES = Pattern.compile(
            "(org\\.springframework|io\\.(micrometer|opentelemetry|sentry|github\\.resilience4j)|net\\.javacrumbs\\.shedlock|dev\\.inlay\\.spring\\.internal)\\..*");

    /** Whether the method has a transaction, and its work is done when that commits. An aspect may call it once for each tenant. */
    static boolean isOnlyOne(Object bean, Class<?> beanClass, Method method) {
        Class<?> unknown = null;
        for (Object layer = bean;
                layer instanceof Advised proxy;
                layer = layer instanceof ScopedObject scoped
                        ? scoped.getTargetObject()
                        : AopProxyUtils.getSingletonTarget(layer)) {
            for (Advisor each : proxy.getAdvisors()) {
                if (!(each instanceof PointcutAdvisor advisor)
                        || !advisor.getPointcut().getMethodMatcher().matches(method, beanClass)) {
                    continue;
                } else if (ProxyAdvice.isForTransactions(advisor.getAdvice())) {
                    return hasNoUnknownAdvice(beanClass, method, unknown);
                }
                Class<?> source = sourceOf(advisor.getAdvice());
                unknown = advisor.getAdvice() instanceof MethodInterceptor
                                && !KNOWN_LIBRARIES.matcher(source.getName()).matches()
                        ? source
                        : unknown;
            }
        }
        return false;
    }

    /** By name, because AspectJ is optional. */
    private static Class<?> sourceOf(Object advice) {
        return advice.getClass().getSimpleName().equals("AspectJAroundAdvice")
                ? ((AbstractAspectJAdvice) advice).getAspectJAdviceMethod().getDeclaringClass()
                : advice.getClass();
    }

    private static boolean hasNoUnknownAdvice(Class<?> beanClass, Method method, @Nullable Class<?> unknown) {
        if (unknown != null) {
            LoggerFactory.getLogger(JobTransaction.class)
                    .warn(
                            "The job method {}.{} can commit twice after a crash, because {} surrounds its transaction and may run it several times (cure: make the method idempotent, or remove the @Order of that aspect)",
                            beanClass.getSimpleName(),
                            method.getName(),
                            unknown.getName());
        }
        return unknown == null;
    }

    @Override
    public @Nullable Object proceed() throws Throwable {
        Object result = call.proceed();
        SupervisedRun run = SupervisedRun.current();
        if (run != null && isSuccess(result)) {
            run.transactions().methodSucceeded();
        }
        return result;
    }

    private static boolean isSuccess(@Nullable Object result) {
        return result != null && result.getClass() == CompletableFuture.class
                ? ((CompletableFuture<?>) result)
                        .handle((value, failure) -> failure == null)
                        .getNow(false)
                : !(result instanceof Future<?> || result instanceof CompletionStage<?>);
    }

    @Override
    public Method getMethod() {
        return call.getMethod();
    }

    @Override
    public Object[] getArguments() {
        return call.getArguments();
    }

    @Override
    public @Nullable Object getThis() {
        return call.getThis();
    }

    @Override
    public AccessibleObject getStaticPart() {
        return call.getStaticPart();
    }
}
