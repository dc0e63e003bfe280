package dev.inlay.internal.cluster;

import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.component.AppIdentity;
import dev.inlay.internal.cluster.MemberDescription.Candidacy;
import dev.inlay.internal.cluster.MemberList.Entry;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class HostElectionTests {

    private static final String TYPE = "Cart";
    private static final Set<String> NONE = Set.of();

    private static Entry host(String id, Set<String> reached, Set<String> unreachable) {
        return member(id, Set.of(TYPE), new Candidacy(NONE, reached, unreachable));
    }

    private static Entry waiting(String id, Set<String> unreachable) {
        return member(id, NONE, new Candidacy(Set.of(TYPE), NONE, unreachable));
    }

    private static Entry member(String id, Set<String> types, Candidacy candidacy) {
        AppIdentity app = new AppIdentity("shop", "default");
        return new Entry(
                id,
                "",
                new MemberDescription(app, null, true, types, Map.of(), candidacy, false, Set.of(), "", null),
                null);
    }

    /** Each member decides for itself, from the same list. */
    private static List<String> winners(Entry... members) {
        return Stream.of(members)
                .filter(self -> {
                    List<Entry> peers = Stream.of(members)
                            .filter(peer -> !peer.equals(self))
                            .toList();
                    return new HostElection(TYPE, self, peers).isWon();
                })
                .map(Entry::id)
                .toList();
    }

    @Test
    void aNewMemberWaitsUntilAHostHasReachedItUnlessTheTypeHasNoHost() {
        assertThat(winners(waiting("a", NONE), host("b", NONE, NONE))).containsExactly("b");
        assertThat(winners(waiting("a", NONE), host("b", Set.of("a"), NONE))).containsExactly("a", "b");
        assertThat(winners(waiting("a", NONE))).containsExactly("a");
    }

    @Test
    void aMemberThatNobodyHasReachedDoesNotDisplaceAHostByReportingIt() {
        assertThat(winners(waiting("a", Set.of("b")), host("b", NONE, NONE), host("c", NONE, NONE)))
                .containsExactly("b", "c");
    }

    @Test
    void theMemberWithMoreFailingConnectionsLosesEvenIfItIsTheOneThatReportsThem() {
        assertThat(winners(host("a", NONE, Set.of("b", "c")), host("b", NONE, NONE), host("c", NONE, NONE)))
                .containsExactly("b", "c");
    }

    @Test
    void withEqualFailuresTheReportedMemberLoses() {
        assertThat(winners(host("a", NONE, NONE), host("b", NONE, Set.of("a")))).containsExactly("b");
    }

    @Test
    void withEqualReportsTheHostStays() {
        assertThat(winners(waiting("a", Set.of("b")), host("b", NONE, Set.of("a")), host("c", Set.of("a"), NONE)))
                .containsExactly("b", "c");
    }

    @Test
    void theLastHostStaysUntilItsSuccessorHasTakenOver() {
        Entry last = host("a", Set.of("b"), NONE);

        assertThat(winners(last, waiting("b", Set.of("a")))).containsExactly("a", "b");
        assertThat(winners(last, host("b", NONE, Set.of("a")))).containsExactly("b");
    }

    @Test
    void whateverConnectionsFailSomeHostsRemainAndAllOfThemReachEachOther() {
        Random random = new Random(44);
        List<String> ids = List.of("a", "b", "c", "d", "e");
        for (int round = 0; round < 500; round++) {
            List<Entry> members = ids.stream()
                    .map(id -> host(
                            id,
                            NONE,
                            ids.stream()
                                    .filter(other -> !other.equals(id) && random.nextInt(5) == 0)
                                    .collect(toSet())))
                    .toList();

            List<String> winners = winners(members.toArray(Entry[]::new));

            assertThat(members)
                    .as("round %d", round)
                    .filteredOn(member -> winners.contains(member.id()))
                    .isNotEmpty()
                    .noneMatch(member -> winners.stream().anyMatch(member.description()::cannotReach));
        }
    }
}
