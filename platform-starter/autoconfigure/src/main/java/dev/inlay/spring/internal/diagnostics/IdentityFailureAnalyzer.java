package dev.inlay.spring.internal.diagnostics;

import dev.inlay.internal.network.identity.IdentityUnavailableException;
import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;

/** Analyzes an {@link IdentityUnavailableException}: sentry issued no certificate for the application. */
final class IdentityFailureAnalyzer extends AbstractFailureAnalyzer<IdentityUnavailableException> {

    @Override
    protected FailureAnalysis analyze(Throwable rootFailure, IdentityUnavailableException failure) {
        return new FailureAnalysis(
                String.valueOf(failure.getMessage()),
                "Check that dapr-sentry is running, and look for this pod in its log. The annotation dapr.io/app-id of"
                        + " the pod must match the app id of the application, and inlay.kubernetes.sentry-address must"
                        + " be the address of sentry.",
                failure);
    }
}
