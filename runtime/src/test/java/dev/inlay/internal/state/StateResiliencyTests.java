package dev.inlay.internal.state;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.component.ResourceSource;
import dev.inlay.error.StateError;
import dev.inlay.internal.component.Resource;
import dev.inlay.internal.component.ResourceKind;
import dev.inlay.internal.resiliency.ConfiguredPolicies;
import dev.inlay.internal.resiliency.PolicyListener;
import dev.inlay.internal.resiliency.ResiliencyPolicies;
import dev.inlay.state.BulkStateException;
import dev.inlay.state.Concurrency;
import dev.inlay.state.Consistency;
import dev.inlay.state.EtagMismatchException;
import dev.inlay.state.ExpectedValue;
import dev.inlay.state.StateClient;
import dev.inlay.state.StateOperation;
import dev.inlay.state.StateOptions;
import dev.inlay.state.StateOutcomeUnknownException;
import dev.inlay.state.StateStoreException;
import dev.inlay.state.StateStoreUnavailableException;
import dev.inlay.state.StateValue;
import dev.inlay.state.StoreSet;
import dev.inlay.state.UnexpectedValueException;
import dev.inlay.time.TimeSource;
import io.github.resilience4j.circuitbreaker.CircuitBreakerRegistry;
import io.github.resilience4j.retry.RetryRegistry;
import io.github.resilience4j.timelimiter.TimeLimiterRegistry;
import java.io.IOException;
import java.net.ConnectException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.yaml.snakeyaml.Yaml;
import reactor.core.publisher.Mono;
import reactor.test.StepVerifier;
import reactor.test.scheduler.VirtualTimeScheduler;

/** Resiliency policies apply to state operations, except for rejected requests. */
class StateResiliencyTests {

    private static final String MANIFEST = """
            policies:
              timeouts:
                short: 2s
              retries:
                thrice: {policy: constant, duration: 1s, maxRetries: 3}
              circuitBreakers:
                quick: {maxRequests: 1, timeout: 30s, trip: consecutiveFailures >= 2}
            targets:
              components:
                statestore:
                  outbound: %s
            """;

    private final VirtualTimeScheduler clock = VirtualTimeScheduler.create();

    @Test
    void failures_are_retried() {
        StateFixture fixture = fixture("{retry: thrice}");
        fixture.store.next(new IOException("reset"), new IOException("reset"));
        verify(fixture.client.save("k", 1)).expectComplete().verify(StateFixture.LIMIT);
        assertThat(fixture.store.requests).hasSize(3);
        assertThat(fixture.observed).as("observations of one operation").hasSize(1);
    }

    @Test
    void the_last_failure_keeps_its_type() {
        StateFixture fixture = fixture("{retry: thrice}");
        IOException reset = new IOException("reset");
        fixture.store.next(reset, reset, reset, reset);
        verify(fixture.client.get("k", String.class))
                .expectErrorSatisfies(error -> assertThat(error)
                        .isInstanceOf(StateStoreUnavailableException.class)
                        .hasMessageContaining("reset"))
                .verify(StateFixture.LIMIT);
        assertThat(fixture.store.requests).hasSize(4);
    }

    @Test
    void etag_mismatches_are_not_retried_and_do_not_open_the_circuit_breaker() {
        StateFixture fixture = fixture("{retry: thrice, circuitBreaker: quick}");
        for (int i = 0; i < 10; i++) {
            fixture.store.next(new EtagMismatchException("app||k", "1", null));
            verify(fixture.client.save("k", i, StateOptions.ifMatch("1")))
                    .expectError(EtagMismatchException.class)
                    .verify(StateFixture.LIMIT);
        }
        assertThat(fixture.store.requests).hasSize(10);
        verify(fixture.client.save("k", 1)).expectComplete().verify(StateFixture.LIMIT);
    }

    @Test
    void unexpectedValuesAreNotRetriedAndDoNotOpenTheCircuitBreaker() {
        StateFixture fixture = fixture("{retry: thrice, circuitBreaker: quick}");
        Mono<Void> transaction = fixture.client.transaction(List.of(StateOperation.upsert("k", 1)));
        for (int i = 0; i < 10; i++) {
            fixture.store.next(new UnexpectedValueException(new ExpectedValue("app||fence", null)));
            verify(transaction).expectError(UnexpectedValueException.class).verify(StateFixture.LIMIT);
        }
        assertThat(fixture.store.requests).hasSize(10);
        verify(transaction).expectComplete().verify(StateFixture.LIMIT);
    }

