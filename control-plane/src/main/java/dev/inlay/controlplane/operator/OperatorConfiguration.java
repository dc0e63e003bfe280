package dev.inlay.controlplane.operator;

import dev.inlay.controlplane.annotation.Annotation;
import dev.inlay.controlplane.flag.CommandLine;
import dev.inlay.controlplane.flag.Role;
import dev.inlay.controlplane.identity.RoleIdentity;
import dev.inlay.controlplane.identity.RoleIdentityFactory;
import dev.inlay.controlplane.identity.SentryEndpoint;
import dev.inlay.controlplane.kubernetes.KubernetesClients;
import dev.inlay.controlplane.kubernetes.LeaderElection;
import dev.inlay.controlplane.kubernetes.TrustBundleConfigMap;
import dev.inlay.controlplane.process.EnvironmentVariables;
import dev.inlay.controlplane.process.ProcessReadiness;
import dev.inlay.controlplane.process.RoleStartException;
import dev.inlay.internal.network.identity.TrustAnchorsFile;
import dev.inlay.internal.network.metrics.ProgramMetrics;
import dev.inlay.internal.support.Durations;
import dev.inlay.process.internal.flag.ParsedFlags;
import dev.inlay.process.internal.log.HostName;
import dev.inlay.time.TimeSource;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.ResourceDefinitionContext;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Lazy;
import org.springframework.context.annotation.Profile;
import reactor.core.publisher.Mono;
import reactor.netty.resources.LoopResources;

/** The beans of the operator. */
@Configuration(proxyBeanMethods = false)
@Profile("operator")
class OperatorConfiguration {

    private static final Logger LOG = LoggerFactory.getLogger("dapr.operator");
    private static final String APP_ID = "dapr-operator";
    private static final String LEASE = "operator.dapr.io";
    private static final String ONCE = "once";
    private static final Duration MIN_WATCH_INTERVAL = Duration.ofSeconds(1);

    @Bean
    SystemConfiguration systemConfiguration(
            CommandLine line, EnvironmentVariables environment, KubernetesClient client) {
        KubernetesClients.rejectRoot(environment, Role.OPERATOR.scope());
        return SystemConfiguration.read(
                client, namespace(environment), flags(line).text("config"));
    }

    @Bean
    RoleIdentity operatorIdentity(
            CommandLine line,
            SystemConfiguration system,
            RoleIdentityFactory identities,
            KubernetesClient client,
            EnvironmentVariables environment,
            TimeSource time) {
        Mono<SentryEndpoint> remote = TrustAnchorsFile.open(
                        Path.of(flags(line).text("trust-anchors-file")),
                        TrustBundleConfigMap.anchors(client, namespace(environment)),
                        time)
                .map(anchors -> new SentryEndpoint(
                        system.sentryAddress(), system.trustDomain(), namespace(environment), anchors));
        return identities.create(APP_ID, Role.OPERATOR.scope(), remote);
    }

    @Bean
    ResourceCache resourceCache(
            CommandLine line, KubernetesClient client, ProcessReadiness readiness, TimeSource time) {
        ParsedFlags flags = flags(line);
        return new ResourceCache(
                client, flags.text("watch-namespace"), flags.duration("cache-sync-period"), readiness, time);
    }

    @Bean
    SecretResolver secretResolver(KubernetesClient client) {
        return new SecretResolver(new KubernetesSecretReader(client));
    }

    @Bean
    OperatorService operatorService(
            CommandLine line, ResourceCache resources, SecretResolver secrets, KubernetesClient client) {
        boolean allNamespaces = flags(line).text("watch-namespace").isEmpty();
        return new OperatorService(
                resources,
                secrets,
                new PodConfigurations((namespace, appId) -> pods(client, allNamespaces, namespace, appId)));
    }

    @Bean
    ConversionWebhook conversionWebhook(
            CommandLine line,
            EnvironmentVariables environment,
            @Lazy KubernetesClient client,
            ProcessReadiness readiness,
            LoopResources loops,
            TimeSource time) {
        ParsedFlags flags = flags(line);
        return new ConversionWebhook(
                client,
                namespace(environment),
                CommandLine.socketAddress(
                        flags.text("webhook-server-listen-address"), flags.number("webhook-server-port")),
                !"false".equals(environment.apply("ENABLE_WEBHOOKS")),
                readiness,
                loops,
                time);
    }

