package dev.inlay.spring.internal.kubernetes;

import dev.inlay.internal.health.Readiness;
import dev.inlay.internal.health.ReadinessLogger;
import dev.inlay.internal.network.operator.ControlPlaneClient;
import dev.inlay.internal.network.operator.ControlPlaneSettings;
import dev.inlay.time.TimeSource;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.DisposableBean;
import reactor.core.Disposable;

/**
 * Connects to the control plane while the application context is created, because the application needs its identity
 * and its manifests to start. Logs every few seconds what it is waiting for.
 */
public final class ControlPlaneConnection implements DisposableBean {

    private final ControlPlaneClient controlPlane;
    private final Readiness readiness = new Readiness();
    private final Disposable report;
    private @Nullable ControlPlaneSettings membership;

    public ControlPlaneConnection(ControlPlaneClient controlPlane) {
        this.controlPlane = controlPlane;
        this.report = ReadinessLogger.start(readiness, TimeSource.system());
    }

    /** Returns the readiness of the control plane, to which the runtime adds its components. */
    public Readiness readiness() {
        return readiness;
    }

    /**
     * Returns the identity and the manifests of the application. The first call blocks until they are available, so it
     * must not be made on an event loop.
     *
     * @throws dev.inlay.internal.network.identity.IdentityUnavailableException if sentry issues no certificate
     * @throws dev.inlay.internal.network.operator.OperatorUnavailableException if the operator returns no manifests
     */
    public synchronized ControlPlaneSettings membership() {
        ControlPlaneSettings current = membership;
        if (current == null) {
            current = Objects.requireNonNull(controlPlane.connect(readiness).block());
            membership = current;
        }
        return current;
    }

    @Override
    public void destroy() {
        report.dispose();
        controlPlane.close();
    }
}
