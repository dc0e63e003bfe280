package dev.inlay.internal.network.peer;

import static dev.inlay.internal.network.peer.ProxyClient.ascii;
import static dev.inlay.internal.network.peer.ProxyClient.next;
import static dev.inlay.internal.network.peer.ProxyClient.start;
import static dev.inlay.internal.network.peer.ProxyClient.text;
import static dev.inlay.internal.network.peer.ProxyClient.to;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.inlay.peer.PeerAddress;
import dev.inlay.time.TimeSource;
import io.grpc.Metadata;
import io.grpc.Status;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import reactor.test.scheduler.VirtualTimeScheduler;

/** Policies and reconnects repeat unary calls only, never streams. */
class ProxyPolicyTests {

    private static final String METHOD = "shop.Orders/Place";
    private static final Status SOLD_OUT = Status.RESOURCE_EXHAUSTED.withDescription("sold out");
    private static final String MANIFEST = """
            policies:
              timeouts:
                short: 5s
              retries:
                twice: {policy: constant, duration: 1s, maxRetries: 2}
                listed: {policy: constant, duration: 1s, maxRetries: 2, matching: {gRPCStatusCodes: "1,5-7"}}
              circuitBreakers:
                quick: {maxRequests: 1, timeout: 30s, trip: consecutiveFailures >= 2}
            targets:
              apps:
                callee: %s
            """;

    private final VirtualTimeScheduler clock = VirtualTimeScheduler.create();

    private TwoRuntimes runtimes(String target) {
        TimeSource time = TimeSource.of(clock);
        return new TwoRuntimes(time, TwoRuntimes.policies(MANIFEST.formatted(target), time));
    }

    /** Advances the virtual time until the condition is true. */
    private void passTimeUntil(java.util.concurrent.Callable<Boolean> done) {
        await().atMost(TwoRuntimes.LIMIT).pollInterval(Duration.ofMillis(5)).until(() -> {
            clock.advanceTimeBy(Duration.ofMillis(500));
            return done.call();
        });
    }

    @Test
    void a_unary_call_is_retried_with_the_same_message() throws Exception {
        try (TwoRuntimes runtimes = runtimes("{retry: twice}")) {
            runtimes.app.next(ScriptedApp.status(SOLD_OUT), ScriptedApp.status(SOLD_OUT), ScriptedApp.bytes("placed"));
            ProxyClient client =
                    start(runtimes.throughCaller(), METHOD, to("callee")).unary("an order");
            await().atMost(TwoRuntimes.LIMIT).until(() -> runtimes.app.responded.get() > 0);
            passTimeUntil(client.end::isDone);
            assertThat(client.response()).isEqualTo("placed");
            assertThat(runtimes.app.calls).hasSize(3);
        }
    }

    @Test
    void a_call_that_starts_slowly_does_not_count_as_a_stream() throws Exception {
        try (TwoRuntimes runtimes = runtimes("{retry: twice}")) {
            runtimes.resolveBy("callee", () -> {
                clock.advanceTimeBy(Duration.ofMillis(400));
                return List.of(runtimes.calleeAddress);
            });
            runtimes.app.next(ScriptedApp.status(SOLD_OUT), ScriptedApp.bytes("placed"));
            ProxyClient client =
                    start(runtimes.throughCaller(), METHOD, to("callee")).unary("an order");
            await().atMost(TwoRuntimes.LIMIT).until(() -> runtimes.app.responded.get() > 0);
            passTimeUntil(client.end::isDone);
            assertThat(client.response()).isEqualTo("placed");
        }
    }

    @Test
    void when_every_attempt_fails_the_caller_gets_the_last_error() throws Exception {
        try (TwoRuntimes runtimes = runtimes("{retry: twice}")) {
            ScriptedApp.Script failure = ScriptedApp.status(SOLD_OUT);
            runtimes.app.next(failure, failure, failure);
            ProxyClient client =
                    start(runtimes.throughCaller(), METHOD, to("callee")).unary("an order");
            await().atMost(TwoRuntimes.LIMIT).until(() -> runtimes.app.responded.get() > 0);
            passTimeUntil(client.end::isDone);
            assertThat(client.status().getCode()).isEqualTo(Status.Code.RESOURCE_EXHAUSTED);
            assertThat(client.status().getDescription()).isEqualTo("sold out");
            assertThat(runtimes.app.calls).hasSize(3);
        }
    }