    @Bean
    LeaderTasks leaderTasks(
            CommandLine line,
            KubernetesClient client,
            ResourceCache resources,
            SecretResolver secrets,
            ProgramMetrics metrics,
            TimeSource time) {
        ParsedFlags flags = flags(line);
        EventRecorder events = new EventRecorder(client, time);
        ResourceChecker resourceChecker = new ResourceChecker(resources, new ResourceValidator(secrets), events, time);
        ServiceControllers services = flags.isEnabled("disable-service-reconciler")
                ? null
                : new ServiceControllers(
                        client,
                        flags.text("watch-namespace"),
                        flags.isEnabled("enable-argo-rollout-service-reconciler"),
                        events,
                        new OperatorMetrics(metrics));
        Duration interval = watchInterval(flags.text("watch-interval"));
        if (interval == null) {
            LOG.info("Pods without their sidecar are not restarted (--watch-interval is 0)");
            return new LeaderTasks(resourceChecker, services, null);
        }
        return new LeaderTasks(
                resourceChecker,
                services,
                new Watchdog(
                        client,
                        new Watchdog.Settings(
                                interval,
                                flags.text("watch-namespace"),
                                Math.max(1, flags.number("max-pod-restarts-per-minute")),
                                flags.isEnabled("watchdog-can-patch-pod-labels")),
                        time));
    }

    @Bean
    OperatorServer operatorServer(
            CommandLine line,
            EnvironmentVariables environment,
            @Qualifier("operatorIdentity") RoleIdentity identity,
            OperatorService service,
            ResourceCache resources,
            ConversionWebhook webhook,
            LeaderTasks leaderTasks,
            KubernetesClient client,
            ProcessReadiness readiness,
            ProgramMetrics metrics,
            TimeSource time) {
        LeaderElection election = flags(line).isEnabled("disable-leader-election")
                ? null
                : new LeaderElection(
                        client,
                        namespace(environment),
                        LEASE,
                        HostName.current(),
                        leaderTasks::start,
                        leaderTasks::stop,
                        metrics,
                        time);
        return new OperatorServer(
                line.address(Role.OPERATOR),
                identity,
                service,
                resources,
                webhook,
                leaderTasks,
                election,
                readiness,
                time);
    }

    /**
     * Lists the pods of an application in the way of Dapr's operator: in all namespaces if it watches all, which needs
     * only one permission. Only the metadata is used, so the pods are read as generic resources: parsing them as pods
     * takes seconds in a new JVM.
     */
    private static List<GenericKubernetesResource> pods(
            KubernetesClient client, boolean allNamespaces, String namespace, String appId) {
        var pods = client.genericKubernetesResources(new ResourceDefinitionContext.Builder()
                .withVersion("v1")
                .withKind("Pod")
                .withPlural("pods")
                .withNamespaced(true)
                .build());
        return (allNamespaces
                        ? pods.inAnyNamespace().withField("metadata.namespace", namespace)
                        : pods.inNamespace(namespace))
                .withLabel(Annotation.APP_ID.key(), appId)
                .list()
                .getItems();
    }

    /** @return the interval; null if the watchdog is disabled, zero for a single check */
    private static @Nullable Duration watchInterval(String text) {
        if (text.isEmpty() || text.equals("0")) {
            return null;
        }
        if (text.equals(ONCE)) {
            return Duration.ZERO;
        }
        String expected = " (expected: 0, once, or a duration of at least 1s, as 2m)";
        try {
            Duration interval = Durations.parse(text);
            if (interval.compareTo(MIN_WATCH_INTERVAL) >= 0) {
                return interval;
            }
        } catch (IllegalArgumentException e) {
            throw new RoleStartException(Role.OPERATOR.scope(), "--watch-interval is '" + text + "'" + expected, e);
        }
        throw new RoleStartException(Role.OPERATOR.scope(), "--watch-interval is '" + text + "'" + expected);
    }

    private static ParsedFlags flags(CommandLine line) {
        return line.flags(Role.OPERATOR);
    }

    private static String namespace(EnvironmentVariables environment) {
        String namespace = environment.getOrDefault("NAMESPACE", "");
        if (namespace.isEmpty()) {
            throw new RoleStartException(
                    Role.OPERATOR.scope(),
                    "environment variable NAMESPACE is not set (expected: the namespace of the control plane)");
        }
        return namespace;
    }
}
