package dev.inlay.process.internal.user;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Checks the user of this process. Dapr's programs refuse to run as root in Kubernetes, unless an environment variable allows it. */
public final class ContainerUser {

    /** The environment variable that allows root. */
    public static final String OVERRIDE = "DAPR_UNSAFE_SKIP_CONTAINER_UID_GID_CHECK";

    private ContainerUser() {}

    /** The user id of this process; null if it is unknown. Reads {@code /proc}. */
    public static @Nullable Integer id() {
        try {
            return (Integer) Files.getAttribute(Path.of("/proc/self"), "unix:uid");
        } catch (IOException | UnsupportedOperationException | IllegalArgumentException unknown) {
            return null;
        }
    }

    /** Whether this process runs as root. Reads {@code /proc}. */
    public static boolean isRoot() {
        return isRoot(id());
    }

    private static boolean isRoot(@Nullable Integer id) {
        return id != null && id == 0;
    }

    /** Returns Dapr's error message if this user is not allowed; null if it is. */
    public static @Nullable String checkNotRoot(@Nullable Integer id, UnaryOperator<@Nullable String> environment) {
        return !isRoot(id) || "true".equalsIgnoreCase(environment.apply(OVERRIDE))
                ? null
                : "current user UID(0) is root. Dapr must be run as a non-root user in Kubernetes environments. To"
                        + " override this check, set the environment variable '" + OVERRIDE + "=true'";
    }
}
