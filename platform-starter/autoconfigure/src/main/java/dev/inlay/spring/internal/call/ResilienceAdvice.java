package dev.inlay.spring.internal.call;

import dev.inlay.internal.call.AdmittedCall;
import dev.inlay.internal.call.SupervisedRun;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.util.Set;
import java.util.stream.Stream;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.Pointcut;
import org.springframework.aop.framework.Advised;
import org.springframework.aop.support.AopUtils;
import org.springframework.aop.support.DefaultPointcutAdvisor;
import org.springframework.aop.support.StaticMethodMatcherPointcut;
import org.springframework.core.annotation.MergedAnnotation;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.core.annotation.MergedAnnotations.SearchStrategy;
import org.springframework.util.StringValueResolver;

/**
 * Fits the retries and concurrency limits of any bean to the background work that calls the bean. Other callers notice nothing. The
 * annotations are known by name, because their libraries are optional.
 */
final class ResilienceAdvice {

    private static final String LIMIT = "org.springframework.resilience.annotation.ConcurrencyLimit";

    private static final Pointcut LIMITED = new Annotated(Set.of(LIMIT));

    private static final Pointcut RETRIED = new Annotated(Set.of(
            "org.springframework.resilience.annotation.Retryable",
            "org.springframework.retry.annotation.Retryable",
            "io.github.resilience4j.retry.annotation.Retry"));

    private static final class Annotated extends StaticMethodMatcherPointcut {

        private final Set<String> types;

        Annotated(Set<String> types) {
            this.types = types;
        }

        @Override
        public boolean matches(Method method, Class<?> beanClass) {
            return annotationsOf(beanClass, method)
                    .anyMatch(all -> types.stream().anyMatch(all::isPresent));
        }
    }

    private ResilienceAdvice() {}

    /** Those of the method first. */
    private static Stream<MergedAnnotations> annotationsOf(Class<?> beanClass, Method method) {
        return Stream.<AnnotatedElement>of(AopUtils.getMostSpecificMethod(method, beanClass), beanClass)
                .map(element -> MergedAnnotations.from(element, SearchStrategy.TYPE_HIERARCHY));
    }

    /** To be called when the proxy has its other advice. */
    static void addTo(Advised proxy) {
        Class<?> beanClass = proxy.getTargetClass();
        if (beanClass == null || proxy.isFrozen()) {
            return;
        }
        if (AopUtils.canApply(RETRIED, beanClass)) {
            proxy.addAdvisor(new DefaultPointcutAdvisor(RETRIED, (MethodInterceptor) ResilienceAdvice::keepInterrupt));
        }
        if (AopUtils.canApply(LIMITED, beanClass)) {
            proxy.addAdvisor(0, new DefaultPointcutAdvisor(LIMITED, (MethodInterceptor) ResilienceAdvice::pauseClock));
            proxy.addAdvisor(new DefaultPointcutAdvisor(LIMITED, (MethodInterceptor) ResilienceAdvice::resumeClock));
        }
    }

    /** An {@code InterruptedException} clears the flag, and without the flag a retry would do the work of a stopped run. */
    private static @Nullable Object keepInterrupt(MethodInvocation invocation) throws Throwable {
        try {
            return invocation.proceed();
        } catch (Exception failure) {
            if (SupervisedRun.current() instanceof SupervisedRun run && run.stopOrder() != null) {
                Thread.currentThread().interrupt();
            }
            throw failure;
        }
    }

    /** The wait for the limit does not count towards a timeout. */
    private static @Nullable Object pauseClock(MethodInvocation invocation) throws Throwable {
        setPaused(true);
        try {
            return invocation.proceed();
        } finally {
            setPaused(false);
        }
    }

    private static @Nullable Object resumeClock(MethodInvocation invocation) throws Throwable {
        setPaused(false);
        return invocation.proceed();
    }

    private static void setPaused(boolean pauses) {
        if (AdmittedCall.current() instanceof AdmittedCall call) {
            call.setPaused(pauses);
        }
    }

    /** How many calls Spring lets into the method at a time; {@link Integer#MAX_VALUE} without a limit. */
    static int concurrencyLimit(Class<?> beanClass, Method method, StringValueResolver texts) {
        return annotationsOf(beanClass, method)
                .map(all -> all.get(LIMIT))
                .filter(MergedAnnotation::isPresent)
                .findFirst()
                .map(limit -> {
                    String text = new SpringAnnotations(texts).resolve(limit.getString("limitString"));
                    return text.isEmpty() ? limit.getInt("limit") : Integer.parseInt(text);
                })
                .filter(limit -> limit > 0)
                .orElse(Integer.MAX_VALUE);
    }
}
