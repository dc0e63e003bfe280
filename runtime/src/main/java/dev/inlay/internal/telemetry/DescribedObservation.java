package dev.inlay.internal.telemetry;

import dev.inlay.internal.telemetry.InlayObservation.DescribedKey;
import io.micrometer.observation.docs.ObservationDocumentation;

/** An observation with what the reference page says about it. */
public interface DescribedObservation extends ObservationDocumentation {

    /** What is observed, in one sentence. */
    String description();

    /** The keys on the timer and on the span. */
    @Override
    DescribedKey[] getLowCardinalityKeyNames();

    /** The keys on the span only. */
    @Override
    DescribedKey[] getHighCardinalityKeyNames();
}
