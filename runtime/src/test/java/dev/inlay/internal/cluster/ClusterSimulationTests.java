package dev.inlay.internal.cluster;

import static dev.inlay.internal.cluster.SimulatedInstance.APP;
import static dev.inlay.internal.cluster.SimulatedInstance.TYPE;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.internal.placement.ActorLocation;
import dev.inlay.peer.PeerAddress;
import java.net.ConnectException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import reactor.core.publisher.Mono;

/**
 * Members of a cluster in virtual time. Each call of an actor checks that no other instance runs it, so the fence is never needed here.
 * {@code -Dinlay.cluster.minutes} and {@code -Dinlay.cluster.seed} give other runs.
 */
class ClusterSimulationTests {

    private static final long SEED = Long.getLong("inlay.cluster.seed", Long.getLong("inlay.seed", 1));
    private static final Duration STEP = ofMillis(50);

    private final Random random = new Random(SEED);
    private final SimulatedClock clock = new SimulatedClock();
    private final SimulatedDatabase database = new SimulatedDatabase(clock, random);
    private final List<SimulatedInstance> instances = new ArrayList<>();

    private Supplier<Duration> drainTime = () -> ofMillis(random.nextInt(20) == 0 ? 3000 : random.nextInt(50));
    private Duration lease = ClusterSettings.DEFAULT_LEASE;
    private BiPredicate<SimulatedInstance, SimulatedInstance> isBlocked = (from, to) -> false;
    private int actors = 60;
    private int started;
    private int answered;
    private int refused;

    @Test
    @Tag("slow")
    void noActorRunsTwiceWhileInstancesCrashPauseAndLoseTheDatabase() {
        withFaults(5, Duration.ofMinutes(Long.getLong("inlay.cluster.minutes", 30)));
    }

    @Test
    @Tag("slow")
    void theSameHoldsForTwoHundredInstances() {
        actors = 1000;
        withFaults(200, ofSeconds(90));
    }

    @Test
    void theActorsOfADeadInstanceAnswerAgainWithinEightSeconds() {
        startSettled(3);
        for (int i = 0; i < 20; i++) {
            run(ofMillis(random.nextInt(1000)));
            any().process.kill();

            assertThat(timeUntilAllAnswer()).isBetween(ofSeconds(4), ofSeconds(8));
            startSettled(1);
        }
    }

    @Test
    void anInstanceWhoseStatementsArriveWithoutRepliesIsEvicted() {
        startSettled(3);

        any().connection.loseReplies();
        run(ofSeconds(7));

        assertThat(database.size()).isEqualTo(2);
    }

    @Test
    void aRollingRestartSendsNoCallToAClosedPortAndEvictsNobody() {
        startSettled(3);
        for (int i = 0; i < 30; i++) {
            SimulatedInstance old = instances.get(0);
            start();
            run(ofMillis(500 + random.nextInt(2000)));
            old.stop();
            while (!old.process.isKilled()) {
                run(STEP);
            }
        }

        assertThat(refused).isZero();
        assertThat(database.evictions).isZero();
        assertThat(database.size()).isEqualTo(3);
    }

    /** A call that finds its actor moved is repeated for five seconds. */
    @Test
    void aLongLeaseDoesNotSlowDownAMove() {
        lease = Duration.ofMinutes(1);
        startSettled(1);
        for (int i = 0; i < 10; i++) {
            drainTime = () -> ofMillis(1);
            run(ofMillis(random.nextInt(12_000)));
            start();
            run(ofSeconds(3));

            assertThat(unanswered()).isZero();
            assertThat(instances).allSatisfy(each -> assertThat(resolve(each)).hasSameSizeAs(instances));
        }
    }

    @Test
    void aDeadMemberOfANewerReleaseIsEvictedAlthoughItCannotBeRead() {
        startSettled(2);

        database.new Connection(clock.new Process(0))
                .put("newer", "{\"version\":99}", lease)
                .subscribe();
        run(ofSeconds(3));
        assertThat(any().member.status().problem()).contains("format version 99");
        run(ofSeconds(5));

        assertThat(database.size()).isEqualTo(2);
        assertThat(any().member.status().problem()).isNull();
    }

