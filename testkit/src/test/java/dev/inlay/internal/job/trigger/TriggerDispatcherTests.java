package dev.inlay.internal.job.trigger;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.internal.job.model.QueueTarget;
import dev.inlay.internal.job.model.Trigger;
import dev.inlay.internal.schedule.Throttle;
import dev.inlay.internal.schedule.TriggerOutcome;
import dev.inlay.protocol.internal.scheduler.JobMetadata;
import dev.inlay.testkit.internal.job.TestJobs;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import reactor.test.scheduler.VirtualTimeScheduler;

class TriggerDispatcherTests {

    private static final QueueTarget SHOP = new QueueTarget.Application("default", "shop");
    private static final QueueTarget CART = new QueueTarget.ActorType("default", "Cart");

    private final VirtualTimeScheduler clock = VirtualTimeScheduler.create();
    private final TriggerDispatcher dispatcher = new TriggerDispatcher(16 << 20, TimeSource.of(clock));

    private static TriggerSubscription accepts(QueueTarget target, Limit... limits) {
        return new TriggerSubscription(Set.of(target), List.of(limits));
    }

    private static Trigger job(String name) {
        return TestJobs.trigger(name, TestJobs.ofApp("shop"), Instant.EPOCH);
    }

    private static Trigger reminder(String name, String concurrencyKey) {
        JobMetadata metadata = TestJobs.ofActor("Cart", "1").toBuilder()
                .setConcurrencyKey(concurrencyKey)
                .build();
        return TestJobs.trigger(name, metadata, Instant.EPOCH);
    }

    /** The effects as text: {@code job>stream} for a trigger that is sent. */
    private static List<String> describe(List<Effect> effects) {
        List<String> described = new ArrayList<>();
        for (Effect effect : effects) {
            if (effect instanceof Effect.Send send) {
                described.add(name(send.delivery().trigger()) + ">" + send.delivery().stream());
            } else if (effect instanceof Effect.Finish finish) {
                described.add(name(finish.delivery().trigger())
                        + (finish.outcome().equals(TriggerOutcome.SUCCEEDED) ? " done" : " failed"));
            } else if (effect instanceof Effect.Park park) {
                described.add(name(park.trigger()) + " parked");
            } else if (effect instanceof Effect.ClaimParked claim) {
                described.add("claim " + claim.target().owner());
            }
        }
        return described;
    }

    private static String name(Trigger trigger) {
        return trigger.job().getName();
    }

    private List<String> trigger(Trigger... triggers) {
        return describe(dispatcher.trigger(List.of(triggers)));
    }

    @Test
    void sendsEachTriggerToOneStreamInTurn() {
        dispatcher.connect(1, accepts(SHOP));
        dispatcher.connect(2, accepts(SHOP));
        dispatcher.connect(3, accepts(CART));

        assertThat(trigger(job("a"), job("b"), job("c"))).containsExactly("a>1", "b>2", "c>1");
    }

    @Test
    void aStreamThatAcceptsATargetNoLongerFinishesItsRunningTriggersAndGetsNoOthers() {
        dispatcher.connect(1, accepts(SHOP));
        trigger(job("a"));

        assertThat(describe(dispatcher.change(1, accepts(CART)))).containsExactly("claim Cart");

        assertThat(dispatcher.accepts(SHOP)).isFalse();
        assertThat(trigger(job("b"))).containsExactly("b parked");
        assertThat(dispatcher.claimed()).isEqualTo(1);
        assertThat(describe(dispatcher.finish(1, 1, TriggerOutcome.SUCCEEDED))).containsExactly("a done");
        assertThat(dispatcher.claimed()).isZero();
    }

    @Test
    void parksTriggersUntilAnApplicationAcceptsTheirTarget() {
        dispatcher.connect(1, accepts(CART));

        assertThat(trigger(job("a"))).containsExactly("a parked");
        assertThat(describe(dispatcher.connect(2, accepts(SHOP)))).containsExactly("claim shop");
    }

    @Test
    void acceptsAResultOnceAndOnlyFromTheStreamOfTheTrigger() {
        dispatcher.connect(1, accepts(SHOP));
        dispatcher.connect(2, accepts(SHOP));
        trigger(job("a"));

        assertThat(describe(dispatcher.finish(2, 1, TriggerOutcome.SUCCEEDED))).isEmpty();
        assertThat(describe(dispatcher.finish(1, 7, TriggerOutcome.SUCCEEDED))).isEmpty();
        assertThat(describe(dispatcher.finish(1, 1, TriggerOutcome.failed("no"))))
                .containsExactly("a failed");
        assertThat(describe(dispatcher.finish(1, 1, TriggerOutcome.SUCCEEDED))).isEmpty();
    }

