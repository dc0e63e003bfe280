package dev.inlay.sidecar;

import dev.inlay.RuntimeOptions;
import dev.inlay.codec.JsonCodec;
import dev.inlay.component.ComponentManifest;
import dev.inlay.component.ResourceSource;
import dev.inlay.internal.app.AppOptions;
import dev.inlay.internal.app.AppOptions.HealthCheck;
import dev.inlay.internal.binding.BindingRegistry;
import dev.inlay.internal.boot.ManagedRuntime;
import dev.inlay.internal.boot.RuntimeBuilder;
import dev.inlay.internal.component.Manifests;
import dev.inlay.internal.component.reload.FolderSource;
import dev.inlay.internal.component.reload.ReloadListener;
import dev.inlay.internal.endpoint.ApiBackend;
import dev.inlay.internal.endpoint.ApiConfiguration;
import dev.inlay.internal.endpoint.Shutdown;
import dev.inlay.internal.health.Readiness;
import dev.inlay.internal.middleware.Pipelines;
import dev.inlay.internal.network.ApiServers;
import dev.inlay.internal.network.GrpcNetwork;
import dev.inlay.internal.network.app.AppChannels;
import dev.inlay.internal.network.app.AppConnection;
import dev.inlay.internal.network.operator.ControlPlaneSettings;
import dev.inlay.internal.telemetry.GrpcCallListener;
import dev.inlay.internal.workflow.LazyWorkflows;
import dev.inlay.metadata.RuntimeMetadata;
import dev.inlay.time.TimeSource;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import reactor.netty.resources.LoopResources;

/**
 * The parts of a running sidecar, created and not yet started.
 *
 * @param loops the event loops that all parts share
 * @param application the connection to the application; null if it receives no calls
 */
record SidecarParts(
        LoopResources loops,
        ManagedRuntime runtime,
        ApiBackend backend,
        ApiServers heads,
        @Nullable AppConnection application,
        Observability observability) {

    private static final String NO_HTTP2 = "DAPR_HTTP_DISABLE_H2C";
    private static final Set<String> TRUE = Set.of("y", "yes", "true", "t", "on", "1");
    private static final String NAME_RESOLVER = "nameresolution.mdns";

    /**
     * What the parts need besides the options.
     *
     * @param membership the identity and the manifests from the control plane; null if there is none
     * @param readiness collects the readiness of the parts
     */
    record Context(
            UnaryOperator<@Nullable String> environment,
            Shutdown shutdown,
            ReloadListener reloads,
            @Nullable ControlPlaneSettings membership,
            Readiness readiness,
            TimeSource time) {}

    /**
     * Reads the manifests and the Configuration and creates the parts. Blocks while it reads files.
     *
     * @throws dev.inlay.component.InvalidManifestException with all errors in the manifests
     */
    static SidecarParts assemble(SidecarOptions options, Context context) {
        TimeSource time = context.time;
        UnaryOperator<@Nullable String> environment = context.environment;
        RuntimeBuilder builder = new RuntimeBuilder(options.runtime())
                .schedulerFile(environment.apply("INLAY_RUN_SCHEDULER_FILE"))
                .environment(environment)
                .readiness(context.readiness)
                .disabledInitEndpoints(options.skippedInitEndpoints())
                .placement(options.placement())
                .placementTimeout(options.placementTimeout())
                .appProtocol(options.application().protocol())
                .appConnection(describe(options.application()))
                .defaultNameResolver(nameResolver())
                .scheduler(options.scheduler())
                .hotReload(context.reloads, options.reloadPeriod());
        ApiConfiguration configuration = ApiConfiguration.of(withManifests(builder, options, context), environment);
        LoopResources loops = LoopResources.create("inlay");
        Observability observability = Observability.of(options, configuration, environment, loops, time);
        ManagedRuntime runtime = builder.network(GrpcNetwork.of(builder).withLoops(loops))
                .telemetry(observability.telemetry())
                .metrics(observability.metrics())
                .build();
        runtime.client(BindingRegistry.class).probeTimeout(options.bindingProbeTimeout());
        LazyWorkflows workflows = runtime.client(LazyWorkflows.class);
        workflows.writeDaprReminders(options.writesDaprReminders());
        Optional.ofNullable(options.shutdown().gracePeriod()).ifPresent(workflows::drainWithin);
        ApiBackend backend = runtime.api(context.shutdown);
        Pipelines pipelines = Pipelines.of(configuration.manifest(), backend.components());
        ApiServers heads = ApiServers.of(
                backend,
                options.api(),
                configuration,
                new ApiServers.HttpOptions(
                        observability.httpServer(), pipelines.server(), !isTrue(environment.apply(NO_HTTP2))),
                loops,
                time);
        return new SidecarParts(
                loops,
                runtime,
                backend,
                heads,
                application(
                        options, pipelines, observability, backend.telemetry().clientCallListener(), loops, time),
                observability);
    }

    /** Adds the manifests from the control plane or from the folders to the builder and returns them. */
    private static Manifests withManifests(RuntimeBuilder builder, SidecarOptions options, Context context) {
        Manifests manifests = context.membership == null ? null : context.membership.manifests();
        if (manifests == null) {
            RuntimeOptions runtime = options.runtime();
            FolderSource folders =
                    new FolderSource(runtime.app(), runtime.resourcesPaths(), runtime.configPaths(), context.time);
            manifests = folders.readAll();
            builder.manifests(folders, manifests);
        }
        if (context.membership != null) {
            context.membership.applyTo(builder);
        }
        return manifests;
    }

    private static @Nullable AppConnection application(
            SidecarOptions options,
            Pipelines pipelines,
            Observability observability,
            GrpcCallListener calls,
            LoopResources loops,
            TimeSource time) {
        AppOptions application = options.application();
        return application.port() == 0
                ? null
                : AppChannels.connect(
                        application,
                        observability.beforeApplication(pipelines.app()),
                        options.runtime().maxBodySize(),
                        JsonCodec.standard(),
                        calls,
                        loops,
                        time);
    }

    private static RuntimeMetadata.AppConnection describe(AppOptions application) {
        HealthCheck check = application.health();
        return new RuntimeMetadata.AppConnection(
                application.port(),
                application.protocol().name().toLowerCase(Locale.ROOT),
                application.address(),
                Math.max(0, application.maxConcurrency()),
                check == null
                        ? null
                        : new RuntimeMetadata.AppHealth(
                                application.protocol().isGrpc() ? "" : check.path(),
                                check.interval(),
                                check.timeout(),
                                check.threshold()));
    }

    private static boolean isTrue(@Nullable String value) {
        return value != null && TRUE.contains(value.strip().toLowerCase(Locale.ROOT));
    }

    /** The name resolution without a Configuration. It is Dapr's, so that both kinds of sidecars find each other. */
    private static ComponentManifest nameResolver() {
        return ComponentManifest.of(
                NAME_RESOLVER, NAME_RESOLVER, "v1", Map.of(), ResourceSource.of("the default name resolver"));
    }
}
