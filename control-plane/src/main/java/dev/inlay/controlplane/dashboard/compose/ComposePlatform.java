package dev.inlay.controlplane.dashboard.compose;

import dev.inlay.controlplane.dashboard.viewer.LocalAccess;
import dev.inlay.controlplane.dashboard.viewer.LocalPlatform;
import dev.inlay.controlplane.dashboard.viewer.Platform;
import dev.inlay.controlplane.flag.Role;
import dev.inlay.controlplane.process.RoleStartException;
import dev.inlay.process.internal.flag.ParsedFlags;
import dev.inlay.time.TimeSource;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The applications in the other containers of a Docker Compose project, for the developer who has started it. */
public final class ComposePlatform {

    private static final Logger LOG = LoggerFactory.getLogger(Role.DASHBOARD.scope());

    private ComposePlatform() {}

    /**
     * Creates the platform that the flags describe, and writes the link to its file: logs are passed on, and keep the links of
     * earlier starts.
     *
     * @param token a secret, with which the dashboard can be used
     * @param port the port of the dashboard, which is published with the same number
     * @throws RoleStartException if the link cannot be written
     */
    public static Platform create(ParsedFlags flags, String token, int port, TimeSource time) {
        String logs = flags.text("compose-logs-folder");
        Path linkFile = Path.of(flags.text("compose-link-file")).toAbsolutePath();
        write(LocalAccess.link(port, token), linkFile);
        String advice = "This prints the link to the dashboard: docker compose exec control-plane cat " + linkFile;
        LOG.info("{}", advice);
        ComposeServices services = new ComposeServices(
                flags.texts("compose-services"),
                flags.texts("compose-resources-path").stream().map(Path::of).toList(),
                logs.isEmpty() ? null : Path.of(logs),
                InetAddress::getAllByName,
                time);
        return new LocalPlatform(
                services::instances,
                services::logFiles,
                null,
                viewer -> new LocalAccess(viewer, token, port, advice),
                time);
    }

    private static void write(String link, Path file) {
        try {
            // Only its owner can read a temporary file.
            Path unfinished = Files.createTempFile(file.resolveSibling("."), "link", ".tmp");
            Files.move(Files.writeString(unfinished, link + '\n'), file, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            throw new RoleStartException(
                    Role.DASHBOARD.scope(),
                    "--compose-link-file: " + file + " cannot be written: " + e
                            + " (expected: a file in a writable folder, such as a tmpfs)",
                    e);
        }
    }
}
