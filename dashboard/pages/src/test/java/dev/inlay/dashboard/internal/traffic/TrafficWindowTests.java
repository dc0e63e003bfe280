package dev.inlay.dashboard.internal.traffic;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.assertj.core.api.Assertions.within;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class TrafficWindowTests {

    private final TrafficWindow window = new TrafficWindow("client");

    private long now;

    private void at(int seconds, String metrics) {
        now = Duration.ofSeconds(seconds).toNanos();
        window.add(now, metrics);
    }

    private List<Edge> edges() {
        return window.edges(now);
    }

    /** The metrics after some calls of order-service, half of which took up to 5 ms, and the others up to 10. */
    private static String calls(int sent, int answered, int failed) {
        return """
                # TYPE dapr_runtime_service_invocation_req_sent_total counter
                dapr_runtime_service_invocation_req_sent_total{app_id="client",dst_app_id="orders",type="unary"} %d
                dapr_runtime_service_invocation_res_recv_total{app_id="client",src_app_id="orders",status="200",type="unary"} %d
                dapr_runtime_service_invocation_res_recv_total{app_id="client",src_app_id="orders",status="500",type="unary"} %d
                dapr_runtime_service_invocation_res_recv_latency_ms_bucket{src_app_id="orders",status="200",le="5"} %d
                dapr_runtime_service_invocation_res_recv_latency_ms_bucket{src_app_id="orders",status="200",le="10"} %d
                dapr_runtime_service_invocation_res_recv_latency_ms_bucket{src_app_id="orders",status="200",le="+Inf"} %d
                """.formatted(sent, answered - failed, failed, answered / 2, answered, answered);
    }

    @Test
    void callsAreCountedFromTheFirstReadingOn() {
        at(0, calls(1000, 1000, 0));
        assertThat(edges()).isEmpty();

        at(20, calls(1040, 1040, 0));

        assertThat(edges()).singleElement().satisfies(edge -> {
            assertThat(edge.from()).isEqualTo("client");
            assertThat(edge.to()).isEqualTo("orders");
            assertThat(edge.isToComponent()).isFalse();
            assertThat(edge.calls()).isEqualTo(40);
            assertThat(edge.perSecond()).isEqualTo(2);
            assertThat(edge.failures()).isZero();
            assertThat(edge.p95Millis()).isCloseTo(9.5, within(0.01));
        });
    }

    @Test
    void callsOlderThanAMinuteAreForgotten() {
        at(0, calls(0, 0, 0));
        at(10, calls(500, 500, 0));
        at(80, calls(500, 500, 0));
        at(90, calls(500, 500, 0));

        assertThat(edges()).isEmpty();
    }

    @Test
    void frequentReadingsAreThinnedOut() {
        for (int i = 0; i <= 100; i++) {
            at(2 * i, calls(2 * i, 2 * i, 0));
        }

        assertThat(window.size()).isLessThan(20);
        assertThat(edges()).singleElement().satisfies(edge -> {
            assertThat(edge.calls()).isBetween(54L, 60L);
            assertThat(edge.perSecond()).isEqualTo(1);
        });
    }

    @Test
    void callsOfAnInstanceThatNoLongerAnswersAreForgotten() {
        at(0, calls(0, 0, 0));
        at(10, calls(500, 500, 0));
        assertThat(edges()).hasSize(1);

        now = Duration.ofSeconds(80).toNanos();

        assertThat(edges()).isEmpty();
    }

    @Test
    void errorsAndMissingAnswersAreFailures() {
        at(0, calls(10, 10, 0));
        at(2, calls(20, 15, 3));
        at(4, calls(21, 15, 3));

        // 3 errors, and 5 calls that had no answer within 2 seconds. The last call may still get one.
        assertThat(edges()).singleElement().extracting(Edge::failures).isEqualTo(8L);
    }

    @Test
    void operationsOfComponentsAreCalls() {
        String metrics = """
                dapr_component_state_count{app_id="orders",component="statestore",namespace="",operation="set",success="true"} %d
                dapr_component_state_count{app_id="orders",component="statestore",namespace="",operation="set",success="false"} %d
                dapr_component_state_latencies_count{app_id="orders",component="statestore",operation="set",success="true"} %1$d
                """;
        at(0, metrics.formatted(0, 0));
        at(10, metrics.formatted(20, 1));

        assertThat(edges()).singleElement().satisfies(edge -> {
            assertThat(edge.to()).isEqualTo("statestore");
            assertThat(edge.isToComponent()).isTrue();
            assertThat(edge.calls()).isEqualTo(21);
            assertThat(edge.failures()).isEqualTo(1);
            assertThat(edge.p95Millis()).isNull();
        });
    }

    @Test
    void anEventFromAnOutboxIsOneCall() {
        String metrics = """
                dapr_component_outbox_prepare_count{app_id="orders",component="pubsub",success="true",topic="placed"} %d
                dapr_component_outbox_relay_count{app_id="orders",component="pubsub",success="true",topic="placed"} %1$d
                dapr_component_pubsub_egress_count{app_id="orders",component="pubsub",success="true",topic="placed"} %1$d
                """;
        at(0, metrics.formatted(0));
        at(10, metrics.formatted(7));

        assertThat(edges()).singleElement().extracting(Edge::calls).isEqualTo(7L);
    }

    @Test
    void eventsThatArePublishedTogetherCountEach() {
        String metrics = """
                dapr_component_pubsub_egress_bulk_count{app_id="orders",component="pubsub",success="true",topic="placed"} %d
                dapr_component_pubsub_egress_bulk_event_count{app_id="orders",component="pubsub",success="true",topic="placed"} %d
                """;
        at(0, metrics.formatted(0, 0));
        at(10, metrics.formatted(2, 30));

        assertThat(edges()).singleElement().extracting(Edge::calls).isEqualTo(30L);
    }

    @Test
    void callsOfTheLastMinutesAreKeptInSlots() {
        for (int i = 0; i <= 1000; i += 2) {
            at(i, calls(i < 500 ? i : 500, i < 500 ? i : 500, 0));
        }

        assertThat(window.slots()).hasSize(Slot.COUNT).extracting(Slot::number).isSorted();
        assertThat(window.slots()).last().satisfies(slot -> {
            assertThat(slot.number()).isEqualTo(99);
            assertThat(slot.calls()).isEmpty();
        });
        assertThat(window.slots().get(10).calls())
                .singleElement()
                .extracting(Edge::perSecond)
                .isEqualTo(1.0);
    }

    @Test
    void retriesAndTimeoutsAreCountedAndTheCircuitBreakerHasItsLatestState() {
        String metrics = """
                dapr_resiliency_activations_total{policy="retry",status="",target="app_orders"} %d
                dapr_resiliency_activations_total{policy="timeout",status="",target="app_orders"} %d
                dapr_resiliency_activations_total{policy="circuitbreaker",status="open",target="app_orders"} 9
                dapr_resiliency_cb_state{policy="circuitbreaker",status="closed",target="app_orders"} 0
                dapr_resiliency_cb_state{policy="circuitbreaker",status="open",target="app_orders"} 1
                dapr_resiliency_loaded{name="policies"} 1
                """;
        at(0, metrics.formatted(5, 0));
        at(10, metrics.formatted(8, 1));

        assertThat(window.policies(now)).containsExactly(new PolicyActivity("app_orders", "open", 3, 1));
    }

    @Test
    void bindingsConfigurationStoresAndCryptoProvidersAreCountedByDirectionAndOperation() {
        String metrics = """
                dapr_component_input_binding_count{component="queue",success="false"} %d
                dapr_component_output_binding_count{component="queue",operation="create",success="true"} %1$d
                dapr_component_output_binding_count{component="queue",operation="create",success="false"} %1$d
                dapr_component_output_binding_count{component="queue",operation="delete",success="true"} 7
                dapr_component_configuration_count{component="settings",operation="get",success="true"} %1$d
                dapr_component_crypto_count{component="keys",operation="crypto_op",success="true"} %1$d
                """;
        at(0, metrics.formatted(1));
        at(10, metrics.formatted(4));

        assertThat(edges())
                .extracting(Edge::to, Edge::isDelivery, Edge::calls, Edge::failures, Edge::operations)
                .containsExactlyInAnyOrder(
                        tuple("queue", true, 3L, 3L, Map.of()),
                        tuple("queue", false, 6L, 3L, Map.of("create", new Edge.Operation(6, 3))),
                        tuple("settings", false, 3L, 0L, Map.of("get", new Edge.Operation(3, 0))),
                        tuple("keys", false, 3L, 0L, Map.of("crypto_op", new Edge.Operation(3, 0))));
    }

    @Test
    void labelsCanContainAnyText() {
        assertThat(Sample.parse("m{a=\"x\\\"},\\\\\\n\",b=\"\"} 1.5e3 1700000000\nother 1\nm{broken 2\n", "m"::equals))
                .singleElement()
                .satisfies(sample -> {
                    assertThat(sample.label("a")).isEqualTo("x\"},\\\n");
                    assertThat(sample.value()).isEqualTo(1500);
                });
    }
}