    @Test
    void aLongCallHoldsUpOnlyItsOwnActor() {
        startSettled(2);
        int[] drains = {0};
        drainTime = () -> drains[0]++ == 0 ? ofSeconds(30) : ofMillis(1);

        any().stop();
        run(ofSeconds(3));

        assertThat(unanswered()).isOne();
        assertThat(timeUntilAllAnswer()).isGreaterThan(ofSeconds(25));
    }

    @Test
    void anActorThatStaysAfterAJoinIsFoundAtItsPreviousHostAndDoesNotKeepTheDatabaseBusy() {
        startSettled(1);
        int[] drains = {0};
        drainTime = () -> drains[0]++ == 0 ? ofSeconds(60) : ofMillis(1);

        start();
        run(ofSeconds(20));
        database.statements = 0;
        run(ofSeconds(10));

        assertThat(unanswered()).isOne();
        assertThat(ids().stream()
                        .map(id -> instances.get(1).placement.drainingHost(TYPE, id))
                        .filter(Objects::nonNull))
                .extracting(ActorLocation::address)
                .containsExactly(instances.get(0).address);
        assertThat(database.statements).isLessThan(40);
        assertThat(timeUntilAllAnswer()).isBetween(ofSeconds(29), ofSeconds(34));
    }

    @Test
    void actorsThatAreTooManyToReportMayStayForTenSeconds() {
        startSettled(1);
        SimulatedInstance first = instances.get(0);
        IntStream.range(0, 10_000).forEach(id -> first.activate("busy-" + id));
        drainTime = () -> ofSeconds(20);

        start();
        clock.advance(ofSeconds(9));
        assertThat(first.placement.canWaitForTurns()).isTrue();
        clock.advance(ofSeconds(4));
        assertThat(first.placement.canWaitForTurns()).isFalse();
        clock.advance(ofSeconds(12));

        assertThat(first.placement.canWaitForTurns()).isTrue();
    }

    @Test
    void anOutageOfTheDatabaseEvictsNobodyAndNamesAreStillResolved() {
        startSettled(5);

        database.stop(ofSeconds(20));
        run(ofSeconds(19));

        assertThat(unanswered()).isEqualTo(actors);
        assertThat(resolve(any())).hasSize(5);
        assertThat(any().member.status().hasLease()).isFalse();
        assertThat(any().member.status().problem()).isEqualTo("connection refused");
        assertThat(any().member.status().timeWithoutLease()).isBetween(ofSeconds(14), ofSeconds(15));
        assertThat(timeUntilAllAnswer()).isLessThan(ofSeconds(3));
        run(ofSeconds(10));
        assertThat(database.evictions).isZero();
        assertThat(any().member.status().problem()).isNull();
    }

    @Test
    void aSuspendedInstanceRunsNoActorAfterItsLeaseEvenBeforeItsTimersFire() {
        startSettled(2);
        SimulatedInstance suspended = any();

        suspended.process.suspend(ofSeconds(20));
        run(ofSeconds(5));

        assertThat(ids()).allMatch(id -> suspended.placement.find(TYPE, id) == null);
    }

    @Test
    void membersReturnWhenTheDatabaseHasLostTheList() {
        startSettled(4);

        database.loseEverything();
        clock.advance(ofSeconds(4));

        assertThat(unanswered()).isZero();
        assertThat(resolve(any())).hasSize(4);
    }

    @Test
    void anInstanceThatCouldNotBeReachedIsAvoidedForAWhile() {
        startSettled(2);
        SimulatedInstance caller = instances.get(0);

        caller.member.nameResolver().forget(APP.appId(), instances.get(1).address);

        assertThat(resolve(caller)).containsExactly(caller.address);
        run(ofSeconds(5));
        assertThat(resolve(caller)).hasSize(2);
    }

