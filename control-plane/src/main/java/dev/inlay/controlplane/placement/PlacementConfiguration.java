package dev.inlay.controlplane.placement;

import dev.inlay.controlplane.annotation.PodAnnotations;
import dev.inlay.controlplane.flag.CommandLine;
import dev.inlay.controlplane.flag.Role;
import dev.inlay.controlplane.identity.RoleIdentity;
import dev.inlay.controlplane.identity.RoleIdentityFactory;
import dev.inlay.controlplane.identity.SentryEndpoint;
import dev.inlay.controlplane.kubernetes.KubernetesClients;
import dev.inlay.controlplane.kubernetes.LeaderElection;
import dev.inlay.controlplane.kubernetes.TrustBundleConfigMap;
import dev.inlay.controlplane.process.EnvironmentVariables;
import dev.inlay.controlplane.process.HealthzServer;
import dev.inlay.controlplane.process.ProcessReadiness;
import dev.inlay.internal.network.identity.TrustAnchorsFile;
import dev.inlay.internal.network.metrics.ProgramMetrics;
import dev.inlay.process.internal.flag.ParsedFlags;
import dev.inlay.process.internal.log.HostName;
import dev.inlay.time.TimeSource;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Profile;
import reactor.core.publisher.Mono;
import reactor.netty.resources.LoopResources;

/** The beans of placement. */
@Configuration(proxyBeanMethods = false)
@Profile("placement")
class PlacementConfiguration {

    private static final String APP_ID = "dapr-placement";
    private static final String LEASE = "placement.inlay.dev";

    @Bean
    PlacementOptions placementOptions(CommandLine line, EnvironmentVariables environment) {
        PlacementOptions options = PlacementOptions.of(line, environment);
        if (options.isKubernetes()) {
            KubernetesClients.rejectRoot(environment, Role.PLACEMENT.scope());
        }
        return options;
    }

    @Bean
    ConnectedHosts connectedHosts(PlacementOptions options, ProgramMetrics metrics, TimeSource time) {
        return new ConnectedHosts(
                options.id(), options.replicationFactor(), options.times(), new PlacementMetrics(metrics), time);
    }

    /** Absent unless it is enabled. */
    @Bean
    HealthzServer.@Nullable Resource placementState(
            CommandLine line, ConnectedHosts hosts, EnvironmentVariables environment) {
        ParsedFlags flags = line.flags(Role.PLACEMENT);
        boolean isEnabled = flags.isSet("metadata-enabled")
                ? flags.isEnabled("metadata-enabled")
                : PodAnnotations.isTruthy(environment.apply("DAPR_PLACEMENT_METADATA_ENABLED"));
        return isEnabled ? new HealthzServer.Resource("/placement/state", PlacementState.read(hosts)) : null;
    }

    @Bean
    PlacementServer placementServer(
            CommandLine line,
            PlacementOptions options,
            ConnectedHosts hosts,
            ObjectProvider<RoleIdentityFactory> identities,
            ObjectProvider<KubernetesClient> kubernetes,
            EnvironmentVariables environment,
            ProcessReadiness readiness,
            ProgramMetrics metrics,
            LoopResources loops,
            TimeSource time) {
        String namespace = KubernetesClients.namespace(environment);
        RoleIdentity identity = options.hasTls()
                ? identities
                        .getObject()
                        .create(
                                APP_ID,
                                Role.PLACEMENT.scope(),
                                sentry(line, options, namespace, kubernetes, time),
                                options.isKubernetes())
                : null;
        LeaderElection election = options.leader() == null
                ? new LeaderElection(
                        kubernetes.getObject(),
                        namespace,
                        LEASE,
                        HostName.current(),
                        hosts::startLeading,
                        hosts::stopLeading,
                        metrics,
                        time)
                : null;
        return new PlacementServer(options, hosts, identity, election, readiness, loops, time);
    }

    private static Mono<SentryEndpoint> sentry(
            CommandLine line,
            PlacementOptions options,
            String namespace,
            ObjectProvider<KubernetesClient> kubernetes,
            TimeSource time) {
        ParsedFlags flags = line.flags(Role.PLACEMENT);
        String address = flags.text("sentry-address");
        Mono<String> published = options.isKubernetes()
                ? Mono.defer(() -> TrustBundleConfigMap.anchors(kubernetes.getObject(), namespace))
                : Mono.empty();
        return TrustAnchorsFile.open(Path.of(flags.text("trust-anchors-file")), published, time)
                .map(anchors -> new SentryEndpoint(
                        address.isEmpty() ? "dapr-sentry." + namespace + ".svc:443" : address,
                        flags.text("trust-domain"),
                        namespace,
                        anchors));
    }
}
