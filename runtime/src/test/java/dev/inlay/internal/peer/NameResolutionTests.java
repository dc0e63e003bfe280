package dev.inlay.internal.peer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.component.AppIdentity;
import dev.inlay.error.InlayException;
import dev.inlay.peer.NameResolver;
import dev.inlay.peer.PeerAddress;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Mono;
import reactor.test.StepVerifier;
import reactor.test.scheduler.VirtualTimeScheduler;

class NameResolutionTests {

    private static final AppIdentity ORDERS = new AppIdentity("orders", "");
    private static final PeerAddress ADDRESS = new PeerAddress("10.0.0.7", 50002);
    private static final Duration LIMIT = Duration.ofSeconds(10);

    private final VirtualTimeScheduler clock = VirtualTimeScheduler.create();
    private final ScriptedResolver resolver = new ScriptedResolver();
    private final NameResolution resolution = new NameResolution(resolver, TimeSource.of(clock), count -> count - 1);

    @Test
    void anApplicationWithoutInstancesIsResolvedAgainAFewTimes() {
        resolver.script(List.of(), List.of(), List.of(ADDRESS));

        StepVerifier.create(resolution.find(ORDERS))
                .then(() -> clock.advanceTimeBy(Duration.ofMillis(200)))
                .expectNext(ADDRESS)
                .expectComplete()
                .verify(LIMIT);
        assertThat(resolver.calls).isEqualTo(3);
    }

    @Test
    void theErrorNamesTheMissingApplicationAndTheRegisteredOnes() {
        StepVerifier.create(resolution.find(ORDERS))
                .then(() -> clock.advanceTimeBy(Duration.ofSeconds(1)))
                .expectErrorSatisfies(error -> assertThat(error)
                        .isInstanceOf(InlayException.class)
                        .hasMessageContaining("'orders'")
                        .hasMessageContaining("the script")
                        .hasMessageContaining("registered ids: bills, carts"))
                .verify(LIMIT);
        assertThat(resolver.calls).isEqualTo(5);
    }

    @Test
    void aResolverThatAwaitsResponsesIsCalledOnce() {
        resolver.awaitsResponses = true;

        StepVerifier.create(resolution.find(ORDERS))
                .expectError(InlayException.class)
                .verify(LIMIT);
        assertThat(resolver.calls).isEqualTo(1);
    }

    @Test
    void resultsAreCachedAsLongAsTheResolverAllows() {
        resolver.cacheDuration = Duration.ofSeconds(20);
        resolver.script(List.of(ADDRESS), List.of(ADDRESS));

        find();
        clock.advanceTimeBy(Duration.ofMillis(19_999));
        find();
        assertThat(resolver.calls).isEqualTo(1);
        clock.advanceTimeBy(Duration.ofMillis(1));
        find();
        assertThat(resolver.calls).isEqualTo(2);
    }

    @Test
    void emptyResultsAreNotCached() {
        resolver.cacheDuration = Duration.ofSeconds(20);
        resolver.awaitsResponses = true;
        resolver.script(List.of(), List.of(ADDRESS));

        StepVerifier.create(resolution.find(ORDERS))
                .expectError(InlayException.class)
                .verify(LIMIT);
        assertThat(find()).isEqualTo(ADDRESS);
    }

    @Test
    void anUnreachableAddressIsRemovedFromBothCaches() {
        PeerAddress other = new PeerAddress("10.0.0.8", 50002);
        resolver.cacheDuration = Duration.ofSeconds(20);
        resolver.script(List.of(ADDRESS), List.of(other));

        find();
        resolution.forget(ORDERS, ADDRESS);

        assertThat(resolver.forgotten).containsExactly(ADDRESS);
        assertThat(find()).isEqualTo(other);
    }

    @SuppressWarnings("NullAway") // the script has an response
    private PeerAddress find() {
        return resolution.find(ORDERS).block(LIMIT);
    }

    private static final class ScriptedResolver implements NameResolver {

        private final Deque<List<PeerAddress>> script = new ArrayDeque<>();
        private final List<PeerAddress> forgotten = new ArrayList<>();
        private Duration cacheDuration = Duration.ZERO;
        private boolean awaitsResponses;
        private int calls;

        @SafeVarargs
        final void script(List<PeerAddress>... responses) {
            script.addAll(List.of(responses));
        }

        @Override
        public Mono<List<PeerAddress>> resolve(String appId, String namespace) {
            calls++;
            List<PeerAddress> next = script.poll();
            return Mono.just(next == null ? List.of() : next);
        }

        @Override
        public Duration cacheDuration() {
            return cacheDuration;
        }

        @Override
        public boolean isAwaitingResponses() {
            return awaitsResponses;
        }

        @Override
        public void forget(String appId, PeerAddress address) {
            forgotten.add(address);
        }

        @Override
        public Mono<List<String>> registeredAppIds() {
            return Mono.just(List.of("carts", "bills"));
        }

        @Override
        public String describe() {
            return "the script";
        }
    }
}
