package dev.inlay.internal.network.identity;

import dev.inlay.internal.identity.SpiffeId;
import java.util.function.Predicate;

/** Predicates for the accepted identities of a peer. Their {@code toString} describes them for error messages. */
public final class PeerMatchers {

    private PeerMatchers() {}

    /** Accepts every identity that a trust anchor has signed. */
    public static Predicate<SpiffeId> any() {
        return new Rule("any identity signed by a trusted root", id -> true);
    }

    /** Accepts one identity. */
    public static Predicate<SpiffeId> exactly(SpiffeId id) {
        return new Rule("'" + id + "'", id::equals);
    }

    /** Accepts an application in a namespace of any trust domain, as Dapr's sidecars do. */
    public static Predicate<SpiffeId> app(String namespace, String appId) {
        return new Rule(
                "/ns/" + namespace + "/" + appId + " of any trust domain",
                id -> id.namespace().equals(namespace) && id.appId().equals(appId));
    }

    private record Rule(String description, Predicate<SpiffeId> rule) implements Predicate<SpiffeId> {

        @Override
        public boolean test(SpiffeId id) {
            return rule.test(id);
        }

        @Override
        public String toString() {
            return description;
        }
    }
}
