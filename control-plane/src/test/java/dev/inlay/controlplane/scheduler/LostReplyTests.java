package dev.inlay.controlplane.scheduler;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Any;
import dev.inlay.controlplane.scheduler.store.InMemoryJobs;
import dev.inlay.internal.job.model.JobTimes;
import dev.inlay.internal.job.model.Trigger;
import dev.inlay.internal.job.store.JobStore;
import dev.inlay.internal.job.trigger.Outlet;
import dev.inlay.internal.job.trigger.TriggerDelivery;
import dev.inlay.internal.job.trigger.TriggerLoop;
import dev.inlay.internal.job.trigger.TriggerSubscription;
import dev.inlay.internal.schedule.TriggerOutcome;
import dev.inlay.testkit.internal.job.TestJobs;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Mono;
import reactor.test.scheduler.VirtualTimeScheduler;

/** The database returns a trigger to a queue, but its reply is lost or late. The replica claims the trigger again meanwhile. */
class LostReplyTests implements Outlet {

    private static final Trigger ORDER = TestJobs.trigger("order", TestJobs.ofApp("shop"), Instant.EPOCH);
    private static final TriggerSubscription SHOP = new TriggerSubscription(Set.of(ORDER.target()), List.of());
    private static final UnaryOperator<Mono<?>> INTACT = call -> call;

    private final VirtualTimeScheduler clock = VirtualTimeScheduler.create();
    private final Queue<UnaryOperator<Mono<?>>> nextCalls = new ArrayDeque<>();
    private final JobStore store = new InMemoryJobs()
            .connect(call -> Mono.defer(
                    () -> nextCalls.isEmpty() ? call : nextCalls.remove().apply(call)));
    private final TriggerLoop triggers = new TriggerLoop(
            store,
            new JobTimes(ZoneOffset.UTC),
            SimulatedCluster.NO_METRICS,
            1 << 20,
            1 << 20,
            clock,
            TimeSource.of(clock));
    private final List<TriggerDelivery> deliveries = new ArrayList<>();

    @Override
    public boolean isReady() {
        return true;
    }

    @Override
    public void send(TriggerDelivery delivery, Any data) {
        deliveries.add(delivery);
    }

    @Override
    public void close() {}

    private void assertDeliveredOnceAfter(UnaryOperator<Mono<?>> park) {
        store.join("scheduler-0", "host:1").block();
        triggers.start();
        nextCalls.addAll(List.of(INTACT, park));
        triggers.create(ORDER, null, true).block();

        TriggerLoop.Connection app = triggers.connect(SHOP, this);
        clock.advanceTimeBy(Duration.ofSeconds(10));

        assertThat(deliveries).hasSize(1);
        app.finish(deliveries.get(0).id(), TriggerOutcome.SUCCEEDED);
        assertThat(store.get(ORDER.key()).blockOptional()).isEmpty();
    }

    @Test
    void theRetryOfAParkDoesNotRepeatTheTrigger() {
        assertDeliveredOnceAfter(park -> park.then(Mono.error(InMemoryJobs::lostReply)));
    }

    @Test
    void aTriggerThatIsClaimedBeforeTheReplyToItsParkIsDelivered() {
        assertDeliveredOnceAfter(park -> park.delayElement(Duration.ofMillis(500), clock));
    }
}
