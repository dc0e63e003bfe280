package dev.inlay.controlplane.placement;

import dev.inlay.internal.network.metrics.ProgramMetrics;

/** The gauges of placement, with Dapr's names. Thread-safe. */
final class PlacementMetrics {

    private final ProgramMetrics.Level leader;
    private final ProgramMetrics.Level raftLeader;
    private final ProgramMetrics.Level hosts;
    private final ProgramMetrics.Level hostsWithActors;

    PlacementMetrics(ProgramMetrics metrics) {
        this.leader = metrics.gauge("dapr_placement_leader_status", "1 if this replica is the leader, which serves.");
        this.raftLeader = metrics.gauge(
                "dapr_placement_raft_leader_status", "The same as dapr_placement_leader_status; there is no Raft.");
        this.hosts = metrics.gauge(
                "dapr_placement_runtimes_total", "Connected runtimes by their namespace.", "host_namespace");
        this.hostsWithActors = metrics.gauge(
                "dapr_placement_actor_runtimes_total",
                "Connected runtimes that host actors, by their namespace.",
                "host_namespace");
        setLeading(false);
    }

    void setLeading(boolean isLeading) {
        leader.set(isLeading ? 1 : 0);
        raftLeader.set(isLeading ? 1 : 0);
    }

    void setHosts(String namespace, int connected, int withActors) {
        hosts.set(connected, namespace);
        hostsWithActors.set(withActors, namespace);
    }
}
