package dev.inlay.internal.workflow;

import static org.assertj.core.api.Assertions.assertThat;

import brave.Tracing;
import brave.handler.MutableSpan;
import brave.handler.SpanHandler;
import brave.propagation.TraceContext;
import dev.inlay.internal.endpoint.MetricSettings;
import dev.inlay.internal.network.metrics.DaprMetrics;
import dev.inlay.internal.telemetry.ObservedTelemetry;
import dev.inlay.internal.telemetry.Telemetry;
import dev.inlay.protocol.internal.workflow.CreateInstanceRequest;
import io.micrometer.observation.ObservationRegistry;
import io.micrometer.tracing.brave.bridge.BravePropagator;
import io.micrometer.tracing.brave.bridge.W3CPropagation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class WorkflowTelemetryTests {

    private static final String TRACE = "4bf92f3577b34da6a3ce929d0e0e4736";
    private static final String CALLER = "00f067aa0ba902b7";

    private final List<MutableSpan> spans = new ArrayList<>();
    private final Tracing tracing = Tracing.newBuilder()
            .propagationFactory(new W3CPropagation())
            .addSpanHandler(new SpanHandler() {
                @Override
                public boolean end(TraceContext context, MutableSpan span, Cause cause) {
                    return spans.add(span);
                }
            })
            .build();
    private final Lab lab = new Lab(1, 2, Lab.settings(false));
    private final DaprMetrics metrics = new DaprMetrics(Lab.APP, MetricSettings.defaults(), lab.time);

    WorkflowTelemetryTests() {
        ObservationRegistry registry = ObservationRegistry.create();
        registry.observationConfig().observationHandler(context -> true);
        lab.telemetry = metrics.telemetry(ObservedTelemetry.of(registry, new BravePropagator(tracing)));
        lab.killAll();
        lab.workflows.put("order", flow -> flow.join(flow.timer(Duration.ofMinutes(5))) + flow.call(flow.input(), ""));
    }

    @AfterEach
    void closeTracing() {
        tracing.close();
    }

    @Test
    void theSpansContinueTheTraceOfTheCallerAcrossARestart() {
        List<String> parentsInWorker = new ArrayList<>();
        lab.onActivity =
                request -> parentsInWorker.add(request.getParentTraceContext().getTraceParent());
        lab.result(lab.client()
                .start(Lab.request("order", "a", "echo").toBuilder()
                        .setParentTraceContext(WorkflowSpans.context("00-" + TRACE + "-" + CALLER + "-01", null))
                        .build()));
        lab.pass(Duration.ofMinutes(1));

        lab.killAll();
        lab.output("a");

        assertThat(spans)
                .extracting(MutableSpan::name)
                .containsExactly("create_orchestration||order", "timer", "activity||echo", "orchestration||order");
        assertThat(spans).extracting(MutableSpan::traceId).containsOnly(TRACE);
        String start = spans.get(0).id();
        assertThat(spans).extracting(MutableSpan::parentId).containsExactly(CALLER, start, start, start);
        assertThat(parentsInWorker)
                .containsExactly("00-" + TRACE + "-" + spans.get(2).id() + "-01");
        MutableSpan run = spans.get(3);
        assertThat(run.tag("durabletask.runtime_status")).isEqualTo("COMPLETED");
        assertThat((run.finishTimestamp() - run.startTimestamp()) / 1_000_000).isEqualTo(300);
    }

    @Test
    void theTraceOfACallerInGoIsContinued() {
        CreateInstanceRequest.Builder request = Lab.request("order", "a", "echo").toBuilder();
        request.getParentTraceContextBuilder().setTraceParent(TRACE).setSpanID(CALLER);

        lab.result(lab.client().start(request.build()));
        lab.output("a");

        assertThat(spans).hasSize(4).extracting(MutableSpan::traceId).containsOnly(TRACE);
        assertThat(spans.get(0).parentId()).isEqualTo(CALLER);
    }

    @Test
    void theMetricsHaveDaprsNamesAndLabels() {
        lab.start("order", "a", "echo");
        lab.start("order", "b", "fail");
        lab.end("a");
        lab.end("b");

        List<String> series = metrics.scrape()
                .lines()
                .filter(line -> line.startsWith("dapr_runtime_workflow_"))
                .map(line -> line.replaceAll("dapr_runtime_workflow_|app_id=\"lab\",|namespace=\"\",|\"|\\.0$", ""))
                .toList();
        assertThat(series)
                .contains(
                        "operation_count{operation=create_workflow,status=success} 2",
                        "execution_count{status=success,workflow_name=order} 1",
                        "execution_count{status=failed,workflow_name=order} 1",
                        "execution_latency_count{status=success,workflow_name=order} 1",
                        "scheduling_latency_count{workflow_name=order} 2",
                        "activity_operation_count{activity_name=fail,status=success} 1",
                        "activity_execution_count{activity_name=fail,status=failed} 1",
                        "activity_execution_count{activity_name=echo,status=success} 1",
                        "payload_size_ratio_count{workflow_name=order} 6",
                        "activity_payload_size_ratio_count{activity_name=echo,workflow_name=order} 1");
    }

    @Test
    void anApplicationWithoutWorkflowsHasNoneOfTheirMeters() {
        DaprMetrics other = new DaprMetrics(Lab.APP, MetricSettings.defaults(), lab.time);

        other.telemetry(Telemetry.none()).actorListener().actorMoved("Cart");

        assertThat(other.scrape()).doesNotContain("dapr_runtime_workflow_");
    }
}
