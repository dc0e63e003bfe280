package dev.inlay.spring.internal.store;

import dev.inlay.component.AppIdentity;
import dev.inlay.component.ComponentManifest;
import dev.inlay.component.ResourceSource;
import dev.inlay.component.sqlite.internal.SqliteFiles;
import dev.inlay.internal.cluster.move.MoveSource;
import dev.inlay.spring.InlayProperties;
import dev.inlay.spring.internal.runtime.RuntimePropertiesMapper;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/**
 * The default stores that an application had before those of its cluster replaced them.
 *
 * @param hasState whether the cluster has replaced the state store; otherwise the application has configured one
 * @param hasEvents the same for the broker
 */
public record FormerStores(
        InlayProperties properties, LocalFiles files, AppIdentity app, boolean hasState, boolean hasEvents) {

    private static final ResourceSource SOURCE = ResourceSource.of("inlay.cluster.move-from");

    public MoveSource inFiles() {
        Path file = hasState ? files.stateFile() : files.eventFile();
        MoveSource.File ofState = new MoveSource.File(
                LocalFiles.changed(file),
                Mono.fromSupplier(() -> SqliteFiles.isOpen(file)).subscribeOn(Schedulers.boundedElastic()));
        return new MoveSource(
                file.toString(),
                hasState ? stateStore("state.sqlite", Map.of("connectionString", SqliteFiles.readOnly(file))) : null,
                null,
                null,
                null,
                eventFile(),
                hasState ? ofState : null,
                files.areMoved());
    }

    /**
     * Also for a former cluster in Redis. Outside of Kubernetes, a single instance had its events in the file.
     *
     * @param isStateInRedis whether the application has configured its state store there
     */
    public MoveSource inRedis(boolean isStateInRedis) {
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
                null,
                files.areMoved());
    }

    private MoveSource.@Nullable EventFile eventFile() {
        Path file = files.eventFile();
        ComponentManifest broker = manifest(
                RuntimePropertiesMapper.DEFAULT_BROKER,
                "pubsub.sqlite",
                Map.of("connectionString", SqliteFiles.readOnly(file)));
        return hasEvents ? new MoveSource.EventFile(file.toString(), broker, LocalFiles.changed(file)) : null;
    }

    private ComponentManifest stateStore(String type, Map<String, String> own) {
        Map<String, String> metadata = caseless(properties.state().metadata());
        // A cleanup would write.
        metadata.remove("cleanupInterval");
        metadata.putAll(own);
        return manifest(properties.state().defaultStore(), type, metadata);
    }

    static Map<String, String> caseless(Map<String, String> metadata) {
        Map<String, String> copy = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        copy.putAll(metadata);
        return copy;
    }

    private ComponentManifest manifest(String name, String type, Map<String, String> metadata) {
        return ComponentManifest.of(name, type, "v1", metadata, SOURCE)
                .withInitTimeout(properties.cluster().initTimeout());
    }
}
