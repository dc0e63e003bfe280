package dev.inlay.controlplane.scheduler;

import dev.inlay.controlplane.flag.CommandLine;
import dev.inlay.controlplane.flag.Role;
import dev.inlay.controlplane.process.EnvironmentVariables;
import dev.inlay.controlplane.process.RoleStartException;
import dev.inlay.internal.peer.HostAddress;
import dev.inlay.process.internal.flag.ParsedFlags;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;

/**
 * The validated command line options of the scheduler.
 *
 * @param id the name of this replica
 * @param address host and port for applications
 * @param databaseUrl a JDBC URL
 * @param credentials of the database, unless the URL contains them
 */
record SchedulerOptions(
        String id,
        InetSocketAddress listen,
        String address,
        boolean hasTls,
        boolean isKubernetes,
        String databaseUrl,
        Properties credentials) {

    private static final String FILE = "scheduler.db";

    /** Flags of Dapr's scheduler that only make sense with etcd. */
    private static final List<String> ETCD_CLIENT =
            List.of("etcd-client-endpoints", "etcd-client-username", "etcd-client-password");

    /** @throws RoleStartException if a flag is invalid */
    static SchedulerOptions of(CommandLine line, EnvironmentVariables environment) {
        ParsedFlags flags = line.flags(Role.SCHEDULER);
        String mode = flags.text("mode");
        if (!mode.equals("kubernetes") && !mode.equals("standalone")) {
            throw invalid("invalid mode: " + mode + " (expected: standalone or kubernetes)");
        }
        if (flags.isEnabled("placement-enabled")) {
            throw invalid(
                    "this scheduler does not assign actors (expected: no --placement-enabled, and a placement service)");
        }
        String url = flags.text("database-url");
        if (url.isEmpty()) {
            url = environment.getOrDefault("DATABASE_URL", "");
        }
        if (url.isEmpty()
                && (!flags.isEnabled("etcd-embed") || ETCD_CLIENT.stream().anyMatch(flags::isSet))) {
            throw invalid("this scheduler keeps jobs in a database, not in etcd (expected: --database-url with"
                    + " jdbc:postgresql://<host>/<database>, or none of --etcd-embed=false and --etcd-client-* to keep them"
                    + " in a file)");
        }
        return new SchedulerOptions(
                line.id(Role.SCHEDULER),
                line.localAddress(Role.SCHEDULER, environment),
                address(line, environment),
                flags.isEnabled("tls-enabled"),
                mode.equals("kubernetes"),
                url.isEmpty() ? "jdbc:sqlite:" + file(Path.of(flags.text("etcd-data-dir"))) : url,
                credentials(environment));
    }

    private static String address(CommandLine line, EnvironmentVariables environment) {
        String override = line.flags(Role.SCHEDULER).text("override-broadcast-host-port");
        if (!override.isEmpty()) {
            return override;
        }
        InetSocketAddress listen = line.localAddress(Role.SCHEDULER, environment);
        boolean isLocal = listen.getAddress() != null && listen.getAddress().isLoopbackAddress();
        String host =
                isLocal ? listen.getHostString() : HostAddress.find(environment).address();
        return (host.contains(":") ? "[" + host + "]" : host) + ":" + listen.getPort();
    }

    private static Path file(Path folder) {
        try {
            return Files.createDirectories(folder).resolve(FILE);
        } catch (IOException e) {
            throw new RoleStartException(
                    Role.SCHEDULER.scope(),
                    "the folder " + folder + " cannot be created: " + e
                            + " (expected: --etcd-data-dir with a folder that this user can write, or --database-url)",
                    e);
        }
    }

    private static Properties credentials(EnvironmentVariables environment) {
        Properties credentials = new Properties();
        String user = environment.getOrDefault("DATABASE_USERNAME", "");
        if (!user.isEmpty()) {
            credentials.setProperty("user", user);
            credentials.setProperty("password", environment.getOrDefault("DATABASE_PASSWORD", ""));
        }
        return credentials;
    }

    private static RoleStartException invalid(String reason) {
        return new RoleStartException(Role.SCHEDULER.scope(), reason);
    }

    /** Without the credentials. */
    @Override
    public String toString() {
        return "SchedulerOptions[" + id + ", " + address + "]";
    }
}