    @Test
    void offersADeclinedJobToEachOtherStreamOnce() {
        TriggerOutcome declined = TriggerOutcome.declined("no handler");
        dispatcher.connect(1, accepts(SHOP));
        dispatcher.connect(2, accepts(SHOP));
        dispatcher.connect(3, accepts(SHOP));
        trigger(job("a"));

        assertThat(describe(dispatcher.finish(1, 1, declined))).containsExactly("a>3");
        assertThat(describe(dispatcher.finish(1, 1, declined))).isEmpty();
        assertThat(describe(dispatcher.finish(3, 1, declined))).containsExactly("a>2");
        assertThat(dispatcher.claimed()).isEqualTo(1);
        assertThat(describe(dispatcher.finish(2, 1, declined))).containsExactly("a failed");
        assertThat(dispatcher.claimed()).isZero();
    }

    @Test
    void offersAJobWithStatus404ToOneStreamOfEachOtherInstance() {
        for (int stream = 1; stream <= 4; stream++) {
            dispatcher.connect(stream, new TriggerSubscription(Set.of(SHOP), List.of(), stream <= 2 ? 100 : 200));
        }
        trigger(job("a"));

        assertThat(describe(dispatcher.finish(1, 1, TriggerOutcome.NOT_FOUND))).containsExactly("a>4");
        assertThat(dispatcher.finish(4, 1, TriggerOutcome.NOT_FOUND))
                .singleElement()
                .isInstanceOfSatisfying(
                        Effect.Finish.class,
                        finish -> assertThat(finish.outcome().isDelivered()).isTrue());
    }

    @Test
    void offersADeclinedReminderToNoOtherStream() {
        dispatcher.connect(1, accepts(CART));
        dispatcher.connect(2, accepts(CART));
        trigger(reminder("a", ""));

        assertThat(describe(dispatcher.finish(1, 1, TriggerOutcome.declined("no handler"))))
                .containsExactly("a failed");
    }

    @Test
    void sendsTheTriggersOfAClosedStreamToAnotherOne() {
        dispatcher.connect(1, accepts(SHOP));
        trigger(job("a"), job("b"), job("c"));
        dispatcher.finish(1, 2, TriggerOutcome.SUCCEEDED);
        dispatcher.connect(2, accepts(SHOP));

        assertThat(describe(dispatcher.disconnect(1))).containsExactly("a>2", "c>2");
        assertThat(describe(dispatcher.finish(1, 1, TriggerOutcome.SUCCEEDED))).isEmpty();
        assertThat(describe(dispatcher.disconnect(2))).containsExactly("a parked", "c parked");
        assertThat(dispatcher.claimed()).isZero();
    }

    @Test
    void limitsHowManyTriggersOfAnActorTypeRun() {
        dispatcher.connect(1, accepts(CART, new Limit(CART, "", 2)));

        assertThat(trigger(reminder("a", ""), reminder("b", ""), reminder("c", ""), reminder("d", "")))
                .containsExactly("a>1", "b>1");
        assertThat(describe(dispatcher.finish(1, 2, TriggerOutcome.SUCCEEDED))).containsExactly("b done", "c>1");
        assertThat(describe(dispatcher.finish(1, 1, TriggerOutcome.SUCCEEDED))).containsExactly("a done", "d>1");
    }

    @Test
    void aLimitForOneConcurrencyKeyDoesNotDelayOthers() {
        dispatcher.connect(1, accepts(CART, new Limit(CART, "", 2), new Limit(CART, "slow", 1)));

        assertThat(trigger(
                        reminder("s1", "slow"),
                        reminder("s2", "slow"),
                        reminder("s3", "slow"),
                        reminder("f1", "fast"),
                        reminder("f2", "fast")))
                .containsExactly("s1>1", "f1>1");
        assertThat(describe(dispatcher.finish(1, 2, TriggerOutcome.SUCCEEDED)))
                .as("s2 is older, but its key has reached its limit")
                .containsExactly("f1 done", "f2>1");
        assertThat(describe(dispatcher.finish(1, 1, TriggerOutcome.SUCCEEDED))).containsExactly("s1 done", "s2>1");
        assertThat(dispatcher.limitUsage())
                .containsExactlyInAnyOrder(new LimitUsage(CART, "", 2, 1), new LimitUsage(CART, "slow", 1, 1));
    }

    @Test
    void triggersThatWaitStartWhenTheLimitIsLifted() {
        dispatcher.connect(1, accepts(CART));
        dispatcher.connect(2, accepts(SHOP, new Limit(CART, "", 1)));
        trigger(reminder("a", ""), reminder("b", ""), reminder("c", ""));

        assertThat(describe(dispatcher.disconnect(2))).containsExactly("b>1", "c>1");
    }

