package dev.inlay.internal.telemetry;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.component.AppIdentity;
import dev.inlay.internal.endpoint.MetricSettings;
import dev.inlay.internal.network.metrics.DaprMetrics;
import dev.inlay.time.TimeSource;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.micrometer.observation.ObservationRegistry;
import io.micrometer.tracing.propagation.Propagator;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Behind Dapr's metrics, which must pass on what they are told. */
class RegistryMetersTests {

    private final MeterRegistry meters = new SimpleMeterRegistry();
    private final Telemetry telemetry = new DaprMetrics(
                    new AppIdentity("shop", ""), MetricSettings.defaults(), TimeSource.system())
            .telemetry(ObservedTelemetry.of(ObservationRegistry.NOOP, Propagator.NOOP, meters));

    @Test
    void stuckActorsAreCountedByTypeWithoutThoseOfWorkflows() {
        ActorListener listener = telemetry.actorListener();

        listener.stuckTurnsChanged("Cart", 1);
        listener.stuckTurnsChanged("Cart", 1);
        listener.stuckTurnsChanged("Cart", -1);
        listener.stuckTurnsChanged("dapr.internal.default.shop.workflow", 1);

        assertThat(meters.get("inlay.actor.stuck").gauges())
                .extracting(gauge -> gauge.getId().getTag("actor.type") + " " + gauge.value())
                .containsExactly("Cart 1.0");
    }

    @Test
    void failedTriggersAreCountedFromZeroSoThatTheFirstIsAnIncrease() {
        FailureListener.of(telemetry).triggerFailed(true);

        assertThat(meters.get("inlay.triggers.failed").counters())
                .extracting(counter -> counter.getId().getTag("kind") + " " + counter.count())
                .containsExactlyInAnyOrder("job 0.0", "reminder 1.0");
    }

    @Test
    void namesThatCallersChooseAreLimited() {
        WorkflowListener workflows = InternalTelemetry.of(telemetry).workflowListener();

        for (int n = 0; n < 250; n++) {
            workflows.workflowEnded("order-" + n, WorkflowListener.FAILED, Duration.ZERO);
            FailureListener.of(telemetry).deadLetterPublished("pubsub", "orders-" + n);
        }

        assertThat(meters.get("inlay.workflow.ended")
                        .tag("workflow.name", "OTHER")
                        .counter()
                        .count())
                .isEqualTo(50);
        assertThat(meters.get("inlay.pubsub.dead.letters")
                        .tag("operation", "OTHER")
                        .counter()
                        .count())
                .isEqualTo(50);
    }
}
