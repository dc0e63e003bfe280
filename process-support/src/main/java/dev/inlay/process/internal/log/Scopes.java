package dev.inlay.process.internal.log;

import java.util.List;
import java.util.Map;

/** Maps the names of loggers to Dapr's log scopes. */
final class Scopes {

    private static final String OWN_PREFIX = "dev.inlay.";
    private static final String DAPR_PREFIX = "dapr.";

    /** Scopes by prefix of the logger's name. The first match applies. */
    private static final List<Map.Entry<String, String>> BY_PREFIX = List.of(
            Map.entry("dev.inlay.internal.endpoint.Router", "dapr.runtime.http-info"),
            Map.entry("dev.inlay.internal.network.api.grpc.LoggingInterceptor", "dapr.runtime.grpc.api-info"),
            Map.entry("dev.inlay.internal.schedule.TriggerLog", "dapr.runtime.scheduler"),
            Map.entry("dev.inlay.internal.job.client.JobDelivery", "dapr.runtime.scheduler.cluster"),
            Map.entry("dev.inlay.internal.job.trigger.", "dapr.scheduler.server"),
            Map.entry("dev.inlay.internal.job.store.sql.", "dapr.scheduler.server"),
            Map.entry("dev.inlay.internal.boot.ControlPlaneTopology", "dapr.runtime.scheduler.watchhosts"),
            Map.entry("dev.inlay.internal.network.scheduler.HostWatch", "dapr.runtime.scheduler.watchhosts"),
            Map.entry("dev.inlay.internal.network.scheduler.", "dapr.runtime.scheduler.cluster"),
            Map.entry("dev.inlay.internal.network.operator.ControlPlane", "dapr.runtime.security"),
            Map.entry("dev.inlay.internal.network.operator.OperatorSource", "dapr.runtime.hotreload.reconciler"),
            Map.entry("dev.inlay.internal.network.placement.", "dapr.runtime.actor.placement"),
            Map.entry("dev.inlay.internal.placement.", "dapr.runtime.actor.placement"),
            Map.entry("dev.inlay.internal.actor.", "dapr.runtime.actor"),
            Map.entry("dev.inlay.internal.workflow.WorkflowAccess", "dapr.acl.workflow"),
            Map.entry("dev.inlay.internal.workflow.AccessPolicy", "dapr.acl.workflow"),
            Map.entry("dev.inlay.internal.workflow.", "dapr.runtime.wfengine"),
            Map.entry("dev.inlay.internal.endpoint.", "dapr.runtime.http"),
            Map.entry("dev.inlay.internal.network.api.http.", "dapr.runtime.http"),
            Map.entry("dev.inlay.internal.network.api.grpc.", "dapr.runtime.grpc.api"),
            Map.entry("dev.inlay.internal.network.peer.PeerServer", "dapr.runtime.grpc.internal"),
            Map.entry("dev.inlay.internal.peer.", "dapr.runtime.direct_messaging"),
            Map.entry("dev.inlay.internal.network.peer.", "dapr.runtime.direct_messaging"),
            Map.entry("dev.inlay.internal.component.ResourceLoader", "dapr.runtime.loader.disk"),
            Map.entry("dev.inlay.internal.component.reload.", "dapr.runtime.hotreload"),
            Map.entry("dev.inlay.internal.app.AppHealth", "dapr.apphealth"),
            Map.entry("dev.inlay.component.redis.", "dapr.contrib"),
            Map.entry("dev.inlay.component.sqlite.", "dapr.contrib"),
            Map.entry("dev.inlay.component.local.", "dapr.contrib"),
            Map.entry("dev.inlay.component.mdns.", "dapr.contrib"),
            Map.entry("dev.inlay.component.kubernetes.", "dapr.contrib"),
            Map.entry("dev.inlay.internal.component.", "dapr.runtime.processor"),
            Map.entry("dev.inlay.component.", "dapr.runtime.processor"),
            Map.entry("dev.inlay.internal.network.identity.", "dapr.runtime.security"),
            Map.entry("dev.inlay.internal.network.operator.OperatorConnectionLogger", "dapr.runtime.hotreload"),
            Map.entry("dev.inlay.internal.resiliency.", "dapr.runtime.resiliency"),
            Map.entry("dev.inlay.controlplane.sentry.", "dapr.sentry"),
            Map.entry("dev.inlay.controlplane.operator.", "dapr.operator"),
            Map.entry("dev.inlay.controlplane.injector.", "dapr.injector"),
            Map.entry("dev.inlay.internal.telemetry.", "dapr.runtime.trace"));

    /** Libraries whose warnings are omitted: they repeat our own, report each retry, or report alpha versions. */
    private static final List<String> VERBOSE_LIBRARIES = List.of(
            "io.netty.channel.DefaultChannelPipeline",
            "io.fabric8.kubernetes.client.extended.leaderelection.",
            "io.fabric8.kubernetes.client.dsl.internal.VersionUsageUtils",
            "org.springframework.context.");

    private Scopes() {}

    /** The scope of a logger. For a logger of a library it is the name of the logger. */
    static String of(String logger) {
        if (!isOurs(logger) || logger.startsWith(DAPR_PREFIX)) {
            return logger;
        }
        for (Map.Entry<String, String> scope : BY_PREFIX) {
            if (logger.startsWith(scope.getKey())) {
                return scope.getValue();
            }
        }
        return "dapr.runtime";
    }

    /** Whether a logger belongs to Inlay and not to a library. */
    private static boolean isOurs(String logger) {
        return logger.startsWith(OWN_PREFIX) || logger.startsWith(DAPR_PREFIX);
    }

    /** The lowest severity that a logger writes. */
    static Severity threshold(String logger) {
        if (isOurs(logger)) {
            return Severity.DEBUG;
        }
        return VERBOSE_LIBRARIES.stream().anyMatch(logger::startsWith) ? Severity.ERROR : Severity.WARN;
    }
}
