package dev.inlay.spring.internal.diagnostics;

import dev.inlay.spring.method.InvalidMethodException;
import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;

/** Analyzes an {@link InvalidMethodException}: the runtime cannot call a method as its annotation says. */
final class InvalidMethodFailureAnalyzer extends AbstractFailureAnalyzer<InvalidMethodException> {

    @Override
    protected FailureAnalysis analyze(Throwable rootFailure, InvalidMethodException cause) {
        return new FailureAnalysis(String.valueOf(cause.getMessage()), "Correct the method or its annotation.", cause);
    }
}
