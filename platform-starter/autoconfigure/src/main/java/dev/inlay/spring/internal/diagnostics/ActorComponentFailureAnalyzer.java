package dev.inlay.spring.internal.diagnostics;

import dev.inlay.actor.ActorContext;
import dev.inlay.actor.ActorState;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.NoSuchBeanDefinitionException;
import org.springframework.beans.factory.UnsatisfiedDependencyException;
import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;

/** Analyzes why there is no state of an actor to inject: its class is not only an actor, but also a bean. */
@Order(Ordered.HIGHEST_PRECEDENCE)
final class ActorComponentFailureAnalyzer extends AbstractFailureAnalyzer<UnsatisfiedDependencyException> {

    private static final Set<Class<?>> OF_ACTORS = Set.of(ActorState.class, ActorContext.class);

    @Override
    protected @Nullable FailureAnalysis analyze(Throwable rootFailure, UnsatisfiedDependencyException cause) {
        NoSuchBeanDefinitionException missing = findCause(rootFailure, NoSuchBeanDefinitionException.class);
        Class<?> type = missing == null || missing.getResolvableType() == null
                ? null
                : missing.getResolvableType().resolve();
        return type == null || !OF_ACTORS.contains(type)
                ? null
                : new FailureAnalysis(
                        "The bean '" + cause.getBeanName() + "' needs " + type.getSimpleName()
                                + ", which only actors have. Inlay creates them, so they are not beans.",
                        "Remove @Component or the @Bean method, and see that the class has the annotation @Actor.",
                        cause);
    }
}
