package dev.inlay.spring.internal.call;

import dev.inlay.internal.call.SupervisedRun;
import java.lang.reflect.AccessibleObject;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledFuture;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import org.springframework.aop.Advisor;
import org.springframework.aop.PointcutAdvisor;
import org.springframework.aop.aspectj.AbstractAspectJAdvice;
import org.springframework.aop.aspectj.AspectJAroundAdvice;
import org.springframework.aop.framework.Advised;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aop.scope.ScopedObject;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.util.ClassUtils;

/** The call of a durable method inside of its transaction, whose commit completes the job. */
public record JobTransaction(MethodInvocation call) implements MethodInvocation {

    /** Their advice does not call a method again that has succeeded. */
    private static final Pattern KNOWN_LIBRARIES = Pattern.compile(
            "(org\\.springframework|io\\.(micrometer|opentelemetry|sentry|github\\.resilience4j)|net\\.javacrumbs\\.shedlock|dev\\.inlay\\.spring\\.internal)\\..*");

    private static final String FUTURE_PROBLEM = ", so its transaction would commit before its work is done"
            + " (cure: wait for the future in the method and return void, or move @Transactional to a service)";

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
                unknown = unknown == null ? mayRepeat(advisor.getAdvice()) : unknown;
            }
        }
        return isWovenTransaction(beanClass, method, unknown);
    }

    /** Whether AspectJ has woven the transaction into the method, and no other advice around it or around an overload. */
    private static boolean isWovenTransaction(Class<?> beanClass, Method method, @Nullable Class<?> unknown) {
        long woven = wovenAdvice(method);
        return woven > 0
                && Stream.<AnnotatedElement>of(method, method.getDeclaringClass())
                        .flatMap(element ->
                                MergedAnnotations.from(element, MergedAnnotations.SearchStrategy.TYPE_HIERARCHY)
                                        .stream())
                        .anyMatch(annotation ->
                                annotation.getType().getSimpleName().equals("Transactional"))
                && hasNoUnknownAdvice(beanClass, method, woven > 1 ? method.getDeclaringClass() : unknown);
    }

    /** The weaver moves the body of a method into a new one for each advice around it. */
    static long wovenAdvice(Method method) {
        Pattern body = Pattern.compile(Pattern.quote(method.getName()) + "_aroundBody\\d+");
        return Stream.of(method.getDeclaringClass().getDeclaredMethods())
                .filter(each -> body.matcher(each.getName()).matches())
                .count();
    }

    /**
     * Spring commits when the method returns, so a future that fails later would let the job commit again. The future of an
     * {@code @Async} method is normally complete, which only a proxy can check.
     *
     * @throws IllegalArgumentException for any other future
     */
    public static void checkResultType(Class<?> beanClass, Method method) {
        Class<?> type = method.getReturnType();
        boolean isFuture = CompletionStage.class.isAssignableFrom(type)
                || (Future.class.isAssignableFrom(type) && !ScheduledFuture.class.isAssignableFrom(type));
        if (isFuture && (!ProxyAdvice.isAsync(beanClass, method) || wovenAdvice(method) > 0)) {
            throw new IllegalArgumentException("it is @Transactional and returns a future" + FUTURE_PROBLEM);
        }
    }

    /** The class of advice that may call a method again which has succeeded; otherwise null. */
    private static @Nullable Class<?> mayRepeat(Object advice) {
        if (!(advice instanceof MethodInterceptor)) {
            return null;
        }
        boolean isAspect = advice instanceof AspectJAroundAdvice;
        Method code = isAspect
                ? ((AbstractAspectJAdvice) advice).getAspectJAdviceMethod()
                : ClassUtils.getMethod(advice.getClass(), "invoke", MethodInvocation.class);
        Class<?> source = isAspect ? code.getDeclaringClass() : advice.getClass();
        return KNOWN_LIBRARIES.matcher(source.getName()).matches() || AdviceCode.proceedsOnce(code) ? null : source;
    }

    private static boolean hasNoUnknownAdvice(Class<?> beanClass, Method method, @Nullable Class<?> unknown) {
        if (unknown != null) {
            LoggerFactory.getLogger(JobTransaction.class)
                    .warn(
                            "The job method {}.{} can commit twice after a crash, because advice in {} surrounds its transaction and may run it several times (cure: make the method idempotent, or remove the @Order of that aspect)",
                            beanClass.getSimpleName(),
                            method.getName(),
                            unknown.getName());
        }
        return unknown == null;
    }

    @Override
    public @Nullable Object proceed() throws Throwable {
        Object result = call.proceed();
        Object outcome = result instanceof CompletionStage<?> stage ? stage.toCompletableFuture() : result;
        if (outcome instanceof Future<?> future && !(future instanceof ScheduledFuture<?>)) {
            if (!future.isDone()) {
                throw new IllegalStateException(
                        getMethod().getName() + " has returned a future that is not complete" + FUTURE_PROBLEM);
            }
            // Spring rolls back after a future that has failed.
            if (future.state() != Future.State.SUCCESS) {
                return result;
            }
        }
        SupervisedRun run = SupervisedRun.current();
        if (run != null) {
            run.transactions().methodSucceeded();
        }
        return result;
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
