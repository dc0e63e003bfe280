package dev.inlay.controlplane.placement;

import dev.inlay.controlplane.flag.CommandLine;
import dev.inlay.controlplane.flag.Role;
import dev.inlay.controlplane.process.EnvironmentVariables;
import dev.inlay.controlplane.process.RoleStartException;
import dev.inlay.internal.support.Durations;
import dev.inlay.process.internal.flag.ParsedFlags;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The validated command line options of placement.
 *
 * @param id the name of this replica
 * @param leader the name of the replica that is always the leader; null if Kubernetes elects one
 * @param hasTls whether hosts connect by mutual TLS
 * @param replicationFactor the number of virtual nodes of a host in the hash ring
 * @param keepAliveInterval the interval between pings to hosts
 */
record PlacementOptions(
        String id,
        @Nullable String leader,
        InetSocketAddress listen,
        boolean hasTls,
        boolean isKubernetes,
        int replicationFactor,
        Duration keepAliveInterval,
        PlacementTimes times) {

    private static final Duration MIN_KEEP_ALIVE = Duration.ofSeconds(1);
    private static final Duration MAX_KEEP_ALIVE = Duration.ofSeconds(10);

    /** @throws RoleStartException if a flag is invalid */
    static PlacementOptions of(CommandLine line, EnvironmentVariables environment) {
        ParsedFlags flags = line.flags(Role.PLACEMENT);
        String mode = flags.text("mode");
        if (!mode.equals("kubernetes") && !mode.equals("standalone")) {
            throw invalid("invalid mode: " + mode + " (expected: standalone or kubernetes)");
        }
        int replicationFactor = flags.number("replicationFactor");
        if (replicationFactor < 1) {
            throw invalid("invalid value for replicationFactor: " + replicationFactor + " (expected: 1 or more)");
        }
        return new PlacementOptions(
                line.id(Role.PLACEMENT),
                leader(line, mode.equals("kubernetes")),
                line.localAddress(Role.PLACEMENT, environment),
                flags.isEnabled("tls-enabled"),
                mode.equals("kubernetes"),
                replicationFactor,
                keepAlive(flags, "keepalive-time"),
                new PlacementTimes(
                        flags.duration("disseminate-timeout"),
                        flags.duration("disseminate-coalesce-window"),
                        keepAlive(flags, "keepalive-timeout")));
    }

    /**
     * A single replica needs no election, and then does not depend on the API server. Without a list of replicas there may
     * be others, for example during an update.
     */
    private static @Nullable String leader(CommandLine line, boolean isKubernetes) {
        List<String> replicas = line.replicas(Role.PLACEMENT);
        if (isKubernetes && replicas.size() != 1) {
            return null;
        }
        return replicas.isEmpty()
                ? line.id(Role.PLACEMENT)
                : replicas.get(0).split("=", 2)[0].strip();
    }

    private static Duration keepAlive(ParsedFlags flags, String name) {
        Duration value = flags.duration(name);
        if (value.compareTo(MIN_KEEP_ALIVE) < 0 || value.compareTo(MAX_KEEP_ALIVE) > 0) {
            throw invalid("invalid value for " + name + ": value should be between "
                    + Durations.format(MIN_KEEP_ALIVE) + " and " + Durations.format(MAX_KEEP_ALIVE) + ", got "
                    + Durations.format(value));
        }
        return value;
    }

    private static RoleStartException invalid(String reason) {
        return new RoleStartException(Role.PLACEMENT.scope(), reason);
    }
}
