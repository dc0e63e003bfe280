package dev.inlay.spring.internal.diagnostics;

import dev.inlay.component.InvalidManifestException;
import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;

/** Analyzes an {@link InvalidManifestException}, whose message lists the errors of all manifests. */
final class InvalidManifestFailureAnalyzer extends AbstractFailureAnalyzer<InvalidManifestException> {

    @Override
    protected FailureAnalysis analyze(Throwable rootFailure, InvalidManifestException cause) {
        return new FailureAnalysis(String.valueOf(cause.getMessage()), "Correct the fields listed above.", cause);
    }
}
