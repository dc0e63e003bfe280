package dev.inlay.controlplane.injector;

import dev.inlay.controlplane.flag.CommandLine;
import dev.inlay.controlplane.flag.Role;
import dev.inlay.controlplane.identity.RoleIdentity;
import dev.inlay.controlplane.identity.RoleIdentityFactory;
import dev.inlay.controlplane.identity.SentryEndpoint;
import dev.inlay.controlplane.kubernetes.ClusterDomain;
import dev.inlay.controlplane.kubernetes.KubernetesClients;
import dev.inlay.controlplane.kubernetes.TrustBundleConfigMap;
import dev.inlay.controlplane.process.EnvironmentVariables;
import dev.inlay.controlplane.process.ProcessReadiness;
import dev.inlay.controlplane.process.RoleStartException;
import dev.inlay.internal.network.identity.TrustAnchorsFile;
import dev.inlay.internal.network.metrics.ProgramMetrics;
import dev.inlay.time.TimeSource;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.nio.file.Files;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Lazy;
import org.springframework.context.annotation.Profile;
import reactor.core.publisher.Mono;
import reactor.netty.resources.LoopResources;

/** The beans of the injector. */
@Configuration(proxyBeanMethods = false)
@Profile("injector")
class InjectorConfiguration {

    private static final Logger LOG = LoggerFactory.getLogger("dapr.injector.service");
    private static final String APP_ID = "dapr-injector";
    private static final String ANCHORS = "/var/run/secrets/dapr.io/tls/ca.crt";
    private static final Path OWN_TOKEN = Path.of(PodVolumes.TOKEN_FOLDER, "token");

    @Bean
    InjectorSettings injectorSettings(CommandLine line, EnvironmentVariables environment) {
        KubernetesClients.rejectRoot(environment, Role.INJECTOR.scope());
        try {
            return new InjectorSettingsReader(environment, LOG::warn)
                    .read(
                            ClusterDomain.readResolvConf(),
                            line.flags(Role.INJECTOR).isEnabled("scheduler-enabled"),
                            Files.exists(OWN_TOKEN));
        } catch (IllegalArgumentException e) {
            throw new RoleStartException(Role.INJECTOR.scope(), String.valueOf(e.getMessage()), e);
        }
    }

    @Bean
    RoleIdentity injectorIdentity(
            InjectorSettings settings,
            RoleIdentityFactory identities,
            @Lazy KubernetesClient client,
            EnvironmentVariables environment,
            TimeSource time) {
        Mono<SentryEndpoint> remote = TrustAnchorsFile.open(
                        Path.of(environment.getOrDefault("DAPR_TRUST_ANCHORS_FILE", ANCHORS)),
                        TrustBundleConfigMap.anchors(client, settings.namespace()),
                        time)
                .map(anchors -> new SentryEndpoint(
                        environment.getOrDefault(
                                "DAPR_SENTRY_ADDRESS", "dapr-sentry." + settings.namespace() + ".svc:443"),
                        settings.trustDomain(),
                        settings.namespace(),
                        anchors));
        return identities.create(APP_ID, Role.INJECTOR.scope(), remote);
    }

    @Bean
    InjectorServer injector(
            CommandLine line,
            InjectorSettings settings,
            @Qualifier("injectorIdentity") RoleIdentity identity,
            @Lazy KubernetesClient client,
            ProgramMetrics metrics,
            ProcessReadiness readiness,
            LoopResources loops,
            TimeSource time) {
        try {
            return new InjectorServer(
                    settings, line.address(Role.INJECTOR), identity, client, metrics, readiness, loops, time);
        } catch (IllegalArgumentException e) {
            throw new RoleStartException(Role.INJECTOR.scope(), String.valueOf(e.getMessage()), e);
        }
    }
}
