package dev.inlay.dashboard.internal.instance;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A process of an application.
 *
 * @param namespace its Kubernetes namespace; empty on a developer's machine
 * @param appId the id of its application
 * @param name distinguishes it from others: the process id, or the name of the pod
 * @param started when it was started
 * @param host where its ports can be reached
 * @param appPort the port of the application itself; 0 if it has none
 * @param httpPort the port that serves its health and metadata; 0 if it has none
 * @param metricsPort the port of its metrics; 0 if it has none
 * @param process null if it runs in a pod
 */
public record Instance(
        String namespace,
        String appId,
        String name,
        Instant started,
        String host,
        int appPort,
        int httpPort,
        int metricsPort,
        @Nullable LocalProcess process) {

    Instance withAppId(String newAppId) {
        return new Instance(namespace, newAppId, name, started, host, appPort, httpPort, metricsPort, process);
    }

    /** Distinguishes all instances. */
    public String key() {
        return namespace + '/' + name;
    }
}