    @Test
    void twoInstancesWithOneAddressAreReportedButARestartAtTheSameAddressIsNot() {
        startSettled(1);
        SimulatedInstance first = any();
        first.process.kill();
        SimulatedInstance second = start(first.address);
        for (int i = 0; i < 100; i++) {
            clock.advance(ofMillis(100));
            assertThat(second.member.status().problem()).isNull();
        }
        assertThat(unanswered()).isZero();

        SimulatedInstance third = start(first.address);
        clock.advance(ofSeconds(3));

        assertThat(List.of(second, third))
                .allSatisfy(each -> assertThat(each.member.status().problem()).contains("inlay.host-address"));
    }

    @ParameterizedTest
    @CsvSource({"1, true", "1, false", "3, true", "3, false"})
    void aNewMemberGetsNoActorUntilTheOthersReachIt(int size, boolean reachesOthers) {
        startSettled(size);
        List<SimulatedInstance> servers = List.copyOf(instances);
        SimulatedInstance laptop = start();
        isBlocked = (from, to) -> to.equals(laptop) || (from.equals(laptop) && !reachesOthers);
        run(ofMillis(500));

        runWhileChecking(ofSeconds(20), () -> assertThat(hosts()).isEqualTo(servers));

        assertThat(laptop.member.status().warning())
                .contains(
                        "gets no actors", "cannot connect to this instance at " + laptop.address, "inlay.host-address");
        assertThat(laptop.member.status().unreachableTypes()).isEqualTo(reachesOthers ? Set.of() : Set.of(TYPE));
        assertThat(laptop.placement.isHosting(Set.of(TYPE))).as("is ready").isTrue();
        assertThat(servers.get(0).member.status().warning()).contains(laptop.address + " (no route)");

        isBlocked = (from, to) -> false;
        run(ofSeconds(8));
        assertThat(hosts())
                .isEqualTo(instances)
                .allMatch(each -> each.member.status().warning() == null);
    }

    @ParameterizedTest
    @CsvSource({"2, 0", "2, 1", "4, 0"})
    void aHostThatBecomesUnreachableHandsOverItsActors(int size, int index) {
        startSettled(size);
        SimulatedInstance odd = instances.get(index);

        isBlocked = (from, to) -> to.equals(odd);
        run(ofSeconds(15));

        assertThat(hosts()).hasSize(size - 1).doesNotContain(odd);
    }

    @Test
    void withoutANetworkOneMemberHostsAndCallsWaitForItsSuccessor() {
        isBlocked = (from, to) -> true;
        IntStream.range(0, 4).forEach(each -> start());
        run(ofSeconds(20));

        while (instances.size() > 1) {
            assertThat(hosts()).hasSize(1);
            hosts().get(0).process.kill();
            runWhileChecking(
                    ofSeconds(10),
                    () -> assertThat(instances)
                            .noneMatch(each -> each.placement
                                    .locate(TYPE, "1")
                                    .hasElement()
                                    .toFuture()
                                    .getNow(true)
                                    .equals(false)));
        }
        assertThat(unanswered()).isZero();
    }

    @Test
    void twoMembersThatReachEachOtherTakeOverFromAnIsolatedOneThatWasFirst() {
        startSettled(1);
        isolate(instances.get(0));

        List<SimulatedInstance> servers = List.of(start(), start());
        run(ofSeconds(20));

        assertThat(hosts()).isEqualTo(servers);
    }

    @Test
    void aMinorityThatReachesOnlyItselfNeverHosts() {
        startSettled(3);
        List<SimulatedInstance> servers = List.copyOf(instances);
        isBlocked = (from, to) -> servers.contains(from) != servers.contains(to);
        start();
        start();
        run(ofMillis(500));

        runWhileChecking(ofSeconds(20), () -> assertThat(hosts()).isEqualTo(servers));
    }

