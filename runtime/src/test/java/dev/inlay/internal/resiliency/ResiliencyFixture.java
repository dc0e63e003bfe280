package dev.inlay.internal.resiliency;

import dev.inlay.component.ResourceSource;
import dev.inlay.internal.component.Resource;
import dev.inlay.internal.component.ResourceKind;
import dev.inlay.time.TimeSource;
import io.github.resilience4j.circuitbreaker.CircuitBreakerRegistry;
import io.github.resilience4j.retry.RetryRegistry;
import io.github.resilience4j.timelimiter.TimeLimiterRegistry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.yaml.snakeyaml.Yaml;
import reactor.core.publisher.Mono;
import reactor.test.scheduler.VirtualTimeScheduler;

/** Policies from YAML in virtual time. */
final class ResiliencyFixture {

    final VirtualTimeScheduler scheduler = VirtualTimeScheduler.create();
    final TimeSource time = TimeSource.of(scheduler);
    final CircuitBreakerRegistry circuitBreakers = CircuitBreakerRegistry.ofDefaults();
    final RetryRegistry retries = RetryRegistry.ofDefaults();
    final TimeLimiterRegistry timeLimiters = TimeLimiterRegistry.ofDefaults();
    final ResiliencyPolicies policies;

    private ResiliencyFixture(List<Resource> resources, PolicyListener listener) {
        policies = ConfiguredPolicies.of(resources, circuitBreakers, retries, timeLimiters, listener, time);
    }

    /** Policies whose listener records its events. */
    static ResiliencyFixture recording(List<String> events, String spec) {
        PolicyListener.Target listener = new PolicyListener.Target() {
            @Override
            public void applied(PolicyListener.Kind kind, String status) {
                events.add("applied " + status);
            }

            @Override
            public void activated(PolicyListener.Kind kind, String status) {
                events.add("activated " + status);
            }
        };
        return new ResiliencyFixture(List.of(resource(spec)), new PolicyListener() {
            @Override
            public void loaded(String name, String namespace) {}

            @Override
            public PolicyListener.Target target(String target, String flowDirection) {
                return listener;
            }
        });
    }

    /** Policies from manifests; each text is the content of {@code spec}. */
    static ResiliencyFixture of(String... specs) {
        return new ResiliencyFixture(
                Arrays.stream(specs).map(ResiliencyFixture::resource).toList(), PolicyListener.none());
    }

    static Resource resource(String spec) {
        Map<String, Object> body = new Yaml().load("spec:\n" + spec.indent(2));
        return new Resource(
                ResourceKind.RESILIENCY, "policies", "", List.of(), body, ResourceSource.of("resiliency.yaml"));
    }

    void advance(Duration duration) {
        scheduler.advanceTimeBy(duration);
    }

    /** Subscribes to a call under a policy. */
    <T> Outcome<T> run(Policy policy, Supplier<Mono<T>> call, Outcomes<T> outcomes) {
        Outcome<T> outcome = new Outcome<>();
        policy.run(call, outcomes)
                .subscribe(outcome.values::add, error -> outcome.errors.add(error), () -> outcome.completed = true);
        return outcome;
    }

    <T> Outcome<T> run(Policy policy, Supplier<Mono<T>> call) {
        return run(policy, call, Outcomes.errorsOnly());
    }

    /** The results of a call so far. */
    static final class Outcome<T> {
        final List<T> values = new ArrayList<>();
        final List<Throwable> errors = new ArrayList<>();
        boolean completed;

        boolean isRunning() {
            return !completed && errors.isEmpty();
        }
    }

    /** A call that fails a number of times before it succeeds. */
    static final class FlakyCall implements Supplier<Mono<String>> {
        final AtomicInteger attempts = new AtomicInteger();
        private final int failures;

        FlakyCall(int failures) {
            this.failures = failures;
        }

        @Override
        public Mono<String> get() {
            return attempts.incrementAndGet() <= failures
                    ? Mono.error(new IllegalStateException("failure " + attempts.get()))
                    : Mono.just("done");
        }
    }
}
