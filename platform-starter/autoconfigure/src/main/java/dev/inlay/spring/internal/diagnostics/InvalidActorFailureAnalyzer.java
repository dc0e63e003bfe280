package dev.inlay.spring.internal.diagnostics;

import dev.inlay.internal.actor.typed.InvalidActorException;
import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;

/** Analyzes an {@link InvalidActorException}: a class with the annotation {@code @Actor} cannot be used. */
final class InvalidActorFailureAnalyzer extends AbstractFailureAnalyzer<InvalidActorException> {

    @Override
    protected FailureAnalysis analyze(Throwable rootFailure, InvalidActorException cause) {
        return new FailureAnalysis(String.valueOf(cause.getMessage()), "Correct the class.", cause);
    }
}
