package dev.inlay.internal.block;

import dev.inlay.internal.component.InitListener;
import dev.inlay.internal.resiliency.PolicyListener;
import dev.inlay.internal.telemetry.Telemetry;

/** Records Dapr's metrics of a runtime. Thread-safe. */
public interface RuntimeMetrics {

    /** Measures operations on components and service invocation, in addition to the given telemetry. */
    Telemetry telemetry(Telemetry other);

    /** Measures resiliency policies. */
    PolicyListener policies();

    /** Counts components. */
    InitListener components();
}