    @Test
    void aPauseAShortInterruptionAndACrashAreNoReasonForAWarning() {
        startSettled(3);
        Runnable check = () ->
                assertThat(instances).allMatch(each -> each.member.status().warning() == null);

        isolate(any());
        runWhileChecking(ofSeconds(4), check);
        isBlocked = (from, to) -> false;
        any().process.suspend(ofSeconds(20));
        runWhileChecking(ofSeconds(30), check);
        any().process.kill();
        runWhileChecking(ofSeconds(15), check);

        assertThat(hosts()).hasSize(2);
    }

    @Test
    void withAnyBrokenConnectionsTheListSettlesOnHostsThatReachEachOther() {
        startSettled(5);
        for (int i = 0; i < 20; i++) {
            int links = random.ints(2).reduce(-1, (a, b) -> a & b);
            isBlocked = (from, to) ->
                    !from.equals(to) && ((links >> (5 * instances.indexOf(from) + instances.indexOf(to))) & 1) == 1;
            run(ofSeconds(30));
            database.rowsRead = 0;
            run(ofSeconds(5));

            List<SimulatedInstance> hosts = hosts();
            assertThat(hosts)
                    .as("seed %d", SEED)
                    .isNotEmpty()
                    .allMatch(from -> hosts.stream().noneMatch(to -> isBlocked.test(from, to)));
            assertThat(database.rowsRead).isZero();
        }
    }

    /** The figures of docs/cluster.md. */
    @Test
    void anInstanceSendsOneStatementASecondAndReadsTheListOnlyWhenItChanges() {
        startSettled(20);
        database.statements = 0;
        database.rowsRead = 0;

        clock.advance(ofSeconds(100));

        assertThat(database.statements).isBetween(1980L, 2020L);
        assertThat(database.rowsRead).isZero();

        database.statements = 0;
        any().process.kill();
        start();
        clock.advance(ofSeconds(5));

        assertThat(database.statements / 5)
                .as("while a change waits for a dead member")
                .isBetween(100L, 250L);
    }

    private void withFaults(int size, Duration duration) {
        startSettled(size);
        long end = clock.nanos() + duration.toNanos();
        while (clock.nanos() < end) {
            injectFault(size);
            run(ofMillis(random.nextInt(random.nextInt(4) == 0 ? 20_000 : 1500)));
        }
        run(ofSeconds(25));

        assertThat(timeUntilAllAnswer()).as("seed %d", SEED).isLessThan(ofSeconds(10));
        assertThat(database.size()).isEqualTo(instances.size());
        assertThat(instances).allSatisfy(each -> assertThat(resolve(each)).hasSameSizeAs(instances));
        assertThat(database.evictions).isPositive();
        assertThat(answered).isGreaterThan((int) duration.toSeconds() * 20);
    }

    private void injectFault(int size) {
        Duration duration = ofMillis(random.nextInt(12_000));
        if ((instances.size() < size && random.nextBoolean()) || instances.size() < 3) {
            start();
            return;
        }
        SimulatedInstance victim = any();
        switch (random.nextInt(12)) {
            case 0, 1 -> victim.process.kill();
            case 2, 3 -> victim.process.suspend(duration);
            case 4 -> victim.connection.cut(duration);
            case 5, 6 -> victim.connection.disturb(duration);
            case 7 -> database.stop(duration);
            default -> {
                if (victim.isPortOpen && !victim.isStopping) {
                    victim.isStopping = true;
                    victim.process.schedule(victim::stop);
                }
            }
        }
    }

    private SimulatedInstance start() {
        return start(new PeerAddress("10.0.0.1", 1000 + started));
    }

    private SimulatedInstance start(PeerAddress address) {
        SimulatedInstance instance = new SimulatedInstance(
                "member-" + started++,
                address,
                clock.new Process(random.nextLong() / 4),
                database,
                lease,
                () -> drainTime.get());
        instance.member.probeWith(target -> probe(instance, target));
        instances.add(instance);
        instance.start();
        return instance;
    }