    @Test
    void replicasShareALimitAndEachHasAtLeastOne() {
        dispatcher.connect(1, accepts(CART, new Limit(CART, "", 5)));
        dispatcher.share(3, 2);
        Trigger[] five =
                IntStream.range(0, 5).mapToObj(i -> reminder("r" + i, "")).toArray(Trigger[]::new);

        assertThat(trigger(five)).as("5 = 2 + 2 + 1").hasSize(1);
        assertThat(describe(dispatcher.share(3, 1))).hasSize(1);
        assertThat(describe(dispatcher.share(9, 8))).isEmpty();
        assertThat(describe(dispatcher.share(1, 0))).hasSize(3);
    }

    @Test
    void parksWhatASlowApplicationCannotTakeAndClaimsItLater() {
        dispatcher.connect(1, accepts(SHOP));
        Trigger[] many = IntStream.range(0, TriggerDispatcher.MAX_CLAIMED)
                .mapToObj(i -> job("j" + i))
                .toArray(Trigger[]::new);
        trigger(many);

        assertThat(trigger(job("one-more"))).containsExactly("one-more parked");
        assertThat(dispatcher.accepts(SHOP)).isFalse();
        List<String> effects = new ArrayList<>();
        for (int id = 1; id <= TriggerDispatcher.MAX_CLAIMED / 2; id++) {
            effects.addAll(describe(dispatcher.finish(1, id, TriggerOutcome.SUCCEEDED)));
        }
        assertThat(effects).endsWith("claim shop").containsOnlyOnce("claim shop");
    }

    @Test
    void forgetsTheTriggersThatOtherReplicasHaveTakenOver() {
        dispatcher.connect(1, accepts(CART, new Limit(CART, "", 1)));
        trigger(reminder("a", ""), reminder("b", ""));

        dispatcher.forgetTriggers();

        assertThat(dispatcher.claimed()).isZero();
        assertThat(describe(dispatcher.finish(1, 1, TriggerOutcome.SUCCEEDED))).isEmpty();
        assertThat(trigger(reminder("c", ""))).containsExactly("c>1");
    }

    private static List<Trigger> jobs(int count) {
        return IntStream.range(0, count).mapToObj(number -> job("job" + number)).toList();
    }

    private static long count(Class<? extends Effect> kind, List<Effect> effects) {
        return effects.stream().filter(kind::isInstance).count();
    }

    @Test
    void parksTriggersWhileThoseOfAllTargetsFillTheMemory() {
        TriggerDispatcher small = new TriggerDispatcher(100 * job("job10").bytes(), TimeSource.of(clock));
        small.connect(1, accepts(SHOP));
        small.connect(2, accepts(CART));

        assertThat(count(Effect.Send.class, small.trigger(jobs(1000)))).isBetween(100L, 101L);
        assertThat(small.accepts(SHOP)).isFalse();
        assertThat(describe(small.trigger(List.of(reminder("other", ""))))).containsExactly("other>2");

        List<Effect> effects = new ArrayList<>();
        IntStream.rangeClosed(1, 40).forEach(id -> effects.addAll(small.finish(1, id, TriggerOutcome.SUCCEEDED)));
        assertThat(count(Effect.ClaimParked.class, effects)).isZero();
        IntStream.rangeClosed(41, 60).forEach(id -> effects.addAll(small.finish(1, id, TriggerOutcome.SUCCEEDED)));
        assertThat(count(Effect.ClaimParked.class, effects)).isEqualTo(1);
    }

    @Test
    void throttlesATargetThatCannotBeReachedUntilItResponds() {
        dispatcher.connect(1, accepts(SHOP));
        dispatcher.connect(2, accepts(CART));
        trigger(job("first"));
        dispatcher.finish(1, 1, TriggerOutcome.undelivered("refused"));

        List<Effect> effects = dispatcher.trigger(jobs(1000));
        assertThat(effects).hasSize(Throttle.STARTS_PER_SECOND - 1).hasOnlyElementsOfType(Effect.Send.class);
        assertThat(trigger(reminder("other", ""))).containsExactly("other>2");
        assertThat(dispatcher.tick()).isEmpty();
        clock.advanceTimeBy(Duration.ofSeconds(1));
        assertThat(dispatcher.tick()).hasSize(Throttle.STARTS_PER_SECOND);

        assertThat(count(Effect.Send.class, dispatcher.finish(1, 2, TriggerOutcome.SUCCEEDED)))
                .isEqualTo(1001 - 2 * Throttle.STARTS_PER_SECOND);
    }
}
