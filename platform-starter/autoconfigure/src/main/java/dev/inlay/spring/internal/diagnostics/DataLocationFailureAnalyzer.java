package dev.inlay.spring.internal.diagnostics;

import dev.inlay.internal.cluster.move.DataLocationException;
import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;

/** Analyzes a {@link DataLocationException}. */
final class DataLocationFailureAnalyzer extends AbstractFailureAnalyzer<DataLocationException> {

    @Override
    protected FailureAnalysis analyze(Throwable rootFailure, DataLocationException failure) {
        return new FailureAnalysis(failure.problem(), failure.cure(), failure);
    }
}
