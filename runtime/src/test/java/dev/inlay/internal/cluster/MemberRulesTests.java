package dev.inlay.internal.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.component.AppIdentity;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Mono;

class MemberRulesTests {

    private static final Duration LEASE = Duration.ofSeconds(10);
    private static final Duration SOME_ROUNDS = Duration.ofSeconds(4);
    private static final Map<String, Set<String>> OLD = Map.of("orders", Set.of("a"));
    private static final Map<String, Set<String>> NEW = Map.of("orders", Set.of("a", "b"));

    private final SimulatedClock clock = new SimulatedClock();
    private final SimulatedDatabase database = new SimulatedDatabase(clock, new Random(Long.getLong("inlay.seed", 1)));
    private int members;

    private ClusterMember join(String appId, SimulatedClock.Process process) {
        ClusterMember member = new ClusterMember(
                "member-" + members++,
                new AppIdentity(appId, ""),
                false,
                Mono.empty(),
                LEASE,
                0,
                TimeSource.of(process));
        member.join(database.new Connection(process)).subscribe();
        clock.advance(SOME_ROUNDS);
        return member;
    }

    private ClusterMember join(String appId) {
        return join(appId, clock.new Process(0));
    }

    private void advertise(ClusterMember member, Map<String, Set<String>> rules) {
        member.ruleDirectory().advertise(rules).subscribe();
        clock.advance(SOME_ROUNDS);
    }

    @Test
    void anOldInstanceKnowsTheRulesOfANewOneBeforeThatHasStartedAndUntilItLeaves() {
        ClusterMember old = join("shop");
        advertise(old, OLD);
        ClusterMember next = join("shop");
        AtomicReference<Map<String, Set<String>>> knownAtTheStart = new AtomicReference<>();

        next.ruleDirectory()
                .advertise(NEW)
                .subscribe(
                        null,
                        null,
                        () -> knownAtTheStart.set(old.ruleDirectory().ofOthers()));
        clock.advance(SOME_ROUNDS);
        assertThat(knownAtTheStart).hasValue(NEW);
        assertThat(next.ruleDirectory().ofOthers()).isEqualTo(OLD);

        next.leave().subscribe();
        clock.advance(SOME_ROUNDS);
        assertThat(old.ruleDirectory().ofOthers()).isEmpty();
    }

    @Test
    void theRulesOfAnotherApplicationDoNotCount() {
        ClusterMember shop = join("shop");

        advertise(join("billing"), NEW);

        assertThat(shop.ruleDirectory().ofOthers()).isEmpty();
    }

    @Test
    void aRestartWithTheSameRulesDoesNotWaitForTheRunThatCrashed() {
        SimulatedClock.Process crashing = clock.new Process(0);
        advertise(join("shop", crashing), OLD);
        crashing.kill();
        ClusterMember restarted = join("shop");
        assertThat(restarted.ruleDirectory().ofOthers()).isEqualTo(OLD);

        assertThat(restarted.ruleDirectory().advertise(OLD).toFuture()).isCompleted();
    }

    @Test
    void aDescriptionWithoutRulesHasNoFieldForThem() {
        String description = """
                {"appId":"billing","namespace":"sales","serving":false,"actorTypes":[],"sendsId":true}""";

        assertThat(MemberDescription.parse(description).toJson()).isEqualTo(description);
    }
}
