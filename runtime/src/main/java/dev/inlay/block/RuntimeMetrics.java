package dev.inlay.block;

import dev.inlay.annotation.InternalApi;
import dev.inlay.component.InitListener;
import dev.inlay.resiliency.PolicyListener;
import dev.inlay.telemetry.Telemetry;

/** Records Dapr's metrics of a runtime. Thread-safe. */
@InternalApi
public interface RuntimeMetrics {

    /** Measures operations on components and service invocation, in addition to the given telemetry. */
    Telemetry telemetry(Telemetry other);

    /** Measures resiliency policies. */
    PolicyListener policies();

    /** Counts components. */
    InitListener components();
}
