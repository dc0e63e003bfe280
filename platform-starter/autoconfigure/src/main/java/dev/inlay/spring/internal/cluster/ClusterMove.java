package dev.inlay.spring.internal.cluster;

import dev.inlay.codec.JsonCodec;
import dev.inlay.component.ComponentFactory;
import dev.inlay.component.ComponentManifest;
import dev.inlay.internal.cluster.move.DataLocationException;
import dev.inlay.internal.cluster.move.DataMove;
import dev.inlay.internal.cluster.move.MovePlan;
import dev.inlay.internal.cluster.move.MoveSource;
import dev.inlay.internal.component.ComponentRegistry;
import dev.inlay.internal.state.StateBlock;
import dev.inlay.spring.InlayProperties;
import dev.inlay.spring.InlayProperties.Cluster.Source;
import dev.inlay.spring.InlayProperties.Cluster.Store;
import dev.inlay.spring.internal.store.FormerStores;
import dev.inlay.spring.internal.store.LocalFiles;
import dev.inlay.spring.internal.store.StorageUse;
import dev.inlay.spring.internal.store.StoreChoice;
import dev.inlay.time.TimeSource;
import java.nio.file.Files;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;

/**
 * Moves the data of the former default stores into a cluster, or refuses to start beside that data. All methods block, so that no bean finds
 * a part of the data.
 *
 * @param keptStore see {@link MovePlan}
 * @param factories those that are beans
 */
public record ClusterMove(
        FormerStores former,
        ClusterComponents components,
        List<ComponentManifest> keptStore,
        List<ComponentFactory> factories) {

    /**
     * Applies {@code inlay.cluster.move-from}.
     *
     * @param hasRedis whether the application has a connection to Redis
     * @param isStateInRedis whether it has configured its state store there
     * @throws InvalidConfigurationPropertyValueException with cause and cure
     */
    void run(Source from, boolean hasRedis, boolean isStateInRedis) {
        if (components.store() == Store.REDIS) {
            throw invalid(
                    from,
                    "Data moves only into a cluster in PostgreSQL or MySQL. A cluster in Redis uses the data that is in the"
                            + " application's Redis without this property.");
        }
        move(
                from == Source.REDIS ? redis(hasRedis, isStateInRedis) : files(from),
                from == Source.EACH_FILE ? MovePlan.Request.EACH_FILE : MovePlan.Request.ONCE);
    }

    /** Nothing moves from Redis by itself: a former instance that only saves state there cannot be told from one that has stopped. */
    void requireEmptyRedis(StoreChoice choice, boolean isMember) {
        String move = isMember
                ? "To move the data into the database, stop all instances, and start with inlay.cluster.move-from=redis.\n"
                : "";
        String cure = components.store() == Store.REDIS
                ? "To keep using that Redis, remove inlay.cluster.metadata.redisHost."
                : move
                        + "To keep using Redis, set inlay.cluster.store=redis, or only for events inlay.components.pubsub.type=pubsub.redis.";
        dataMove(former.inRedis(true), MovePlan.Request.NONE)
                .requireEmptyServer(
                        choice.isAutomatic() ? choice.use().eventConstants() : Set.of(),
                        cure + "\nTo start without that data, set inlay.cluster.ignore-data-in=redis.")
                .block();
    }

    /** The events of a cluster do not reach the applications that this one has reached through the file. */
    void requireNoSharedTopics(StorageUse use) {
        LocalFiles files = former.files();
        if (!former.hasEvents() || !Files.exists(files.stateFile())) {
            return;
        }
        if (files.areMoved()) {
            requireNoLaterEvents(files);
            return;
        }
        List<String> shared = files.topicsOfOthers().stream()
                .filter(use.eventConstants()::contains)
                .toList();
        if (!shared.isEmpty()) {
            throw new DataLocationException(
                    "Other applications subscribe to " + shared + " in " + files.eventFile()
                            + ", but the events of this application would now go through its database.",
                    "To keep the events in that file, set inlay.pubsub.embedded=true."
                            + "\nIf all these applications use the same database, set inlay.cluster.move-from=file.");
        }
    }

    /** The file does not show which applications publish until one of them does. */
    private static void requireNoLaterEvents(LocalFiles files) {
        if (files.hasEventsSinceMove()) {
            throw new DataLocationException(
                    "Another application publishes events for this one in " + files.eventFile()
                            + ", but this one receives its events through its database.",
                    "To receive the events of that file, set inlay.pubsub.embedded=true.\n" + DataMove.IGNORE_FILE);
        }
    }

    /** Without a property, the files move if they have data and the cluster has none. */
    void takeOverFiles(boolean isMember, boolean isDevelopment) {
        LocalFiles files = former.files();
        if (isDevelopment && files.areMoved()) {
            // A developer's database may be new at each start.
            return;
        }
        boolean hasState = former.hasState() && files.hasState();
        if (!hasState && !(former.hasEvents() && files.hasEvents())) {
            return;
        }
        if (isMember && components.store() != Store.REDIS) {
            boolean hasStateFile = former.hasState() && Files.exists(files.stateFile());
            FormerStores present =
                    new FormerStores(former.properties(), files, former.app(), hasStateFile, former.hasEvents());
            move(present.inFiles(), MovePlan.Request.NONE);
        } else if (!files.areMoved()) {
            throw new DataLocationException(
                    "This application has data in " + (hasState ? files.stateFile() : files.eventFile())
                            + ", but would now use its " + components.database()
                            + " instead. Only a member of a cluster in PostgreSQL or MySQL can move that data.",
                    "To keep using the file, set inlay.cluster.store=none.\n" + DataMove.IGNORE_FILE);
        }
    }

    private void move(MoveSource source, MovePlan.Request request) {
        LocalFiles files = former.files();
        dataMove(source, request).run(() -> files.setMoved(false)).block();
        if (!files.areMoved()) {
            files.setMoved(true);
        }
    }

    private DataMove dataMove(MoveSource source, MovePlan.Request request) {
        InlayProperties.Cluster settings = former.properties().cluster();
        MovePlan plan = new MovePlan(
                source,
                request,
                components.cluster(),
                components.lockStore(),
                components.stateStore(),
                components.broker(),
                keptStore,
                settings.lease(),
                settings.initTimeout());
        return new DataMove(plan, former.app(), this::registry, TimeSource.system());
    }

    private MoveSource files(Source from) {
        if (!former.hasState() && Files.exists(former.files().stateFile())) {
            throw invalid(
                    from,
                    "State moves only into the default store of the cluster, but the component '"
                            + former.properties().state().defaultStore()
                            + "' replaces that store. To move the state in "
                            + former.files().stateFile() + ", remove that component. Otherwise move the file away.");
        }
        return former.inFiles();
    }

    private MoveSource redis(boolean hasRedis, boolean isStateInRedis) {
        Source from = Source.REDIS;
        if (!hasRedis) {
            throw invalid(
                    from,
                    "The application has no Redis. Keep spring.data.redis.host and the dependency dev.inlay:inlay-component-redis as long"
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

    public static InvalidConfigurationPropertyValueException invalid(Source from, String reason) {
        return new InvalidConfigurationPropertyValueException(
                "inlay.cluster.move-from", from.name().toLowerCase(Locale.ROOT).replace('_', '-'), reason);
    }

    private ComponentRegistry registry(List<ComponentManifest> manifests) {
        return ComponentRegistry.builder(former.app(), TimeSource.system(), JsonCodec.standard())
                .categoryFields(new StateBlock(former.properties().state().defaultStore()).componentFields())
                .factories(factories)
                .manifests(manifests)
                .build();
    }
}
