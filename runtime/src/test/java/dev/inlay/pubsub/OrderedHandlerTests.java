package dev.inlay.pubsub;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.test.scheduler.VirtualTimeScheduler;

@SuppressWarnings("deprecation")
class OrderedHandlerTests {

    private final VirtualTimeScheduler clock = VirtualTimeScheduler.create();
    private final List<String> handled = new ArrayList<>();
    private final Sinks.Empty<Void> stop = Sinks.empty();
    private final Sinks.Empty<Void> first = Sinks.empty();
    private boolean isBroken;

    private final OrderedHandler handler = new OrderedHandler(this::handle, TimeSource.of(clock), 1, stop.asMono());

    private Mono<Void> handle(BrokerMessage message) {
        handled.add(message.topic());
        if (isBroken) {
            return Mono.error(new IllegalStateException("not now"));
        }
        return message.topic().equals("first") ? first.asMono() : Mono.empty();
    }

    private static BrokerMessage message(String name, String key) {
        return new BrokerMessage(name, new byte[0], key.isEmpty() ? Map.of() : Map.of(BrokerMessage.KEY, key));
    }

    @Test
    void aMessageWaitsForThoseBeforeItWithTheSameKey() {
        handler.handle(message("first", "a")).subscribe();
        handler.handle(message("second", "a")).subscribe();
        handler.handle(message("other", "b")).subscribe();
        handler.handle(message("without key", "")).subscribe();
        assertThat(handled).containsExactly("first", "other", "without key");

        first.tryEmitEmpty();
        assertThat(handled).endsWith("second");
    }

    @Test
    void manyMessagesCanWaitForOne() {
        handler.handle(message("first", "a")).subscribe();
        for (int i = 0; i < 10_000; i++) {
            handler.handle(message("next", "a")).subscribe();
        }

        first.tryEmitEmpty();

        assertThat(handled).hasSize(10_001);
    }

    @Test
    void aMessageWithAKeyIsRepeatedUntilItSucceeds() {
        isBroken = true;
        handler.handle(message("one", "a")).subscribe();
        handler.handle(message("two", "a")).subscribe();
        clock.advanceTimeBy(Duration.ofMinutes(1));
        assertThat(handled).hasSizeGreaterThan(5).containsOnly("one");

        isBroken = false;
        clock.advanceTimeBy(Duration.ofMinutes(1));
        assertThat(handled).endsWith("one", "two");
    }

    @Test
    void aMessageThatIsGivenUpDoesNotHoldUpTheNextOne() {
        isBroken = true;
        List<String> failures = new ArrayList<>();
        handler.handleOnce(message("one", "a")).subscribe(done -> {}, error -> failures.add("one"));
        handler.handleOnce(message("two", "a")).subscribe(done -> {}, error -> failures.add("two"));

        assertThat(handled).containsExactly("one", "two");
        assertThat(failures).containsExactly("one", "two");
    }

    @Test
    void afterAStopAFailedMessageAndThoseBehindItStayInTheBroker() {
        isBroken = true;
        List<String> failures = new ArrayList<>();
        handler.handle(message("one", "a")).subscribe(done -> {}, error -> failures.add("one"));
        handler.handle(message("two", "a")).subscribe(done -> {}, error -> failures.add("two"));

        stop.tryEmitEmpty();
        clock.advanceTimeBy(Duration.ofMinutes(1));

        assertThat(failures).containsExactlyInAnyOrder("one", "two");
        assertThat(handled).containsOnly("one");
    }

    /** They were fetched before the stop and have no place yet. */
    @Test
    void whatFollowsAfterAStopDoesNotOvertakeAFailedMessage() {
        isBroken = true;
        handler.handle(message("one", "a")).subscribe(done -> {}, error -> {});
        stop.tryEmitEmpty();
        isBroken = false;

        List<String> failures = new ArrayList<>();
        handler.handle(message("two", "a")).subscribe(done -> {}, error -> failures.add("two"));

        assertThat(failures).containsExactly("two");
        assertThat(handled).containsOnly("one");
    }

    @Test
    void severalMessagesOfAKeyFormABatch() {
        OrderedHandler batches = new OrderedHandler(this::handle, TimeSource.of(clock), 2, stop.asMono());
        batches.handle(message("first", "a")).subscribe();
        batches.handle(message("second", "a")).subscribe();
        assertThat(handled).containsExactly("first", "second");
    }

    @Test
    void afterACancellationTheNextMessageDoesNotBegin() {
        var cancelled = handler.handle(message("first", "a")).subscribe();
        handler.handle(message("second", "a")).subscribe();
        cancelled.dispose();
        assertThat(handled).containsExactly("first");
    }
}
