package dev.inlay.internal.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.component.AppIdentity;
import dev.inlay.formats.Fixture;
import dev.inlay.internal.cluster.ClusterSettings.Calls;
import dev.inlay.peer.PeerAddress;
import java.io.IOException;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** During an upgrade, an instance reads the descriptions of the members that still run. */
class StoredMembersTests {

    private static final String PORTLESS = "35f998e9-343b-485a-872d-9919b15b6ca2";

    private static MemberDescription member(String name) throws IOException {
        return MemberDescription.parse(new Fixture("after-29c4e4d7/members.txt").entry(name));
    }

    @Test
    void aMemberOpensWithAllItsFields() throws IOException {
        assertThat(member("auto"))
                .isEqualTo(new MemberDescription(
                        new AppIdentity("shop", "default"),
                        PeerAddress.parse("127.0.0.1:38903"),
                        true,
                        Set.of("Card"),
                        Map.of(),
                        new MemberDescription.Candidacy(Set.of(), Set.of(PORTLESS), Set.of()),
                        false,
                        Set.of("9d0ddc06fb"),
                        "shop-1:7694",
                        new MailboxOffer(Calls.AUTO, "711a0b33-ee0b-4a22-867e-728d2ad73bda", true)));
    }

    @Test
    void aMemberWithoutAPortIsCalledThroughTheDatabase() throws IOException {
        MemberDescription member = member("database");

        assertThat(member.address()).isEqualTo(PortlessAddress.of(PORTLESS));
        assertThat(MailboxOffer.between(member("auto").mailbox(), member.mailbox()))
                .isEqualTo(Calls.DATABASE);
    }

    @Test
    void aMemberWhosePortIsStillClosedIsServing() throws IOException {
        MemberDescription member = member("closed");

        assertThat(member.address()).isNull();
        assertThat(member.isServing()).isTrue();
    }
}
