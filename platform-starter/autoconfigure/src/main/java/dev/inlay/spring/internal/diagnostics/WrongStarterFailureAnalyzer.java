package dev.inlay.spring.internal.diagnostics;

import dev.inlay.spring.internal.start.WrongStarterException;
import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;

/** Analyzes a {@link WrongStarterException}: each generation of Spring Boot has a starter of its own. */
final class WrongStarterFailureAnalyzer extends AbstractFailureAnalyzer<WrongStarterException> {

    @Override
    protected FailureAnalysis analyze(Throwable rootFailure, WrongStarterException failure) {
        return new FailureAnalysis(
                String.valueOf(failure.getMessage()),
                "Use " + failure.expected() + ", or " + failure.expected()
                        + "-slim if the other was the slim one. Its version is the same.",
                failure);
    }
}
