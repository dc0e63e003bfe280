package dev.inlay.internal.workflow;

import static org.assertj.core.api.Assertions.assertThat;

import brave.Tracing;
import brave.handler.MutableSpan;
import brave.handler.SpanHandler;
import brave.propagation.TraceContext;
import brave.sampler.Sampler;
import dev.inlay.internal.endpoint.MetricSettings;
import dev.inlay.internal.network.metrics.DaprMetrics;
import dev.inlay.internal.telemetry.ObservedTelemetry;
import dev.inlay.protocol.internal.workflow.ExecutionTerminatedEvent;
import dev.inlay.workflow.WorkflowFailure;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.observation.DefaultMeterObservationHandler;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.micrometer.observation.ObservationRegistry;
import io.micrometer.tracing.brave.bridge.BraveCurrentTraceContext;
import io.micrometer.tracing.brave.bridge.BravePropagator;
import io.micrometer.tracing.brave.bridge.BraveTracer;
import io.micrometer.tracing.brave.bridge.W3CPropagation;
import io.micrometer.tracing.handler.PropagatingReceiverTracingObservationHandler;
import io.micrometer.tracing.propagation.Propagator;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The meters of workflows in the application's registry. */
class WorkflowMeterTests {

    private final MeterRegistry meters = new SimpleMeterRegistry();
    private final ObservationRegistry observations = ObservationRegistry.create();
    private final BeanLab beans = new BeanLab(1, 1, false);
    private final Lab lab = beans.lab;
    private final DaprMetrics dapr = new DaprMetrics(Lab.APP, MetricSettings.defaults(), lab.time);
    private boolean samples;

    WorkflowMeterTests() {
        observations.observationConfig().observationHandler(new DefaultMeterObservationHandler(meters));
        lab.telemetry = dapr.telemetry(ObservedTelemetry.of(observations, Propagator.NOOP, meters));
    }

    @AfterEach
    void close() {
        beans.close();
    }

    private long timedActivities() {
        return meters.get("inlay.workflow.activity")
                .tags("component", "Shop", "error", "none")
                .timer()
                .count();
    }

    @Test
    void anActivityIsTimedWithoutATracer() {
        beans.deploy(run -> run.shop.echo(run.input));

        beans.start("a", "tea");

        assertThat(beans.result("a")).isEqualTo("tea");
        assertThat(timedActivities()).isOne();
    }

    @Test
    void anActivityOfAWorkflowThatIsNotSampledIsTimedAndBeginsNoTrace() {
        List<MutableSpan> spans = new ArrayList<>();
        try (Tracing tracing = tracing(spans)) {
            Propagator propagator = new BravePropagator(tracing);
            BraveTracer tracer =
                    new BraveTracer(tracing.tracer(), new BraveCurrentTraceContext(tracing.currentTraceContext()));
            observations
                    .observationConfig()
                    .observationHandler(new PropagatingReceiverTracingObservationHandler<>(tracer, propagator));
            lab.telemetry = ObservedTelemetry.of(observations, propagator, meters);
            beans.deploy(run -> run.shop.echo(run.next()));
            beans.start("unsampled", "");
            samples = true;

            beans.signal("unsampled", "tea");

            assertThat(beans.result("unsampled")).isEqualTo("tea");
            assertThat(timedActivities()).isOne();
            assertThat(spans).isEmpty();

            beans.start("sampled", "");
            beans.signal("sampled", "milk");

            assertThat(beans.result("sampled")).isEqualTo("milk");
            assertThat(spans).anyMatch(span -> "workflow".equals(span.tag("db.system")));
        }
    }

    private Tracing tracing(List<MutableSpan> spans) {
        return Tracing.newBuilder()
                .propagationFactory(new W3CPropagation())
                .sampler(new Sampler() {
                    @Override
                    public boolean isSampled(long traceId) {
                        return samples;
                    }
                })
                .addSpanHandler(new SpanHandler() {
                    @Override
                    public boolean end(TraceContext context, MutableSpan span, Cause cause) {
                        return spans.add(span);
                    }
                })
                .build();
    }

    @Test
    void workflowsThatEndAreCountedByNameAndStatus() {
        beans.deploy(run -> switch (run.input) {
            case "fail" -> throw new WorkflowFailure("the card was declined");
            case "wait" -> run.next();
            default -> run.input;
        });

        List.of("tea", "fail", "wait").forEach(input -> beans.start(input, input));
        lab.result(lab.client().terminate("wait", ExecutionTerminatedEvent.getDefaultInstance()));
        lab.pass(Duration.ofMinutes(1));

        assertThat(meters.get("inlay.workflow.ended")
                        .tag("workflow.name", "Script")
                        .counters())
                .extracting(counter -> counter.getId().getTag("status") + " " + counter.count())
                .containsExactlyInAnyOrder("completed 1.0", "failed 1.0", "terminated 1.0");
        assertThat(dapr.scrape())
                .containsPattern("workflow_execution_count\\{.*status=\"failed\".*} 2")
                .doesNotContain("terminated");
    }

    @Test
    void aStuckWorkflowIsInTheGaugeUntilItGoesOn() {
        beans.failing.add("tea");
        beans.deploy(run -> {
            if (beans.failing.contains(run.input)) {
                throw new IllegalStateException("a fault of the code");
            }
            return run.input;
        });
        beans.start("a", "tea");
        beans.assertStalled("a", "a fault of the code");

        assertThat(meters.get("inlay.workflow.stuck")
                        .tag("reason", "code_error")
                        .gauge()
                        .value())
                .isOne();
        assertThat(meters.find("inlay.workflow.ended").counters()).isEmpty();

        beans.failing.clear();

        assertThat(beans.result("a")).isEqualTo("tea");
        assertThat(meters.get("inlay.workflow.stuck").gauge().value()).isZero();
    }
}
