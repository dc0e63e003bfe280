package dev.inlay.spring.internal.outbox;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.TimeGauge;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.util.concurrent.TimeUnit;

/** What waits in the outbox, as metrics. */
public record OutboxMetrics(Outbox outbox) implements MeterBinder {

    @Override
    public void bindTo(MeterRegistry registry) {
        Gauge.builder("inlay.outbox.waiting", outbox, Outbox::waiting)
                .description("The events that are committed and not published yet.")
                .register(registry);
        TimeGauge.builder(
                        "inlay.outbox.lag",
                        outbox,
                        TimeUnit.MILLISECONDS,
                        all -> all.lag().toMillis())
                .description("The age of the oldest event that is not published yet.")
                .register(registry);
        Gauge.builder("inlay.outbox.rejected", outbox, Outbox::rejected)
                .description("The events that a broker does not accept, and that are kept.")
                .register(registry);
    }
}
