package dev.inlay.spring.internal.diagnostics;

import dev.inlay.internal.boot.MissingModuleException;
import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;

/** Analyzes a {@link MissingModuleException}, whose message has the cure. */
final class MissingModuleFailureAnalyzer extends AbstractFailureAnalyzer<MissingModuleException> {

    @Override
    protected FailureAnalysis analyze(Throwable rootFailure, MissingModuleException failure) {
        return new FailureAnalysis(String.valueOf(failure.getMessage()), null, failure);
    }
}
