package dev.inlay.spring.internal.api;

import dev.inlay.InlayRuntime;
import dev.inlay.RuntimeOptions;
import dev.inlay.component.AppIdentity;
import dev.inlay.internal.boot.ManagedRuntime;
import dev.inlay.internal.boot.RuntimeBuilder;
import dev.inlay.internal.component.Manifests;
import dev.inlay.internal.endpoint.ApiBackend;
import dev.inlay.internal.endpoint.ApiConfiguration;
import dev.inlay.internal.middleware.Pipelines;
import dev.inlay.internal.network.ApiServers;
import dev.inlay.internal.network.api.ApiOptions;
import dev.inlay.internal.network.metrics.DaprMetrics;
import dev.inlay.internal.network.metrics.MetricsServer;
import dev.inlay.metadata.RuntimeMetadata.AppConnection;
import dev.inlay.spring.InlayProperties;
import dev.inlay.spring.InlayRuntimeCustomizer;
import dev.inlay.spring.internal.kubernetes.ControlPlaneConnection;
import dev.inlay.spring.internal.lifecycle.ShutdownDelay;
import dev.inlay.spring.internal.modules.ModuleCheck;
import dev.inlay.spring.internal.runtime.InlayAutoConfiguration;
import dev.inlay.spring.internal.runtime.RuntimePropertiesMapper;
import dev.inlay.spring.internal.serving.ApplicationWebServer;
import dev.inlay.time.TimeSource;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.Environment;
import org.springframework.util.StringUtils;
import reactor.netty.http.HttpResources;

/**
 * {@link AutoConfiguration Auto-configuration} for Dapr's HTTP and gRPC API, which the application serves on ports of
 * its own like a sidecar would. The servers use Reactor Netty's global event loops, as Boot's web server and client do.
 */
@AutoConfiguration(after = InlayAutoConfiguration.class)
@ConditionalOnProperty(name = "inlay.enabled", matchIfMissing = true)
@ConditionalOnProperty(name = "inlay.api.enabled")
@ConditionalOnProperty(name = "inlay.isolated", havingValue = "false", matchIfMissing = true)
@ConditionalOnClass(name = ModuleCheck.NETWORK)
public class InlayApiAutoConfiguration {

    private static final String TOKEN_VARIABLE = "DAPR_API_TOKEN";

    /**
     * Rejects requests from origins that are not allowed. Without it the server would process them, as daprd does, and
     * only omit the CORS headers from the response.
     */
    private static final String REJECT_OTHER_ORIGINS = "none,";

    @Bean
    @ConditionalOnMissingBean
    ApiConfiguration inlayApiConfiguration(
            InlayProperties properties,
            AppIdentity app,
            Environment environment,
            ObjectProvider<ControlPlaneConnection> controlPlane) {
        ControlPlaneConnection connection = controlPlane.getIfAvailable();
        Manifests clusterManifests =
                connection == null ? null : connection.membership().manifests();
        if (clusterManifests != null) {
            return ApiConfiguration.of(clusterManifests, environment::getProperty);
        }
        RuntimeOptions options = new RuntimePropertiesMapper(properties, environment).runtimeOptions(app);
        return ApiConfiguration.of(
                Manifests.read(options.app(), options.resourcesPaths(), options.configPaths()),
                environment::getProperty);
    }

    @Bean
    @ConditionalOnMissingBean
    DaprMetrics inlayDaprMetrics(AppIdentity app, ApiConfiguration configuration) {
        return new DaprMetrics(app, configuration.metrics(), TimeSource.system());
    }

    @Bean
    @ConditionalOnMissingBean(name = "inlayMeasuredRuntime")
    InlayRuntimeCustomizer inlayMeasuredRuntime(DaprMetrics metrics) {
        return builder -> RuntimeBuilder.of(builder).metrics(metrics);
    }

    @Bean
    @ConditionalOnMissingBean(name = "inlayAppConnection")
    InlayRuntimeCustomizer inlayAppConnection(ObjectProvider<ApplicationWebServer> server) {
        return builder -> server.ifUnique(web -> builder.appConnection(() -> {
            URI address = web.address();
            return address == null ? null : new AppConnection(address.getPort(), "http", "127.0.0.1", 0, null);
        }));
    }

    @Bean
    @ConditionalOnMissingBean
    ApiServers inlayApiHeads(
            InlayRuntime runtime,
            InlayProperties properties,
            ApiConfiguration configuration,
            DaprMetrics metrics,
            ConfigurableApplicationContext context,
            Environment environment) {
        ApiBackend backend = ManagedRuntime.of(runtime).api(() -> close(context));
        return ApiServers.of(
                backend,
                options(properties, environment),
                configuration,
                new ApiServers.HttpOptions(
                        metrics.httpServer(),
                        Pipelines.of(configuration.manifest(), backend.components())
                                .server(),
                        true),
                HttpResources.get(),
                TimeSource.system());
    }

    @Bean
    ShutdownDelay.Ingress inlayApiIngress(ApiServers servers) {
        return servers::drainIngress;
    }

    /** Where metrics, health and metadata are served. In a cluster, as with Dapr's sidecar, others may read them. */
    private static String openAddress(InlayProperties properties) {
        return properties.kubernetes().enabled()
                ? "0.0.0.0"
                : properties.api().listenAddresses().get(0);
    }

    /** Closes the context on a thread of its own, because closing waits for the shutdown request to complete. */
    private static void close(ConfigurableApplicationContext context) {
        new Thread(context::close, "inlay-shutdown").start();
    }

    private static ApiOptions options(InlayProperties properties, Environment environment) {
        InlayProperties.Api api = properties.api();
        ApiOptions defaults = ApiOptions.defaults();
        String token = api.token() == null ? environment.getProperty(TOKEN_VARIABLE) : api.token();
        if (!StringUtils.hasText(token) && !api.allowAnonymous()) {
            api.listenAddresses().forEach(InlayApiAutoConfiguration::requireLoopback);
        }
        return new ApiOptions(
                api.listenAddresses(),
                api.httpPort(),
                api.grpcPort(),
                api.publicPort(),
                openAddress(properties),
                null,
                StringUtils.hasText(token) ? token : null,
                REJECT_OTHER_ORIGINS + api.allowedOrigins(),
                Math.toIntExact(properties.maxBodySize().toBytes()),
                defaults.readBufferSize(),
                api.logCalls(),
                api.ingressAddresses());
    }

    private static void requireLoopback(String host) {
        InetAddress address = new InetSocketAddress(host, 0).getAddress();
        if (address != null && !address.isLoopbackAddress()) {
            throw new InvalidConfigurationPropertyValueException(
                    "inlay.api.listen-addresses",
                    host,
                    "Whoever can reach this address could read all state and secrets, because the API has no token (cure: set"
                            + " inlay.api.token, or inlay.api.allow-anonymous=true in a network that you trust)");
        }
    }

    @Bean
    @ConditionalOnMissingBean
    ApiLifecycle inlayApiLifecycle(ApiServers heads, DaprMetrics metrics, InlayProperties properties) {
        InlayProperties.Api api = properties.api();
        InetSocketAddress listen = new InetSocketAddress(openAddress(properties), api.metricsPort());
        return new ApiLifecycle(
                heads, new MetricsServer(listen, HttpResources.get(), metrics::scrape), properties.shutdownGrace());
    }
}
