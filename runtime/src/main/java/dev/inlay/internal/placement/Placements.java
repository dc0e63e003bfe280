package dev.inlay.internal.placement;

/** Creates the placement of a runtime. */
public final class Placements {

    private Placements() {}

    /**
     * Creates the placement of a member of a cluster.
     *
     * @param pointsPerHost the places of each host on the ring, the same in all members; 0 for the default
     */
    public static MemberPlacement ofMembers(MemberPlacement.Member member, int pointsPerHost) {
        return new ListPlacement(member, pointsPerHost);
    }
}