    @Test
    void repeated_failures_open_the_circuit_breaker() {
        StateFixture fixture = fixture("{circuitBreaker: quick}");
        fixture.store.next(new IOException("reset"), new IOException("reset"));
        for (int i = 0; i < 3; i++) {
            verify(fixture.client.save("k", i))
                    .expectError(StateStoreUnavailableException.class)
                    .verify(StateFixture.LIMIT);
        }
        assertThat(fixture.store.requests).as("calls that reached the store").hasSize(2);
    }

    @Test
    void a_timeout_is_reported_as_unavailable() {
        StateFixture fixture = fixture("{timeout: short}");
        fixture.store.script.add(Mono.never());
        verify(fixture.client.get("k", String.class))
                .expectErrorSatisfies(error -> assertThat(error)
                        .isInstanceOf(StateStoreUnavailableException.class)
                        .hasMessageContaining("statestore")
                        .hasMessageContaining("2s"))
                .verify(StateFixture.LIMIT);
    }

    @Test
    void only_the_failed_operations_of_a_bulk_write_are_retried() {
        StateFixture fixture = fixture("{retry: thrice}");
        Map<String, Integer> values = new LinkedHashMap<>();
        values.put("passing", 1);
        values.put("refused", 2);
        values.put("fine", 3);
        fixture.store.next(new IOException("reset"), new EtagMismatchException("app||refused", null, null));
        verify(fixture.client.saveAll(values))
                .expectErrorSatisfies(error -> assertThat(error)
                        .isInstanceOfSatisfying(
                                BulkStateException.class,
                                bulk -> assertThat(bulk.failures()).containsOnlyKeys("refused")))
                .verify(StateFixture.LIMIT);
        assertThat(fixture.store.requests)
                .extracting(request -> ((StoreSet) request).key())
                .containsExactly("app||passing", "app||refused", "app||fine", "app||passing");
        assertThat(fixture.store.values).containsOnlyKeys("app||passing", "app||fine");
    }

    @Test
    void a_failed_bulk_write_reports_all_keys_that_were_not_written() {
        StateFixture fixture = fixture("{retry: thrice}");
        IOException reset = new IOException("reset");
        fixture.store.next(reset, new EtagMismatchException("app||b", null, null), reset, reset, reset);
        Map<String, Integer> values = new LinkedHashMap<>();
        values.put("a", 1);
        values.put("b", 2);
        verify(fixture.client.saveAll(values))
                .expectErrorSatisfies(error -> assertThat(error)
                        .isInstanceOfSatisfying(
                                BulkStateException.class,
                                bulk -> assertThat(bulk.failures()).containsOnlyKeys("a", "b")))
                .verify(StateFixture.LIMIT);
    }

    @Test
    void invalid_requests_are_not_retried() {
        StateFixture fixture = fixture("{retry: thrice, circuitBreaker: quick}");
        for (int i = 0; i < 5; i++) {
            verify(fixture.client.save("a||b", 1))
                    .expectError(StateStoreException.class)
                    .verify(StateFixture.LIMIT);
        }
        verify(fixture.client.save("k", 1)).expectComplete().verify(StateFixture.LIMIT);
        assertThat(fixture.store.requests).hasSize(1);
    }

    @Test
    void a_conflict_after_a_lost_response_is_reported_as_unknown_outcome() {
        List<Function<StateClient, Mono<Void>>> writes = List.of(
                client -> client.save("k", 1, StateOptions.ifMatch("1")),
                client -> client.save("k", 1, StateOptions.ifAbsent()),
                client -> client.delete("k", StateOptions.ifMatch("1")),
                client -> client.transaction(
                        List.of(StateOperation.upsert("a", 1), StateOperation.delete("k", StateOptions.ifMatch("1")))));
        for (Function<StateClient, Mono<Void>> write : writes) {
            StateFixture fixture = fixture("{retry: thrice}");
            fixture.store.next(new IOException("reset"), new EtagMismatchException("app||k", "1", null));
            verify(write.apply(fixture.client))
                    .expectErrorSatisfies(error -> assertThat(error)
                            .isInstanceOfSatisfying(StateOutcomeUnknownException.class, unknown -> {
                                assertThat(unknown.code()).isEqualTo(StateError.OUTCOME_UNKNOWN);
                                assertThat(unknown.isRetryable()).isFalse();
                            })
                            .hasMessageContaining("statestore")
                            .hasMessageContaining("not known whether"))
                    .verify(StateFixture.LIMIT);
            assertThat(fixture.store.requests).hasSize(2);
        }
    }

