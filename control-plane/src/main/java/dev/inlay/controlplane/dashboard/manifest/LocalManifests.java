package dev.inlay.controlplane.dashboard.manifest;

import dev.inlay.component.AppIdentity;
import dev.inlay.component.InvalidManifestException;
import dev.inlay.dashboard.internal.instance.Instance;
import dev.inlay.dashboard.internal.instance.LocalProcess;
import dev.inlay.dashboard.internal.manifest.AppManifests;
import dev.inlay.internal.component.Manifests;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Reads the manifests of applications on this machine from their folders. Blocks. Thread-safe. */
public final class LocalManifests {

    /** Pages that follow the applications ask each second. */
    private static final long VALIDITY = Duration.ofSeconds(5).toNanos();

    private final TimeSource time;
    private final Map<Instance, AppManifests> known = new HashMap<>();
    private long readAt;

    public LocalManifests(TimeSource time) {
        this.time = time;
    }

    /** The manifests of these instances, in their order. */
    public synchronized List<AppManifests> of(List<Instance> instances) {
        long now = time.nanoTime();
        if (now - readAt > VALIDITY) {
            known.clear();
            readAt = now;
        }
        return instances.stream()
                .map(instance -> known.computeIfAbsent(instance, LocalManifests::read))
                .toList();
    }

    private static AppManifests read(Instance instance) {
        LocalProcess process = instance.process();
        if (process == null) {
            return new AppManifests(instance, List.of(), "");
        }
        try {
            Manifests manifests = Manifests.read(
                    new AppIdentity(instance.appId(), instance.namespace()),
                    process.resourcesPaths(),
                    process.configPaths());
            return new AppManifests(instance, manifests.all(), "");
        } catch (InvalidManifestException e) {
            return new AppManifests(instance, List.of(), String.valueOf(e.getMessage()));
        }
    }
}
