package dev.inlay.spring.internal.report;

import dev.inlay.InlayRuntime;
import dev.inlay.internal.actor.RawActorClient;
import dev.inlay.internal.boot.ManagedRuntime;
import dev.inlay.internal.cluster.ClusterStatus;
import dev.inlay.internal.cluster.PortlessAddress;
import dev.inlay.internal.placement.ActorLocation;
import dev.inlay.peer.PeerAddress;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The members of the cluster, or without one the hosts of actors. This instance comes first. */
public record MemberReport(InlayRuntime runtime) {

    public ReportFields read() {
        ClusterStatus cluster = ManagedRuntime.of(runtime).clusterStatus();
        return cluster == null ? actorHosts() : members(cluster);
    }

    private ReportFields members(ClusterStatus cluster) {
        PeerAddress own = runtime.internalAddress();
        Predicate<ClusterStatus.Member> isSelf =
                member -> member.isSelf() || (own != null && own.equals(member.address()));
        List<ClusterStatus.Member> members = cluster.members().stream()
                .sorted(Comparator.comparing((ClusterStatus.Member member) -> !isSelf.test(member))
                        .thenComparing(member -> member.app().appId())
                        .thenComparing(member -> String.valueOf(member.address())))
                .toList();
        return ReportFields.section(
                        members,
                        member -> member(
                                        member.app().appId(),
                                        member.address(),
                                        isSelf.test(member),
                                        member.actorTypes().size())
                                .with("serving", member.isServing())
                                .with("calledThroughDatabase", member.isCalledThroughDatabase() ? true : null)
                                .with("instance", member.instance().isEmpty() ? null : member.instance()))
                .with("hasLease", cluster.hasLease());
    }

    private ReportFields actorHosts() {
        Map<ActorLocation, Set<String>> table =
                runtime.client(RawActorClient.class).members();
        List<ReportFields> members = new ArrayList<>();
        if (table.keySet().stream().noneMatch(ActorLocation::isLocal)) {
            int types =
                    runtime.client(RawActorClient.class).status().activeActors().size();
            members.add(member(runtime.app().appId(), runtime.internalAddress(), true, types));
        }
        table.entrySet().stream()
                .sorted(Map.Entry.comparingByKey(Comparator.comparing((ActorLocation host) -> !host.isLocal())
                        .thenComparing(ActorLocation::appId)
                        .thenComparing(host -> host.address().toString())))
                .forEach(entry -> {
                    ActorLocation host = entry.getKey();
                    members.add(member(
                            host.appId(),
                            host.address(),
                            host.isLocal(),
                            entry.getValue().size()));
                });
        return ReportFields.section(members, Function.identity());
    }

    private static ReportFields member(String appId, @Nullable PeerAddress address, boolean isSelf, int actorTypes) {
        return new ReportFields()
                .with("appId", appId)
                .with("address", address == null || PortlessAddress.is(address) ? null : address.toString())
                .with("self", isSelf)
                .with("actorTypes", actorTypes);
    }
}
