package dev.inlay.spring.internal.diagnostics;

import dev.inlay.spring.internal.method.InvalidBeanMethodException;
import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;

/** Analyzes an {@link InvalidBeanMethodException}: the runtime cannot call a method as its annotation says. */
final class InvalidMethodFailureAnalyzer extends AbstractFailureAnalyzer<InvalidBeanMethodException> {

    @Override
    protected FailureAnalysis analyze(Throwable rootFailure, InvalidBeanMethodException cause) {
        return new FailureAnalysis(String.valueOf(cause.getMessage()), "Correct the method or its annotation.", cause);
    }
}
