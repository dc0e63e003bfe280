package dev.inlay.internal.component;

import dev.inlay.component.ComponentInitException;
import dev.inlay.component.ComponentManifest;
import dev.inlay.component.ComponentStatus;
import dev.inlay.component.Fault;
import dev.inlay.component.InvalidComponentException;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A component with an invalid manifest. It is treated like one whose initialization failed.
 *
 * @param name its name
 * @param failure the faults, as the failure of its initialization
 * @param isIgnored whether its manifest has {@code ignoreErrors}, or is only in conflict with another one
 */
public record InvalidComponent(String name, ComponentInitException failure, boolean isIgnored) {

    private static final Logger LOG = LoggerFactory.getLogger(ComponentRegistry.class);

    /** The components among invalid resources. */
    public static List<InvalidComponent> among(Map<Resource, List<Fault>> invalid) {
        return invalid.entrySet().stream()
                .filter(entry -> entry.getKey().kind() == ResourceKind.COMPONENT)
                .map(entry -> of(ComponentResources.readLeniently(entry.getKey()), entry.getValue()))
                .toList();
    }

    /** @param faults the faults in the manifest */
    public static InvalidComponent of(ComponentManifest manifest, List<Fault> faults) {
        String reason = faults.stream().map(Fault::toString).collect(Collectors.joining("; "));
        ComponentInitException failure = new ComponentInitException(
                manifest,
                null,
                "component " + manifest.displayName() + " cannot be made: " + reason,
                new InvalidComponentException(
                        faults.stream().map(Fault::withDaprMessage).collect(Collectors.joining("; "))));
        boolean isIgnored = manifest.ignoreErrors() || faults.stream().allMatch(Fault::isConflict);
        return new InvalidComponent(manifest.name(), failure, isIgnored);
    }

    /** Its status, for the list of components. */
    public ComponentStatus status() {
        return new ComponentStatus(
                name, failure.displayName(), ComponentStatus.State.FAILED, String.valueOf(failure.getMessage()));
    }

    /** Logs the faults. Uses Dapr's message if errors are ignored. */
    public void log() {
        if (isIgnored) {
            LOG.error("Ignoring error processing component: {}", failure.daprMessage());
        } else {
            LOG.error("{}; it runs as it did before", failure.getMessage());
        }
    }
}
