package dev.inlay.controlplane.dashboard;

import dev.inlay.controlplane.dashboard.cluster.ClusterPlatform;
import dev.inlay.controlplane.dashboard.cluster.OpenIdProvider;
import dev.inlay.controlplane.dashboard.compose.ComposePlatform;
import dev.inlay.controlplane.dashboard.instance.Actuator;
import dev.inlay.controlplane.dashboard.instance.ActuatorTransport;
import dev.inlay.controlplane.dashboard.instance.HttpTransport;
import dev.inlay.controlplane.dashboard.instance.LocalRuns;
import dev.inlay.controlplane.dashboard.trace.SpanReceiver;
import dev.inlay.controlplane.dashboard.trace.ZipkinReader;
import dev.inlay.controlplane.dashboard.viewer.ActuatorPlatform;
import dev.inlay.controlplane.dashboard.viewer.LocalAccess;
import dev.inlay.controlplane.dashboard.viewer.LocalPlatform;
import dev.inlay.controlplane.dashboard.viewer.Platform;
import dev.inlay.controlplane.flag.CommandLine;
import dev.inlay.controlplane.flag.Role;
import dev.inlay.controlplane.kubernetes.KubernetesClients;
import dev.inlay.controlplane.process.EnvironmentVariables;
import dev.inlay.controlplane.process.PlainHttpServer;
import dev.inlay.controlplane.process.ProcessExit;
import dev.inlay.controlplane.process.ProcessPhases;
import dev.inlay.controlplane.process.RoleStartException;
import dev.inlay.dashboard.internal.instance.Fleet;
import dev.inlay.dashboard.internal.instance.RuntimeApi;
import dev.inlay.dashboard.internal.instance.RuntimeTransport;
import dev.inlay.dashboard.internal.page.Dashboard;
import dev.inlay.dashboard.internal.trace.TraceStore;
import dev.inlay.process.internal.flag.ParsedFlags;
import dev.inlay.time.TimeSource;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Profile;
import reactor.core.publisher.Mono;
import reactor.netty.resources.LoopResources;

/** The beans of the dashboard. On a developer's machine, its servers can be reached from there only. */
@Configuration(proxyBeanMethods = false)
@Profile("dashboard")
class DashboardConfiguration {

    private static final Logger LOG = LoggerFactory.getLogger(DashboardConfiguration.class);
    private static final String TOKEN = "INLAY_DASHBOARD_TOKEN";
    private static final String CLIENT_SECRET = "INLAY_DASHBOARD_OIDC_CLIENT_SECRET";
    private static final String ZIPKIN = "INLAY_DASHBOARD_ZIPKIN_URL";
    private static final int TOKEN_BYTES = 16;
    private static final int TRACE_MEMORY = 80 << 20;

    /** Only for a process that {@code inlay run} has started. */
    @Bean
    @Nullable SharedProcess sharedProcess(CommandLine line, EnvironmentVariables environment, ProcessExit exit, TimeSource time) {
        ParsedFlags flags = line.flags(Role.DASHBOARD);
        String registration = flags.text("registration");
        return registration.isEmpty()
                ? null
                : new SharedProcess(
                        Path.of(registration),
                        runs(flags, environment),
                        () -> exit.terminate("there are no applications"),
                        time);
    }

    @Bean
    Platform platform(
            CommandLine line,
            EnvironmentVariables environment,
            ObjectProvider<KubernetesClient> client,
            RuntimeTransport transport,
            RuntimeApi api,
            LoopResources loops,
            TimeSource time) {
        ParsedFlags flags = line.flags(Role.DASHBOARD);
        if (isInCluster(flags)) {
            return new ClusterPlatform(
                    client.getObject(),
                    KubernetesClients.namespace(environment),
                    flags.text("watch-namespace"),
                    provider(flags, environment, loops, time),
                    time);
        }
        int port = line.port(Role.DASHBOARD);
        if (isInCompose(flags)) {
            return ComposePlatform.create(flags, token(environment, created -> {}), port, time);
        }
        String token = token(environment, created -> LOG.info("Open {}", LocalAccess.link(port, created)));
        return transport instanceof ActuatorTransport through
                ? ActuatorPlatform.create(through.actuator().url(), api, token, port, time)
                : new LocalPlatform(runs(flags, environment), token, port, time);
    }

