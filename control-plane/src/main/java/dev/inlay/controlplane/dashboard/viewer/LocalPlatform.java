package dev.inlay.controlplane.dashboard.viewer;

import dev.inlay.controlplane.dashboard.instance.LocalRuns;
import dev.inlay.controlplane.dashboard.instance.RunRequests;
import dev.inlay.controlplane.dashboard.log.LogFollower;
import dev.inlay.controlplane.dashboard.log.LogStore;
import dev.inlay.controlplane.dashboard.manifest.LocalManifests;
import dev.inlay.dashboard.internal.instance.AppControl;
import dev.inlay.dashboard.internal.instance.Instance;
import dev.inlay.dashboard.internal.instance.LocalProcess;
import dev.inlay.dashboard.internal.viewer.Access;
import dev.inlay.time.TimeSource;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The applications on one machine: those of {@code inlay run}, or of a Compose project. */
public final class LocalPlatform implements Platform {

    private static final int LOG_MEMORY = 24 << 20;

    private final Supplier<List<Instance>> instances;
    private final Supplier<Map<Path, String>> logFiles;
    private final LogFollower follower;
    private final Access access;

    /**
     * @param token a secret, with which the dashboard can be used
     * @param port the port of the dashboard
     */
    public LocalPlatform(LocalRuns runs, String token, int port, TimeSource time) {
        this(
                runs::instances,
                () -> logFiles(runs),
                new RunRequests(runs),
                viewer -> new LocalAccess(viewer, token, port),
                time);
    }

    /**
     * For applications on this machine that something else has started.
     *
     * @param logFiles the app id of each log file
     * @param control null if the dashboard cannot stop or restart them
     */
    public LocalPlatform(
            Supplier<List<Instance>> instances,
            Supplier<Map<Path, String>> logFiles,
            @Nullable AppControl control,
            Function<LocalViewer, Access> access,
            TimeSource time) {
        LogStore logs = new LogStore(LOG_MEMORY);
        this.instances = instances;
        this.logFiles = logFiles;
        this.follower = new LogFollower(logs, time);
        this.access = access.apply(new LocalViewer(logs, new LocalManifests(time), control));
    }

    @Override
    public void start() {}

    @Override
    public List<Instance> instances() {
        return instances.get();
    }

    @Override
    public String namespaceOf(InetSocketAddress sender) {
        return "";
    }

    @Override
    public String unknownNamespace() {
        return "";
    }

    @Override
    public void readLogs() {
        follower.read(logFiles.get());
    }

    private static Map<Path, String> logFiles(LocalRuns runs) {
        Map<Path, String> files = new HashMap<>();
        for (Instance instance : runs.instances()) {
            LocalProcess process = instance.process();
            if (process != null && process.logFile() != null) {
                files.put(process.logFile(), instance.appId());
            }
        }
        return files;
    }

    @Override
    public Access access() {
        return access;
    }

    @Override
    public void close() {}
}