    @Test
    void a_unary_call_that_times_out_is_cancelled_at_the_application() throws Exception {
        try (TwoRuntimes runtimes = runtimes("{timeout: short}")) {
            ProxyClient client =
                    start(runtimes.throughCaller(), METHOD, to("callee")).unary("an order");
            ScriptedApp.Call call = next(runtimes.app.calls);
            call.call.request(1);
            assertThat(text(call.messages)).isEqualTo("an order");
            await().atMost(TwoRuntimes.LIMIT).until(() -> call.events.contains("half-closed"));
            passTimeUntil(client.end::isDone);
            assertThat(client.status().getCode()).isEqualTo(Status.Code.DEADLINE_EXCEEDED);
            await().atMost(TwoRuntimes.LIMIT).until(() -> call.events.contains("cancelled"));
        }
    }

    @Test
    void an_open_circuit_breaker_rejects_calls() throws Exception {
        try (TwoRuntimes runtimes = runtimes("{circuitBreaker: quick}")) {
            runtimes.app.next(ScriptedApp.status(SOLD_OUT), ScriptedApp.status(SOLD_OUT));
            for (int i = 0; i < 2; i++) {
                assertThat(start(runtimes.throughCaller(), METHOD, to("callee"))
                                .unary("an order")
                                .status()
                                .getCode())
                        .isEqualTo(Status.Code.RESOURCE_EXHAUSTED);
            }
            Status status = start(runtimes.throughCaller(), METHOD, to("callee"))
                    .unary("an order")
                    .status();
            assertThat(status.getCode()).isEqualTo(Status.Code.UNAVAILABLE);
            assertThat(status.getDescription()).startsWith("circuit breaker is open");
            assertThat(runtimes.app.calls).hasSize(2);
        }
    }

    @Test
    void a_call_marked_as_a_stream_is_neither_retried_nor_timed_out() throws Exception {
        try (TwoRuntimes runtimes = runtimes("{retry: twice, timeout: short}")) {
            Metadata headers = to("callee");
            headers.put(ascii("dapr-stream"), "true");
            ProxyClient client =
                    start(runtimes.throughCaller(), METHOD, headers).unary("subscribe");
            ScriptedApp.Call call = next(runtimes.app.calls);
            call.call.request(1);
            assertThat(text(call.messages)).isEqualTo("subscribe");
            clock.advanceTimeBy(Duration.ofMinutes(10));
            call.call.sendHeaders(new Metadata());
            call.response("an event, after a long time");
            assertThat(client.response()).isEqualTo("an event, after a long time");
            call.call.close(SOLD_OUT, new Metadata());
            assertThat(client.status().getCode()).isEqualTo(Status.Code.RESOURCE_EXHAUSTED);
            assertThat(runtimes.app.calls).isEmpty();
        }
    }

    @Test
    void a_caller_that_does_not_half_close_has_started_a_stream() throws Exception {
        try (TwoRuntimes runtimes = runtimes("{retry: twice, timeout: short}")) {
            ProxyClient client = start(runtimes.throughCaller(), METHOD, to("callee"));
            client.call.request(1);
            client.send("subscribe");
            ScriptedApp.Call call = next(runtimes.app.calls);
            call.call.request(1);
            assertThat(text(call.messages)).isEqualTo("subscribe");
            clock.advanceTimeBy(Duration.ofMinutes(10));
            call.call.sendHeaders(new Metadata());
            call.response("an event, after a long time");
            assertThat(client.response()).isEqualTo("an event, after a long time");
        }
    }