    /** The port of a suspended process accepts connections. A firewall refuses them, or lets them time out. */
    private Mono<Void> probe(SimulatedInstance from, PeerAddress target) {
        boolean isOpen = instances.stream()
                .anyMatch(to -> to.address.equals(target)
                        && to.isPortOpen
                        && !to.process.isKilled()
                        && !isBlocked.test(from, to));
        return Mono.delay(ofMillis(isOpen || target.port() % 2 == 0 ? 1 : 2000), from.process)
                .then(isOpen ? Mono.empty() : Mono.error(new ConnectException("no route")));
    }

    private void isolate(SimulatedInstance odd) {
        isBlocked = (from, to) -> from.equals(odd) || to.equals(odd);
    }

    /** Fails unless all instances have the same table. */
    private List<SimulatedInstance> hosts() {
        Set<Set<PeerAddress>> tables = instances.stream()
                .map(each -> each.placement.members().keySet().stream()
                        .map(ActorLocation::address)
                        .collect(Collectors.toSet()))
                .collect(Collectors.toSet());
        assertThat(tables).hasSize(1);
        return instances.stream()
                .filter(each -> tables.iterator().next().contains(each.address))
                .toList();
    }

    private void runWhileChecking(Duration duration, Runnable check) {
        for (long step = 0; step < duration.dividedBy(STEP); step++) {
            run(STEP);
            check.run();
        }
    }

    private void startSettled(int count) {
        for (int i = 0; i < count; i++) {
            start();
            run(ofMillis(10));
        }
        run(ofSeconds(10));
        assertThat(unanswered()).isZero();
    }

    private SimulatedInstance any() {
        return instances.get(random.nextInt(instances.size()));
    }

    private void run(Duration duration) {
        for (Duration left = duration; left.compareTo(Duration.ZERO) > 0; left = left.minus(STEP)) {
            clock.advance(left.compareTo(STEP) < 0 ? left : STEP);
            instances.removeIf(instance -> instance.process.isKilled());
            for (int i = 0; i < actors / 6 && !instances.isEmpty(); i++) {
                call(any(), "actor-" + random.nextInt(actors));
            }
            if (!instances.isEmpty()) {
                resolve(any()).forEach(this::connect);
            }
        }
    }

    private Duration timeUntilAllAnswer() {
        long start = clock.nanos();
        do {
            run(STEP);
        } while (unanswered() > 0 && clock.nanos() - start < ofSeconds(60).toNanos());
        return Duration.ofNanos(clock.nanos() - start);
    }

    private List<String> ids() {
        return IntStream.range(0, actors).mapToObj(i -> "actor-" + i).toList();
    }

    private long unanswered() {
        instances.removeIf(instance -> instance.process.isKilled());
        return ids().stream().filter(id -> !call(any(), id)).count();
    }

    private static List<PeerAddress> resolve(SimulatedInstance caller) {
        return caller.member.nameResolver().resolve(APP.appId(), "").block();
    }

    /** Null if nobody listens there. */
    private SimulatedInstance connect(PeerAddress address) {
        for (SimulatedInstance instance : instances) {
            if (instance.address.equals(address) && instance.isPortOpen) {
                return instance;
            }
        }
        refused++;
        return null;
    }

    private boolean call(SimulatedInstance caller, String id) {
        ActorLocation location = caller.process.isRunning() ? caller.placement.find(TYPE, id) : null;
        SimulatedInstance host = location == null ? null : location.isLocal() ? caller : connect(location.address());
        ActorLocation there = host == null || !host.process.isRunning() ? null : host.placement.find(TYPE, id);
        if (there == null || !there.isLocal() || !host.activate(id)) {
            return false;
        }
        for (SimulatedInstance other : instances) {
            if (!other.equals(host) && other.runs(id)) {
                throw new AssertionError("%s runs at %s and %s after %d ms with seed %d"
                        .formatted(id, host.address, other.address, clock.nanos() / 1_000_000, SEED));
            }
        }
        answered++;
        return true;
    }
}
