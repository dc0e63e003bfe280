package dev.inlay.internal.cluster;

import dev.inlay.peer.PeerAddress;

/** Placement names its hosts by their addresses, so a member without a port has one that leads nowhere. */
public final class PortlessAddress {

    /** No name in this domain exists; see RFC 2606. */
    private static final String DOMAIN = ".invalid";

    private PortlessAddress() {}

    static PeerAddress of(String memberId) {
        return new PeerAddress(memberId + DOMAIN, 0);
    }

    /** Whether this is the address of a member without a port. */
    public static boolean is(PeerAddress address) {
        return address.port() == 0 && address.host().endsWith(DOMAIN);
    }

    /** Why an application cannot be called, with the cure. */
    static String explain(String appId, String what) {
        return what + " needs a network, but the instances of " + appId
                + " have no port, because they have inlay.cluster.calls=database"
                + " (cure: give them inlay.cluster.calls=auto)";
    }
}
