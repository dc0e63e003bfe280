package dev.inlay.spring.internal.diagnostics;

import dev.inlay.internal.network.operator.OperatorUnavailableException;
import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;

/** Analyzes an {@link OperatorUnavailableException}: the operator returned no manifests for the application. */
final class OperatorFailureAnalyzer extends AbstractFailureAnalyzer<OperatorUnavailableException> {

    @Override
    protected FailureAnalysis analyze(Throwable rootFailure, OperatorUnavailableException failure) {
        return new FailureAnalysis(
                String.valueOf(failure.getMessage()),
                "Check that dapr-operator is running, and look for this namespace in its log."
                        + " inlay.kubernetes.control-plane-address must be the address of the operator. If"
                        + " inlay.kubernetes.configuration is set, a Configuration with this name must exist in the"
                        + " namespace of the application.",
                failure);
    }
}
