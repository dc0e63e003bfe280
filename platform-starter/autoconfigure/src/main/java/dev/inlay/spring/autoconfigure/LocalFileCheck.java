package dev.inlay.spring.autoconfigure;

import dev.inlay.InlayRuntime;
import dev.inlay.component.ComponentManifest;
import dev.inlay.component.ComponentStatus;
import dev.inlay.spring.InlayProperties;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.cloud.CloudPlatform;
import org.springframework.core.env.Environment;

/** Finds data that goes to a local file only by default, on a disk that the next deployment replaces. */
final class LocalFileCheck {

    /** Of platforms whose containers can be virtual machines: Cloud Run, ECS, Lambda, Azure Container Apps and Fly.io. */
    private static final List<String> VARIABLES = List.of(
            "K_SERVICE",
            "CLOUD_RUN_JOB",
            "ECS_CONTAINER_METADATA_URI_V4",
            "AWS_LAMBDA_FUNCTION_NAME",
            "CONTAINER_APP_NAME",
            "FLY_APP_NAME");

    /** Of Docker, and of Podman and CRI-O. */
    private static final List<String> MARKER_FILES = List.of(".dockerenv", "run/.containerenv");

    private LocalFileCheck() {}

    /** Returns a warning if there is such data; otherwise null. */
    static @Nullable String warning(InlayProperties properties, Environment environment, InlayRuntime runtime) {
        String place = properties.isolated() ? null : place(environment, Path.of("/"));
        if (place == null) {
            return null;
        }
        RuntimePropertiesMapper mapper = new RuntimePropertiesMapper(properties, environment);
        List<String> data = new ArrayList<>();
        List<String> consent = new ArrayList<>();
        if (properties.state().embedded() == null
                && mapper.isEmbeddedStoreEnabled()
                && !mapper.hasStatePath()
                && isUsed(mapper.embeddedStore(runtime.app()), mapper, runtime)) {
            data.add("state (with actors, workflows and jobs)");
            consent.add("inlay.state.embedded=true");
        }
        if (properties.pubsub().embedded() == null
                && mapper.isEmbeddedBrokerEnabled()
                && isUsed(mapper.embeddedBroker(), mapper, runtime)) {
            data.add("events");
            consent.add("inlay.pubsub.embedded=true");
        }
        return data.isEmpty()
                ? null
                : "Set inlay.cluster.store to postgresql, mysql or redis to keep Inlay's data in your database. This application runs "
                        + place + ", and keeps " + String.join(" and ", data) + " in local files in "
                        + mapper.dataFolder()
                        + ", which other instances do not see and the next deployment can delete. If that folder is a volume, or"
                        + " the data may be lost, end this warning with " + String.join(" and ", consent);
    }

    /** Without lambdas, each of which would add a class to every start. */
    private static boolean isUsed(ComponentManifest file, RuntimePropertiesMapper mapper, InlayRuntime runtime) {
        boolean isPresent = false;
        for (ComponentStatus status : runtime.components()) {
            isPresent |= status.displayName().equals(file.displayName());
        }
        if (isPresent) {
            for (ComponentManifest configured : mapper.configuredComponents(runtime.app())) {
                if (configured.name().equals(file.name())) {
                    return false;
                }
            }
        }
        return isPresent;
    }

    /**
     * Says where the application runs; null on an ordinary machine.
     *
     * @param root of the file system
     */
    static @Nullable String place(Environment environment, Path root) {
        CloudPlatform platform = CloudPlatform.getActive(environment);
        if (platform != null && platform != CloudPlatform.NONE) {
            return "on the platform " + platform;
        }
        return isContainer(environment, root) ? "in a container" : null;
    }

    private static boolean isContainer(Environment environment, Path root) {
        for (String variable : VARIABLES) {
            if (environment.containsProperty(variable)) {
                return true;
            }
        }
        for (String file : MARKER_FILES) {
            if (Files.exists(root.resolve(file))) {
                return true;
            }
        }
        try {
            // containerd leaves no marker, but the root is made of the image's layers.
            return Files.readString(root.resolve("proc/self/mounts"), StandardCharsets.ISO_8859_1)
                    .contains("overlay / overlay ");
        } catch (IOException notLinux) {
            return false;
        }
    }
}