    @Test
    void a_caller_that_sends_a_second_message_has_started_a_stream() throws Exception {
        try (TwoRuntimes runtimes = runtimes("{retry: twice, timeout: short}")) {
            ProxyClient client = start(runtimes.throughCaller(), METHOD, to("callee"));
            client.call.request(1);
            client.send("one");
            client.send("two");
            client.call.halfClose();
            ScriptedApp.Call call = next(runtimes.app.calls);
            call.call.request(2);
            assertThat(text(call.messages)).isEqualTo("one");
            assertThat(text(call.messages)).isEqualTo("two");
            call.call.close(SOLD_OUT, new Metadata());
            assertThat(client.status().getCode()).isEqualTo(Status.Code.RESOURCE_EXHAUSTED);
            assertThat(runtimes.app.calls).isEmpty();
        }
    }

    @Test
    void a_call_is_repeated_at_another_instance_if_the_first_is_unreachable() throws Exception {
        try (TwoRuntimes runtimes = new TwoRuntimes()) {
            UnreachableFirst addresses = new UnreachableFirst(runtimes.calleeAddress);
            runtimes.resolveBy("callee", addresses);
            runtimes.app.next(ScriptedApp.bytes("placed"));
            assertThat(start(runtimes.throughCaller(), METHOD, to("callee"))
                            .unary("an order")
                            .response())
                    .isEqualTo("placed");
            assertThat(addresses.calls).isEqualTo(2);
        }
    }

    @Test
    void a_call_is_not_repeated_if_the_application_itself_responds_with_unavailable() throws Exception {
        try (TwoRuntimes runtimes = new TwoRuntimes()) {
            for (Status failure : List.of(Status.UNAVAILABLE, Status.UNAUTHENTICATED)) {
                runtimes.app.calls.clear();
                runtimes.app.next(ScriptedApp.status(failure.withDescription("going down")));
                Status status = start(runtimes.throughCaller(), METHOD, to("callee"))
                        .unary("an order")
                        .status();
                assertThat(status.getCode()).isEqualTo(failure.getCode());
                assertThat(status.getDescription()).isEqualTo("going down");
                assertThat(runtimes.app.calls).hasSize(1);
            }
        }
    }

    @Test
    void status_codes_that_a_policy_does_not_list_are_not_retried() throws Exception {
        try (TwoRuntimes runtimes = runtimes("{retry: listed}")) {
            runtimes.app.next(ScriptedApp.status(Status.UNAVAILABLE.withDescription("going down")));
            ProxyClient client =
                    start(runtimes.throughCaller(), METHOD, to("callee")).unary("an order");
            passTimeUntil(client.end::isDone);
            assertThat(client.status().getDescription()).isEqualTo("going down");
            assertThat(runtimes.app.calls).hasSize(1);
        }
    }

    @Test
    void a_stream_starts_on_another_instance_if_the_first_is_unreachable() throws Exception {
        try (TwoRuntimes runtimes = new TwoRuntimes()) {
            runtimes.resolveBy("callee", new UnreachableFirst(runtimes.calleeAddress));
            ProxyClient client = start(runtimes.throughCaller(), METHOD, to("callee"));
            client.call.request(5);
            client.send("one");
            client.send("two");
            ScriptedApp.Call call = next(runtimes.app.calls);
            call.call.request(5);
            assertThat(text(call.messages)).isEqualTo("one");
            assertThat(text(call.messages)).isEqualTo("two");
            call.call.sendHeaders(new Metadata());
            call.response("both");
            assertThat(client.response()).isEqualTo("both");
        }
    }

    /** Returns an unreachable address at first, then a reachable one. */
    private static final class UnreachableFirst implements java.util.function.Supplier<List<PeerAddress>> {
        private final PeerAddress reachable;
        private int calls;

        UnreachableFirst(PeerAddress reachable) {
            this.reachable = reachable;
        }

        @Override
        public synchronized List<PeerAddress> get() {
            return ++calls == 1 ? List.of(new PeerAddress("127.0.0.1", 1)) : List.of(reachable);
        }
    }
}
