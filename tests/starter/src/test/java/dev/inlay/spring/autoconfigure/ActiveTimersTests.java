package dev.inlay.spring.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.job.JobBlock;
import dev.inlay.telemetry.ComponentObservationContext;
import io.micrometer.core.instrument.LongTaskTimer;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.observation.DefaultMeterObservationHandler;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationRegistry;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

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

        Observation run = Observation.createNotStarted(
                        "inlay.jobs.trigger",
                        () -> new ComponentObservationContext(JobBlock.TRIGGER, "", "run"),
                        registry)
                .lowCardinalityKeyValue("job", "mail")
                .start();

        LongTaskTimer timer =
                meters.get("inlay.jobs.trigger.active").tag("job", "mail").longTaskTimer();
        assertThat(timer.activeTasks()).isOne();
        run.stop();
        assertThat(timer.activeTasks()).isZero();
    }
}
