package dev.inlay.internal.component.reload;

import dev.inlay.internal.component.Manifests;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Reads the manifests of an application and watches them for changes. Thread-safe. */
public interface ManifestSource {

    /**
     * The manifests for the start of a runtime. Fails with {@link dev.inlay.component.InvalidManifestException} if some
     * are invalid.
     */
    Mono<Manifests> load();

    /** Reads all manifests again. Fails like {@link #load}. */
    Mono<Manifests> read();

    /**
     * Emits an item whenever something may have changed. Each item reads the manifests when it is subscribed to, and
     * fails like {@link #read}. The flux itself never fails. Only one subscriber at a time is supported.
     */
    Flux<Mono<Manifests>> changes();

    /**
     * Whether the manifests are managed independently of each other, as objects in Kubernetes are. Then an invalid
     * resource is treated like a component whose initialization failed. Otherwise the start fails with all faults.
     */
    default boolean hasIndependentResources() {
        return false;
    }

    /**
     * Stores the manifests in use, so that the next runtime of this process can start from them if a manifest is
     * invalid.
     */
    default void setLastUsed(Manifests manifests) {}

    /** The manifests that were in use last; null if there are none. */
    default @Nullable Manifests lastUsed() {
        return null;
    }

    /** A description for the log, as {@code Watching directories: [components]}. */
    String describe();
}
