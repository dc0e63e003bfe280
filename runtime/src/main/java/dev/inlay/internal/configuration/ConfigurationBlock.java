package dev.inlay.internal.configuration;

import dev.inlay.configuration.ConfigurationClient;
import dev.inlay.internal.block.BlockContext;
import dev.inlay.internal.block.BlockInstance;
import dev.inlay.internal.block.BlockManifests;
import dev.inlay.internal.block.BuildingBlock;
import dev.inlay.internal.block.NoSettings;
import dev.inlay.internal.component.ComponentLookup;
import dev.inlay.internal.resiliency.ResiliencyPolicies;
import dev.inlay.internal.telemetry.ComponentObservation;
import dev.inlay.internal.telemetry.Telemetry;
import dev.inlay.time.TimeSource;
import java.util.List;
import reactor.core.publisher.Mono;

/** The building block for configuration. */
public final class ConfigurationBlock implements BuildingBlock<NoSettings> {

    static final ComponentObservation OBSERVATION = new ComponentObservation(
            "configuration",
            "configuration",
            "A read of a configuration store, or the start or end of a subscription.");

    /** A client outside a runtime. Its subscriptions end only when they are cancelled. */
    public static ConfigurationClient client(ComponentLookup components, ResiliencyPolicies policies, TimeSource time) {
        return new DefaultConfigurationClient(components, policies, Telemetry.none(), time);
    }

    @Override
    public List<ComponentObservation> observations() {
        return List.of(OBSERVATION);
    }

    @Override
    public List<Class<?>> applicationClients() {
        return List.of(ConfigurationClient.class);
    }

    @Override
    public NoSettings read(BlockManifests manifests) {
        return NoSettings.INSTANCE;
    }

    @Override
    public BlockInstance<NoSettings> create(BlockContext context, NoSettings settings) {
        var client = new DefaultConfigurationClient(
                context.components(), context.policies(), context.telemetry(), context.time());
        return new Instance(client, new DefaultApiSubscriptions(client, context));
    }

    private record Instance(DefaultConfigurationClient client, DefaultApiSubscriptions api)
            implements BlockInstance<NoSettings> {

        @Override
        public List<Object> clients() {
            return List.of(client, api);
        }

        @Override
        public Mono<Void> startInbound() {
            return Mono.fromRunnable(() -> api.setHealthy(true));
        }

        @Override
        public Mono<Void> stopInbound() {
            return Mono.fromRunnable(() -> api.setHealthy(false));
        }

        @Override
        public Mono<Void> endInbound() {
            return close();
        }

        @Override
        public Mono<Void> close() {
            return Mono.fromRunnable(() -> {
                api.end();
                client.end();
            });
        }
    }
}