    private static @Nullable OpenIdProvider provider(
            ParsedFlags flags, EnvironmentVariables environment, LoopResources loops, TimeSource time) {
        String issuer = flags.text("oidc-issuer-url");
        return issuer.isEmpty()
                ? null
                : new OpenIdProvider(
                        new OpenIdProvider.Settings(
                                issuer,
                                flags.text("oidc-client-id"),
                                environment.getOrDefault(CLIENT_SECRET, ""),
                                flags.text("oidc-scopes")),
                        loops,
                        time);
    }

    private static boolean isInCluster(ParsedFlags flags) {
        return flags.text("mode").equals("kubernetes");
    }

    private static boolean isInCompose(ParsedFlags flags) {
        return !flags.texts("compose-services").isEmpty();
    }

    private static LocalRuns runs(ParsedFlags flags, EnvironmentVariables environment) {
        String folder = flags.text("runs-folder");
        Path home = Path.of(environment.getOrDefault("HOME", System.getProperty("user.home")));
        return new LocalRuns(
                folder.isEmpty() ? home.resolve(".inlay/runs") : Path.of(folder),
                id -> ProcessHandle.of(id).isPresent());
    }

    private static String token(EnvironmentVariables environment, Consumer<String> announce) {
        String token = environment.getOrDefault(TOKEN, "");
        if (token.isEmpty()) {
            byte[] random = new byte[TOKEN_BYTES];
            new SecureRandom().nextBytes(random);
            token = HexFormat.of().formatHex(random);
            announce.accept(token);
        }
        return token;
    }

    @Bean
    RuntimeApi runtimeApi(RuntimeTransport transport) {
        return new RuntimeApi(transport);
    }

    @Bean
    RuntimeTransport runtimeTransport(
            CommandLine line, LoopResources loops, TimeSource time, EnvironmentVariables environment) {
        ParsedFlags flags = line.flags(Role.DASHBOARD);
        String actuator = flags.text("actuator-url");
        if (actuator.isEmpty()) {
            return new HttpTransport(loops, time, environment.getOrDefault("DAPR_API_TOKEN", ""));
        }
        try {
            if (isInCluster(flags) || isInCompose(flags)) {
                throw new IllegalArgumentException(
                        "--actuator-url shows one application (expected: neither --mode=kubernetes nor --compose-services)");
            }
            return new ActuatorTransport(
                    new HttpTransport(loops, time, ""),
                    new Actuator(actuator, name -> environment.getOrDefault(name, "")));
        } catch (IllegalArgumentException e) {
            throw new RoleStartException(Role.DASHBOARD.scope(), String.valueOf(e.getMessage()), e);
        }
    }

    @Bean
    Fleet fleet(Platform platform, RuntimeApi api, TimeSource time) {
        return new Fleet(platform::instances, api, time);
    }

    @Bean
    TraceStore traceStore() {
        return new TraceStore(TRACE_MEMORY);
    }

    @Bean
    Observer observer(
            Platform platform,
            Fleet fleet,
            TraceStore traces,
            EnvironmentVariables environment,
            LoopResources loops,
            TimeSource time) {
        String zipkin = environment.getOrDefault(ZIPKIN, "");
        Mono<Void> readTraces = zipkin.isEmpty()
                ? Mono.empty()
                : new ZipkinReader(zipkin, platform.unknownNamespace(), traces, loops, time).read();
        return new Observer(platform, fleet, readTraces, time);
    }

    @Bean
    PlainHttpServer spanServer(CommandLine line, Platform platform, TraceStore traces, LoopResources loops) {
        SpanReceiver receiver = new SpanReceiver(traces, platform::namespaceOf);
        return new PlainHttpServer(
                Role.DASHBOARD.scope(),
                "spans for the dashboard",
                address(line, line.flags(Role.DASHBOARD).number("zipkin-port")),
                ProcessPhases.ROLES,
                receiver::addTo,
                loops);
    }

    @Bean
    PlainHttpServer pageServer(
            CommandLine line,
            Platform platform,
            Fleet fleet,
            RuntimeApi api,
            TraceStore traces,
            LoopResources loops,
            TimeSource time) {
        return new PlainHttpServer(
                Role.DASHBOARD.scope(),
                "the dashboard",
                address(line, line.port(Role.DASHBOARD)),
                ProcessPhases.ROLES,
                new PageServer(Dashboard.routes(fleet, api, traces, time), platform.access())::addTo,
                loops);
    }

    private static InetSocketAddress address(CommandLine line, int port) {
        ParsedFlags flags = line.flags(Role.DASHBOARD);
        return isInCluster(flags) || isInCompose(flags)
                ? new InetSocketAddress(port)
                : new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
    }
}
