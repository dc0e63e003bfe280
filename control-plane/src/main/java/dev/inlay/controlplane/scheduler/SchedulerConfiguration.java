package dev.inlay.controlplane.scheduler;

import dev.inlay.controlplane.flag.CommandLine;
import dev.inlay.controlplane.flag.Role;
import dev.inlay.controlplane.identity.RoleIdentity;
import dev.inlay.controlplane.identity.RoleIdentityFactory;
import dev.inlay.controlplane.identity.SentryFlags;
import dev.inlay.controlplane.kubernetes.KubernetesClients;
import dev.inlay.controlplane.kubernetes.TrustBundleConfigMap;
import dev.inlay.controlplane.process.EnvironmentVariables;
import dev.inlay.controlplane.process.ProcessExit;
import dev.inlay.controlplane.process.ProcessReadiness;
import dev.inlay.controlplane.process.RoleStartException;
import dev.inlay.controlplane.scheduler.admin.AdministrationServer;
import dev.inlay.internal.network.metrics.ProgramMetrics;
import dev.inlay.time.TimeSource;
import io.fabric8.kubernetes.client.KubernetesClient;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Profile;
import reactor.core.publisher.Mono;
import reactor.netty.resources.LoopResources;

/** The beans of the scheduler. */
@Configuration(proxyBeanMethods = false)
@Profile("scheduler")
class SchedulerConfiguration {

    private static final String APP_ID = "dapr-scheduler";

    @Bean
    SchedulerOptions schedulerOptions(CommandLine line, EnvironmentVariables environment) {
        SchedulerOptions options = SchedulerOptions.of(line, environment);
        if (options.isKubernetes()) {
            KubernetesClients.rejectRoot(environment, Role.SCHEDULER.scope());
        }
        return options;
    }

    /** The port is a variable, not a flag, so that the chart can still install images that do not know it. */
    @Bean
    AdministrationServer administrationServer(SchedulerOptions options, EnvironmentVariables environment) {
        String port = environment.getOrDefault("INLAY_SCHEDULER_ADMIN_PORT", "0");
        if (!port.matches("\\d{1,5}") || Integer.parseInt(port) > 65_535) {
            throw new RoleStartException(
                    Role.SCHEDULER.scope(),
                    "INLAY_SCHEDULER_ADMIN_PORT is '" + port + "' (expected: a port, or 0 for none)");
        }
        return new AdministrationServer(Integer.parseInt(port), options.databaseUrl(), options.credentials());
    }

    @Bean
    SchedulerServer schedulerServer(
            CommandLine line,
            SchedulerOptions options,
            ObjectProvider<RoleIdentityFactory> identities,
            ObjectProvider<KubernetesClient> kubernetes,
            EnvironmentVariables environment,
            ProcessReadiness readiness,
            ProcessExit exit,
            ProgramMetrics metrics,
            LoopResources loops,
            TimeSource time) {
        RoleIdentity identity = null;
        if (options.hasTls()) {
            String namespace = KubernetesClients.namespace(environment);
            Mono<String> published = options.isKubernetes()
                    ? Mono.defer(() -> TrustBundleConfigMap.anchors(kubernetes.getObject(), namespace))
                    : Mono.empty();
            identity = identities
                    .getObject()
                    .create(
                            APP_ID,
                            Role.SCHEDULER.scope(),
                            SentryFlags.endpoint(line.flags(Role.SCHEDULER), namespace, published, time),
                            options.isKubernetes());
        }
        try {
            return new SchedulerServer(
                    options,
                    identity,
                    options.isKubernetes() ? kubernetes.getObject() : null,
                    readiness,
                    exit,
                    new SchedulerMetrics(metrics),
                    loops,
                    time);
        } catch (IllegalArgumentException e) {
            throw new RoleStartException(Role.SCHEDULER.scope(), "--database-url: " + e.getMessage(), e);
        }
    }
}
