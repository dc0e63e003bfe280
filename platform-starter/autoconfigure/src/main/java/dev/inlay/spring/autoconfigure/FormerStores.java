package dev.inlay.spring.autoconfigure;

import dev.inlay.cluster.internal.move.MoveSource;
import dev.inlay.component.AppIdentity;
import dev.inlay.component.ComponentManifest;
import dev.inlay.component.ResourceSource;
import dev.inlay.component.sqlite.internal.SqliteFiles;
import dev.inlay.spring.InlayProperties;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/**
 * The default stores that an application had before {@code inlay.cluster.store} replaced them.
 *
 * @param hasState whether the cluster has replaced the state store; otherwise the application has configured one
 * @param hasEvents the same for the broker
 */
record FormerStores(
        InlayProperties properties,
        RuntimePropertiesMapper mapper,
        AppIdentity app,
        boolean hasState,
        boolean hasEvents) {

    private static final ResourceSource SOURCE = ResourceSource.of("inlay.cluster.move-from");

    Path stateFile() {
        String configured = properties.state().path();
        return configured == null
                ? mapper.stateFile(app.appId())
                : Path.of(configured).toAbsolutePath();
    }

    /** Whether the default file of the broker has events that the application has not handled. */
    boolean hasEventsInFile() {
        Path file = mapper.eventFile();
        return hasEvents && Files.exists(file) && SqliteFiles.hasWaitingMessages(file, app.appId());
    }

    MoveSource inFiles() {
        Path file = hasState ? stateFile() : mapper.eventFile();
        MoveSource.File ofState = new MoveSource.File(
                changed(file),
                Mono.fromSupplier(() -> SqliteFiles.isOpen(file)).subscribeOn(Schedulers.boundedElastic()));
        return new MoveSource(
                file.toString(),
                hasState ? stateStore("state.sqlite", Map.of("connectionString", SqliteFiles.readOnly(file))) : null,
                null,
                null,
                null,
                eventFile(),
                hasState ? ofState : null);
    }

    /**
     * Also for a former cluster in Redis. Outside of Kubernetes, a single instance had its events in the file.
     *
     * @param isStateInRedis whether the application has configured its state store there
     */
    MoveSource inRedis(boolean isStateInRedis) {
        ComponentManifest state = stateStore("state.redis", Map.of());
        Map<String, String> ofCluster = caseless(properties.cluster().metadata());
        ofCluster.keySet().removeIf(field -> !field.equalsIgnoreCase("keyPrefix"));
        return new MoveSource(
                "the application's Redis",
                hasState ? state : null,
                hasState || isStateInRedis ? null : state,
                manifest("former-cluster", "cluster.redis", ofCluster),
                hasEvents ? manifest(RuntimePropertiesMapper.DEFAULT_BROKER, "pubsub.redis", Map.of()) : null,
                eventFile(),
                null);
    }

    private MoveSource.@Nullable EventFile eventFile() {
        Path file = mapper.eventFile();
        ComponentManifest broker = manifest(
                RuntimePropertiesMapper.DEFAULT_BROKER,
                "pubsub.sqlite",
                Map.of("connectionString", SqliteFiles.readOnly(file)));
        return hasEvents ? new MoveSource.EventFile(file.toString(), broker, changed(file)) : null;
    }

    private ComponentManifest stateStore(String type, Map<String, String> own) {
        Map<String, String> metadata = caseless(properties.state().metadata());
        // A cleanup would write.
        metadata.remove("cleanupInterval");
        metadata.putAll(own);
        return manifest(properties.state().defaultStore(), type, metadata);
    }

    private static Map<String, String> caseless(Map<String, String> metadata) {
        Map<String, String> copy = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        copy.putAll(metadata);
        return copy;
    }

    private ComponentManifest manifest(String name, String type, Map<String, String> metadata) {
        return ComponentManifest.of(name, type, "v1", metadata, SOURCE)
                .withInitTimeout(properties.cluster().initTimeout());
    }

    /** Null if there is no such file. A process that is running, or was killed, has its last writes only in the log. */
    private static @Nullable Instant changed(Path file) {
        File log = new File(file + "-wal");
        return Files.exists(file)
                ? Instant.ofEpochMilli(
                        Math.max(file.toFile().lastModified(), log.length() > 0 ? log.lastModified() : 0))
                : null;
    }
}
