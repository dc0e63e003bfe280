package dev.inlay.spring.internal.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.internal.job.client.JobBlock;
import dev.inlay.internal.telemetry.ObservedTelemetry;
import dev.inlay.message.MessageHeaders;
import io.micrometer.core.instrument.LongTaskTimer;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.observation.DefaultMeterObservationHandler;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.micrometer.observation.ObservationRegistry;
import io.micrometer.tracing.propagation.Propagator;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.Disposable;
import reactor.core.publisher.Mono;

class ActiveTimersTests {

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @SuppressWarnings({"deprecation", "removal"}) // Spring Boot 3.5 has only this constructor.
    void aRunningJobCountsOnceWhetherOrNotMicrometerTimesIt(boolean hasMicrometersTimer) {
        MeterRegistry meters = new SimpleMeterRegistry();
        ObservationRegistry registry = ObservationRegistry.create();
        if (hasMicrometersTimer) {
            registry.observationConfig().observationHandler(new DefaultMeterObservationHandler(meters));
        }
        registry.observationConfig().observationHandler(new ActiveTimers(meters));

        Disposable run = ObservedTelemetry.of(registry, Propagator.NOOP, meters)
                .observeInbound(JobBlock.TRIGGER, "scheduler", "run", MessageHeaders.empty(), _ -> Mono.never())
                .subscribe();

        LongTaskTimer timer = meters.get("inlay.jobs.trigger.active").longTaskTimer();
        assertThat(timer.activeTasks()).isOne();
        run.dispose();
        assertThat(timer.activeTasks()).isZero();
    }
}
