package dev.inlay.controlplane;

import dev.inlay.controlplane.process.RoleStartException;
import dev.inlay.error.AddressUnavailableException;
import java.util.Optional;
import org.springframework.boot.SpringBootExceptionReporter;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;

/**
 * Suppresses Spring Boot's failure report where the program itself logs one fatal line with the findReason, as Dapr's
 * programs do.
 */
@Order(Ordered.HIGHEST_PRECEDENCE)
final class StartupFailureReporter implements SpringBootExceptionReporter {

    /** Spring Boot creates reporters with this constructor. */
    StartupFailureReporter(ConfigurableApplicationContext context) {}

    @Override
    public boolean reportException(Throwable failure) {
        return findReason(failure).isPresent();
    }

    /** The cause that explains the failure to the user; empty for an unexpected failure. */
    static Optional<RuntimeException> findReason(Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof RoleStartException startup) {
                return Optional.of(startup);
            }
            if (cause instanceof AddressUnavailableException address) {
                return Optional.of(address);
            }
        }
        return Optional.empty();
    }

    /** The log scope for the failure. */
    static String scope(RuntimeException reason, String defaultScope) {
        return reason instanceof RoleStartException startup ? startup.scope() : defaultScope;
    }
}
