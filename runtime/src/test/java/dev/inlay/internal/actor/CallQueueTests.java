package dev.inlay.internal.actor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Mono;

class CallQueueTests {

    private final CallQueue queue = new CallQueue(3);
    private final List<String> started = new ArrayList<>();

    /** Adds a call that is recorded when it starts. */
    private CallQueue.Call enter(String name, @Nullable String chain, boolean isReadOnly) {
        CallQueue.Call call = queue.enter(chain, isReadOnly);
        Mono<Void> start = call.start();
        if (start == null) {
            started.add(name);
        } else {
            start.subscribe(null, error -> started.add(name + " rejected"), () -> started.add(name));
        }
        return call;
    }

    private CallQueue.Call enter(String name) {
        return enter(name, null, false);
    }

    @Test
    void oneCallRunsAtATimeInTheOrderOfArrival() {
        CallQueue.Call first = enter("a");
        CallQueue.Call second = enter("b");
        enter("c");
        assertThat(started).containsExactly("a");
        first.end();
        assertThat(started).containsExactly("a", "b");
        second.end();
        assertThat(started).containsExactly("a", "b", "c");
    }

    @Test
    void aQueueInUseStaysOpenAndNotifiesOnceAfterItsLastCall() {
        AtomicInteger notified = new AtomicInteger();
        CallQueue.Call first = enter("a");
        assertThat(queue.closeIfUnusedOrNotify(notified::incrementAndGet)).isFalse();
        CallQueue.Call second = enter("b");
        first.end();
        assertThat(notified).hasValue(0);
        second.end();
        enter("c").end();

        assertThat(started).containsExactly("a", "b", "c");
        assertThat(notified).hasValue(1);
        assertThat(queue.closeIfUnusedOrNotify(notified::incrementAndGet)).isTrue();
        assertThatThrownBy(() -> enter("d")).isInstanceOf(CallQueue.ClosedException.class);
    }

    @Test
    void callsWaitForEachOtherAgainAfterAnIdleTime() {
        enter("a").end();
        CallQueue.Call next = enter("b");
        enter("c");
        assertThat(started).containsExactly("a", "b");
        next.end();
        assertThat(started).containsExactly("a", "b", "c");
    }

    @Test
    void eachOfSeveralReadOnlyCallsCanComeBackToTheActor() {
        enter("a", "chain a", true);
        CallQueue.Call second = enter("b", "chain b", true);
        enter("c", "chain c", true);
        enter("write", "chain d", false);
        CallQueue.Call inner = enter("inner b", "chain b", true);
        assertThat(started).containsExactly("a", "b", "c", "inner b");
        inner.end();
        second.end();
        enter("late b", "chain b", true);
        assertThat(started).hasSize(4);
    }

    @Test
    void aReadOnlyCallStartsWhenTheOneThatItWaitedForIsCancelled() {
        enter("a", null, true);
        CallQueue.Call write = enter("b");
        enter("c", null, true);
        write.end();
        enter("d", null, true);
        assertThat(started).containsExactly("a", "c", "d");
    }

    @Test
    void aCallThatEndsTwiceStartsOnlyOneOther() {
        CallQueue.Call first = enter("a");
        enter("b");
        enter("c");
        first.end();
        first.end();
        assertThat(started).containsExactly("a", "b");
    }

    @Test
    void aWaitingCallThatIsCancelledIsLeftOut() {
        CallQueue.Call first = enter("a");
        CallQueue.Call cancelled = enter("b");
        enter("c");
        cancelled.end();
        first.end();
        assertThat(started).containsExactly("a", "c");
    }

    @Test
    void callsOfTheRunningChainStartAtOnce() {
        CallQueue.Call outer = enter("outer", "chain", false);
        enter("other");
        CallQueue.Call inner = enter("inner", "chain", false);
        assertThat(started).containsExactly("outer", "inner");
        outer.end();
        assertThat(started).as("the chain is still running").hasSize(2);
        inner.end();
        assertThat(started).containsExactly("outer", "inner", "other");
    }

    @Test
    void aChainThatIsTooDeepIsRejected() {
        enter("1", "chain", false);
        enter("2", "chain", false);
        CallQueue.Call third = enter("3", "chain", false);
        assertThatThrownBy(() -> enter("4", "chain", false)).isInstanceOf(CallQueue.TooDeepException.class);
        third.end();
        enter("3 again", "chain", false);
        assertThat(started).containsExactly("1", "2", "3", "3 again");
    }

    @Test
    void chainsDoNotMatterIfTheActorIsNotReentrant() {
        CallQueue strict = new CallQueue(0);
        assertThat(strict.enter("chain", false).start()).isNull();
        assertThat(strict.enter("chain", false).start()).isNotNull();
    }

    @Test
    void readOnlyCallsRunSideBySideButNotPastAWaitingWriter() {
        CallQueue.Call reader = enter("read 1", null, true);
        CallQueue.Call other = enter("read 2", null, true);
        CallQueue.Call writer = enter("write", null, false);
        enter("read 3", null, true);
        enter("read 4", null, true);
        assertThat(started).containsExactly("read 1", "read 2");
        reader.end();
        other.end();
        assertThat(started).endsWith("write");
        writer.end();
        assertThat(started).endsWith("read 3", "read 4");
    }

    @Test
    void closingRejectsWaitingCallsAndAwaitsRunningOnes() {
        CallQueue.Call running = enter("a");
        enter("b");
        AtomicInteger closed = new AtomicInteger();
        queue.close().subscribe(null, null, closed::incrementAndGet);
        assertThat(started).containsExactly("a", "b rejected");
        assertThat(closed).hasValue(0);
        assertThatThrownBy(() -> enter("c")).isInstanceOf(CallQueue.ClosedException.class);
        running.end();
        assertThat(closed).hasValue(1);
        queue.close().subscribe(null, null, closed::incrementAndGet);
        assertThat(closed).as("closed again").hasValue(2);
    }

    @Test
    void onlyAnUnusedQueueIsClosedWhenTheActorIsIdle() {
        CallQueue.Call running = enter("a");
        assertThat(queue.closeIfUnused()).isFalse();
        running.end();
        assertThat(queue.closeIfUnused()).isTrue();
    }

    @Test
    void manyCallsThatEndAtOnceDoNotOverflowTheStack() {
        CallQueue.Call first = enter("first");
        AtomicInteger ended = new AtomicInteger();
        for (int i = 0; i < 100_000; i++) {
            CallQueue.Call call = queue.enter(null, false);
            Mono<Void> start = call.start();
            assertThat(start).isNotNull();
            start.subscribe(null, null, () -> {
                ended.incrementAndGet();
                call.end();
            });
        }
        first.end();
        assertThat(ended).hasValue(100_000);
    }
}
