package dev.inlay.spring.internal.runtime;

import dev.inlay.internal.job.client.JobBlock;
import dev.inlay.internal.telemetry.ActorClientObservationContext;
import dev.inlay.internal.telemetry.InboundObservationContext;
import io.micrometer.core.instrument.LongTaskTimer;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tag;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationHandler;
import java.util.List;

/**
 * Records the timers {@code <name>.active} that Inlay's alerts and dashboard query. Spring Boot 4.2 records none unless the application
 * asks for them for all observations. Must follow Spring Boot's handler.
 */
record ActiveTimers(MeterRegistry meters) implements ObservationHandler<Observation.Context> {

    @Override
    public boolean supportsContext(Observation.Context context) {
        return context instanceof ActorClientObservationContext
                || (context instanceof InboundObservationContext inbound
                        && JobBlock.TRIGGER.equals(inbound.observation()));
    }

    @Override
    public void onStart(Observation.Context context) {
        // Micrometer's own handler leaves its sample in the context.
        if (!context.containsKey(LongTaskTimer.Sample.class) && !context.containsKey(this)) {
            List<Tag> tags = context.getLowCardinalityKeyValues().stream()
                    .map(pair -> Tag.of(pair.getKey(), pair.getValue()))
                    .toList();
            context.put(
                    this,
                    meters.more()
                            .longTaskTimer(context.getName() + ".active", tags)
                            .start());
        }
    }

    @Override
    public void onStop(Observation.Context context) {
        LongTaskTimer.Sample sample = context.get(this);
        if (sample != null) {
            sample.stop();
        }
    }
}
