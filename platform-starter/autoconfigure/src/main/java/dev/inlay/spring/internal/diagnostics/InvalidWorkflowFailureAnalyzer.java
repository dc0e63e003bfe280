package dev.inlay.spring.internal.diagnostics;

import dev.inlay.workflow.InvalidWorkflowException;
import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;

/** Analyzes an {@link InvalidWorkflowException}: a type with {@code @Workflow} or {@code @Activities} cannot be used. */
final class InvalidWorkflowFailureAnalyzer extends AbstractFailureAnalyzer<InvalidWorkflowException> {

    @Override
    protected FailureAnalysis analyze(Throwable rootFailure, InvalidWorkflowException cause) {
        return new FailureAnalysis(String.valueOf(cause.getMessage()), "Correct the class.", cause);
    }
}
