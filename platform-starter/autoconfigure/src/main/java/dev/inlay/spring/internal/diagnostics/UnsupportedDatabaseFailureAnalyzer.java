package dev.inlay.spring.internal.diagnostics;

import dev.inlay.spring.outbox.UnsupportedDatabaseException;
import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;

/** Analyzes an {@link UnsupportedDatabaseException}: the application publishes events and has a database without an outbox. */
final class UnsupportedDatabaseFailureAnalyzer extends AbstractFailureAnalyzer<UnsupportedDatabaseException> {

    @Override
    protected FailureAnalysis analyze(Throwable rootFailure, UnsupportedDatabaseException failure) {
        return new FailureAnalysis(
                String.valueOf(failure.getMessage()),
                "Set inlay.outbox.enabled to false, and do not use the inbox. In a transaction, events, jobs and workflows then need immediately(), and a rollback does not take them back.",
                failure);
    }
}
