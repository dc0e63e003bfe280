package dev.inlay.controlplane;

import dev.inlay.controlplane.flag.CommandLine;
import dev.inlay.controlplane.identity.LocalSentry;
import dev.inlay.controlplane.identity.RoleIdentityFactory;
import dev.inlay.controlplane.kubernetes.KubernetesClients;
import dev.inlay.controlplane.process.EnvironmentVariables;
import dev.inlay.controlplane.process.HealthzServer;
import dev.inlay.controlplane.process.MetricsEndpoint;
import dev.inlay.controlplane.process.ProcessExit;
import dev.inlay.controlplane.process.ProcessReadiness;
import dev.inlay.controlplane.process.ProcessShutdownDelay;
import dev.inlay.controlplane.process.RoleStartException;
import dev.inlay.internal.network.identity.KeyPairs;
import dev.inlay.internal.network.metrics.ProgramMetrics;
import dev.inlay.process.internal.flag.ParsedFlags;
import dev.inlay.time.TimeSource;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.net.InetSocketAddress;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.context.ApplicationListener;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Lazy;
import org.springframework.context.event.ContextRefreshedEvent;
import reactor.netty.resources.LoopResources;

/** The beans that all roles of one process share. */
@Configuration(proxyBeanMethods = false)
class ControlPlaneConfiguration {

    private static final int ACCEPTOR_THREADS = 1;
    private static final int WORKER_THREADS = 2;

    @Bean
    TimeSource timeSource() {
        return TimeSource.system();
    }

    @Bean(destroyMethod = "dispose")
    LoopResources loops() {
        return LoopResources.create("control-plane", ACCEPTOR_THREADS, WORKER_THREADS, true);
    }

    @Bean
    ProcessReadiness readiness(TimeSource time) {
        return new ProcessReadiness(time);
    }

    /** A role can meet all its conditions before its server listens; a caller that trusts healthz would be refused. */
    @Bean
    ApplicationListener<ContextRefreshedEvent> rolesStarted(ProcessReadiness readiness) {
        ProcessReadiness.Condition started = readiness.condition("the start of the roles");
        return refreshed -> started.met();
    }

    @Bean
    ProcessShutdownDelay shutdownDelay(
            CommandLine line, ProcessReadiness readiness, EnvironmentVariables environment, TimeSource time) {
        // With --kubeconfig the process connects from outside of the cluster.
        boolean isPod = environment.apply("KUBERNETES_SERVICE_HOST") != null
                && line.common().text("kubeconfig").isEmpty();
        return new ProcessShutdownDelay(readiness, isPod, time);
    }

    @Bean
    @Lazy
    RoleIdentityFactory roleIdentityFactory(
            ObjectProvider<LocalSentry> sentry,
            KeyPairs keys,
            ProcessReadiness readiness,
            ProcessExit exit,
            EnvironmentVariables environment,
            TimeSource time) {
        return new RoleIdentityFactory(sentry.getIfAvailable(), keys, readiness, exit, environment, time);
    }

    @Bean
    HealthzServer healthzServer(
            CommandLine line,
            ProcessReadiness readiness,
            ObjectProvider<HealthzServer.Resource> resources,
            LoopResources loops) {
        ParsedFlags flags = line.common();
        return new HealthzServer(
                CommandLine.socketAddress(flags.text("healthz-listen-address"), flags.number("healthz-port")),
                readiness,
                resources.stream().toList(),
                loops);
    }

    @Bean
    ProgramMetrics metrics() {
        return new ProgramMetrics();
    }

    @Bean
    MetricsEndpoint metricsEndpoint(CommandLine line, ProgramMetrics metrics, LoopResources loops) {
        ParsedFlags flags = line.common();
        String port = flags.text("metrics-port");
        try {
            InetSocketAddress listen =
                    CommandLine.socketAddress(flags.text("metrics-listen-address"), Integer.parseInt(port));
            return new MetricsEndpoint(listen, metrics, loops, flags.isEnabled("enable-metrics"));
        } catch (IllegalArgumentException e) {
            throw new RoleStartException(
                    line.roles().iterator().next().scope(),
                    "failed to parse metrics port from port " + port + " (expected: --metrics-port with a number from 0"
                            + " to 65535)",
                    e);
        }
    }

    @Bean(destroyMethod = "close")
    @Lazy
    KubernetesClient kubernetesClient(CommandLine line) {
        return KubernetesClients.create(
                line.common().text("kubeconfig"), line.roles().iterator().next().scope());
    }
}
