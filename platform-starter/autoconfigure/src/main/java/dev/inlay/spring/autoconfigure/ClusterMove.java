package dev.inlay.spring.autoconfigure;

import dev.inlay.cluster.internal.move.DataMove;
import dev.inlay.cluster.internal.move.MovePlan;
import dev.inlay.cluster.internal.move.MoveSource;
import dev.inlay.codec.JsonCodec;
import dev.inlay.component.ComponentFactory;
import dev.inlay.component.ComponentManifest;
import dev.inlay.component.ComponentRegistry;
import dev.inlay.spring.InlayProperties;
import dev.inlay.spring.InlayProperties.Cluster.Source;
import dev.inlay.spring.InlayProperties.Cluster.Store;
import dev.inlay.state.StateBlock;
import dev.inlay.time.TimeSource;
import java.nio.file.Files;
import java.util.List;
import java.util.Locale;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;

/**
 * Applies {@code inlay.cluster.move-from}.
 *
 * @param keptStore see {@link MovePlan}
 * @param factories those that are beans
 */
record ClusterMove(
        Source from,
        FormerStores former,
        ClusterComponents components,
        List<ComponentManifest> keptStore,
        List<ComponentFactory> factories) {

    /**
     * Blocks until the data is in the cluster, so that no bean finds a part of it.
     *
     * @param hasRedis whether the application has a connection to Redis
     * @param isStateInRedis whether it has configured its state store there
     * @throws InvalidConfigurationPropertyValueException with cause and cure
     */
    void run(boolean hasRedis, boolean isStateInRedis) {
        if (components.store() == Store.REDIS) {
            throw invalid(
                    from,
                    "Data moves only into a cluster in PostgreSQL or MySQL. A cluster in Redis uses the data that is in the"
                            + " application's Redis without this property.");
        }
        MoveSource source = from == Source.FILE ? files() : redis(hasRedis, isStateInRedis);
        InlayProperties.Cluster settings = former.properties().cluster();
        MovePlan plan = new MovePlan(
                source,
                components.cluster(),
                components.lockStore(),
                components.stateStore(),
                components.broker(),
                keptStore,
                settings.lease(),
                settings.initTimeout());
        new DataMove(plan, former.app(), this::registry, TimeSource.system())
                .run()
                .block();
    }

    private MoveSource files() {
        if (!former.hasState() && Files.exists(former.stateFile())) {
            throw invalid(
                    from,
                    "State moves only into the default store of the cluster, but the component '"
                            + former.properties().state().defaultStore()
                            + "' replaces that store. To move the state in "
                            + former.stateFile() + ", remove that component. Otherwise move the file away.");
        }
        return former.inFiles();
    }

    private MoveSource redis(boolean hasRedis, boolean isStateInRedis) {
        if (!hasRedis) {
            throw invalid(
                    from,
                    "The application has no Redis. Keep spring.data.redis.host and the dependency io.lettuce:lettuce-core as long"
                            + " as this property is set.");
        }
        if (former.properties().state().metadata().entrySet().stream()
                .anyMatch(field -> field.getKey().equalsIgnoreCase("keyPrefix")
                        && field.getValue().equalsIgnoreCase("none"))) {
            throw invalid(
                    from,
                    "With keyPrefix: none, the keys of state cannot be told from the other keys in Redis. To keep the state"
                            + " there, configure a component of the type state.redis in place of inlay.state.metadata.");
        }
        return former.inRedis(isStateInRedis);
    }

    static InvalidConfigurationPropertyValueException invalid(Source from, String reason) {
        return new InvalidConfigurationPropertyValueException(
                "inlay.cluster.move-from", from.name().toLowerCase(Locale.ROOT), reason);
    }

    private ComponentRegistry registry(List<ComponentManifest> manifests) {
        return ComponentRegistry.builder(former.app(), TimeSource.system(), JsonCodec.standard())
                .categoryFields(new StateBlock(former.properties().state().defaultStore()).componentFields())
                .factories(factories)
                .manifests(manifests)
                .build();
    }
}