    @Test
    void a_conditional_write_without_a_response_has_an_unknown_outcome() {
        StateFixture fixture = new StateFixture();
        fixture.store.next(new IOException("reset"), new IOException("reset"));
        verify(fixture.client.save("k", 1, StateOptions.ifMatch("1")))
                .expectError(StateOutcomeUnknownException.class)
                .verify(StateFixture.LIMIT);
        verify(fixture.client.save("k", 1))
                .expectError(StateStoreUnavailableException.class)
                .verify(StateFixture.LIMIT);
    }

    @Test
    void a_conditional_write_that_timed_out_has_an_unknown_outcome() {
        StateFixture fixture = fixture("{timeout: short, retry: thrice}");
        fixture.store.script.add(Mono.never());
        fixture.store.next(new EtagMismatchException("app||k", "1", null));
        verify(fixture.client.save("k", 1, StateOptions.ifMatch("1")))
                .expectError(StateOutcomeUnknownException.class)
                .verify(StateFixture.LIMIT);
    }

    @Test
    void a_conflict_after_a_failure_without_effect_is_reported_as_a_conflict() {
        StateFixture fixture = fixture("{retry: thrice}");
        fixture.store.next(
                new ConnectException("refused"),
                StateStoreUnavailableException.withoutEffect(StateError.SAVE, "loading", null),
                new EtagMismatchException("app||k", "1", null));
        verify(fixture.client.save("k", 1, StateOptions.ifMatch("1")))
                .expectError(EtagMismatchException.class)
                .verify(StateFixture.LIMIT);
    }

    @Test
    void each_key_of_a_bulk_write_has_its_own_outcome() {
        StateFixture fixture = fixture("{retry: thrice}");
        fixture.store.next(new IOException("reset"), new EtagMismatchException("app||refused", "1", null));
        fixture.store.script.add(Mono.empty());
        fixture.store.next(new EtagMismatchException("app||lost", "1", null));
        verify(fixture.raw.setAll(List.of(ifMatch("lost"), ifMatch("refused"), ifMatch("fine"))))
                .expectErrorSatisfies(error -> {
                    assertThat(error).isInstanceOf(BulkStateException.class);
                    Map<String, Throwable> failures = ((BulkStateException) error).failures();
                    assertThat(failures).containsOnlyKeys("lost", "refused");
                    assertThat(failures.get("lost")).isInstanceOf(StateOutcomeUnknownException.class);
                    assertThat(failures.get("refused")).isInstanceOf(EtagMismatchException.class);
                })
                .verify(StateFixture.LIMIT);
    }

    private static StoreSet ifMatch(String key) {
        return new StoreSet(
                key,
                StateValue.raw(new byte[1]),
                "1",
                Concurrency.UNSPECIFIED,
                Consistency.UNSPECIFIED,
                null,
                Map.of());
    }

    private StateFixture fixture(String target) {
        Map<String, Object> spec = new Yaml().load(MANIFEST.formatted(target));
        Resource resource = new Resource(
                ResourceKind.RESILIENCY,
                "policies",
                "",
                List.of(),
                Map.of("spec", spec),
                ResourceSource.of("resiliency.yaml"));
        ResiliencyPolicies policies = ConfiguredPolicies.of(
                List.of(resource),
                CircuitBreakerRegistry.ofDefaults(),
                RetryRegistry.ofDefaults(),
                TimeLimiterRegistry.ofDefaults(),
                PolicyListener.none(),
                TimeSource.of(clock));
        return new StateFixture(Map.of(), policies);
    }

    /** Advances the virtual time beyond all retries and timeouts. */
    private <T> StepVerifier.Step<T> verify(Mono<T> call) {
        return StepVerifier.create(call).expectSubscription().then(() -> clock.advanceTimeBy(Duration.ofSeconds(10)));
    }
}
