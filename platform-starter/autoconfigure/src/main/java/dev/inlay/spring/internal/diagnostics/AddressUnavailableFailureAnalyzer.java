package dev.inlay.spring.internal.diagnostics;

import dev.inlay.error.AddressUnavailableException;
import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;

/** Analyzes an {@link AddressUnavailableException}: a port of the runtime could not be opened. */
final class AddressUnavailableFailureAnalyzer extends AbstractFailureAnalyzer<AddressUnavailableException> {

    @Override
    protected FailureAnalysis analyze(Throwable rootFailure, AddressUnavailableException failure) {
        return new FailureAnalysis(
                "Port:    " + failure.purpose() + "\nAddress: " + failure.address() + "\nCause:   " + failure.reason(),
                "Identify and stop the process that is listening on this port, or configure another port (0 for any"
                        + " free port) with inlay.api.http-port, inlay.api.grpc-port, inlay.api.metrics-port,"
                        + " inlay.api.public-port or inlay.internal-grpc-port.",
                failure);
    }
}
