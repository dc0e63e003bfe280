package dev.inlay.cluster.internal;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What an instance knows about its cluster.
 *
 * @param hasLease whether it is a member now
 * @param members those of the last list that it has read, itself included
 * @param problem what is wrong, with the cure if one is known; null if nothing is
 */
public record ClusterStatus(
        boolean hasLease,
        List<MemberDescription> members,
        @Nullable String problem) {}
