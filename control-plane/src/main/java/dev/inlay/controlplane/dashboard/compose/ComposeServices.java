package dev.inlay.controlplane.dashboard.compose;

import dev.inlay.dashboard.internal.instance.Instance;
import dev.inlay.dashboard.internal.instance.LocalProcess;
import dev.inlay.time.TimeSource;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Finds the containers of services by DNS, which needs no access to Docker. The name of a service is its app id, and its runtime
 * has the default ports. Thread-safe.
 */
final class ComposeServices {

    private static final int HTTP_PORT = 3500;
    private static final int METRICS_PORT = 9090;

    private final List<String> names;
    private final List<Path> resourcesPaths;
    private final @Nullable Path logsFolder;
    private final Resolver resolver;
    private final TimeSource time;

    /** When each container was first seen, which is all that is known of its start. */
    private Map<String, Instant> seen = Map.of();

    /** Looks up the addresses of a host. */
    interface Resolver {
        InetAddress[] addresses(String host) throws UnknownHostException;
    }

    /**
     * @param resourcesPaths the folders with the manifests of the services
     * @param logsFolder has a file {@code NAME.log} for each service; null if there is none
     */
    ComposeServices(
            List<String> names,
            List<Path> resourcesPaths,
            @Nullable Path logsFolder,
            Resolver resolver,
            TimeSource time) {
        this.names = names.stream().distinct().sorted().toList();
        this.resourcesPaths = List.copyOf(resourcesPaths);
        this.logsFolder = logsFolder;
        this.resolver = resolver;
        this.time = time;
    }

    /** The running containers, in the order of their app ids. Blocks. */
    synchronized List<Instance> instances() {
        Map<String, Instant> running = new HashMap<>();
        List<Instance> found = new ArrayList<>();
        for (String name : names) {
            for (String address : addresses(name)) {
                String container = name + '@' + address;
                Instant started = seen.getOrDefault(container, time.now());
                running.put(container, started);
                LocalProcess files = new LocalProcess("", "", List.of(), null, resourcesPaths, List.of());
                found.add(new Instance("", name, container, started, address, 0, HTTP_PORT, METRICS_PORT, files));
            }
        }
        seen = running;
        return found;
    }

    private List<String> addresses(String name) {
        try {
            List<InetAddress> all = List.of(resolver.addresses(name));
            // In a dual-stack network, each container has an address of both families.
            return all.stream()
                    .filter(address -> address.getClass().equals(all.get(0).getClass()))
                    .map(InetAddress::getHostAddress)
                    .sorted()
                    .toList();
        } catch (UnknownHostException notRunning) {
            return List.of();
        }
    }

    /** The log files with their app ids, also of services that are not running: the log may say why. */
    Map<Path, String> logFiles() {
        Path folder = logsFolder;
        return folder == null
                ? Map.of()
                : names.stream().collect(Collectors.toMap(name -> folder.resolve(name + ".log"), name -> name));
    }
}
