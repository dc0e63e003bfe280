package dev.inlay.internal.block;

import dev.inlay.component.MetadataField;
import dev.inlay.internal.component.ResourceKind;
import dev.inlay.internal.telemetry.ComponentObservation;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Declares a building block, and creates it for a runtime. All blocks are listed in {@code dev.inlay.internal.boot.BuildingBlocks}.
 * Stateless.
 *
 * @param <S> the settings that the block reads from manifests
 */
public interface BuildingBlock<S> {

    /** Metadata fields that this block adds to all components of a category, as {@code keyPrefix} of {@code state}. */
    default Map<String, List<MetadataField>> componentFields() {
        return Map.of();
    }

    /** The kinds of resources that this block reads. All blocks are reloaded if a resource that one of them reads changes. */
    default Set<ResourceKind> resourceKinds() {
        return Set.of();
    }

    /** The observations of component operations. */
    default List<ComponentObservation> observations() {
        return List.of();
    }

    /** The client types for applications, as {@code StateClient}. Spring applications get a bean of each. */
    default List<Class<?>> applicationClients() {
        return List.of();
    }

    /** Reads the block's settings. Adds faults to those of the manifests. Does not connect to anything. */
    S read(BlockManifests manifests);

    /** Creates the block for one runtime. Does not connect to anything, and components may not be ready yet. */
    BlockInstance<S> create(BlockContext context, S settings);
}
