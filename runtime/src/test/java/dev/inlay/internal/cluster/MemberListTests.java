package dev.inlay.internal.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.component.AppIdentity;
import dev.inlay.peer.PeerAddress;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class MemberListTests {

    @Test
    void aDrainingActorHoldsUpNoActorOfAnotherApplicationWithTheSameTypeAndId() {
        AppIdentity wholesale = new AppIdentity("wholesale", "default");
        Set<Map.Entry<String, String>> busy = Set.of(Map.entry("Cart", "42"));
        String description = new MemberDescription(
                        wholesale,
                        new PeerAddress("other", 50002),
                        true,
                        Set.of("Cart"),
                        Map.of(),
                        null,
                        false,
                        Set.of(),
                        "",
                        null)
                .toJson();
        MemberStore.Row row = new MemberStore.Row(
                "other", description, new MemberStore.Acknowledgement(7, DrainingActors.write(busy)));

        MemberList list = MemberList.empty("self").next(new MemberStore.Snapshot(7, List.of(row)));

        assertThat(list.stillRunning(wholesale)).isEqualTo(busy);
        assertThat(list.stillRunning(new AppIdentity("shop", "default"))).isEmpty();
    }

    @Test
    void aStoredDescriptionKeepsItsReportsAndItsRole() {
        MemberDescription member = MemberDescription.parse("""
                {"appId":"shop","namespace":"default","address":"10.0.0.2:50002","serving":true,"actorTypes":[],
                 "withheld":["Cart"],"reached":["a"],"unreachable":["b"],"client":true}""");

        assertThat(member.candidacy())
                .isEqualTo(new MemberDescription.Candidacy(Set.of("Cart"), Set.of("a"), Set.of("b")));
        assertThat(member.isClient()).isTrue();
        assertThat(MemberDescription.parse(member.toJson())).isEqualTo(member);
    }
}
