package dev.inlay.internal.block;

import dev.inlay.internal.component.ConfigurationManifest;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** The settings of all building blocks in the manifests of one application. Immutable. */
public final class BlockSettings {

    private final List<BuildingBlock<?>> blocks;
    private final Map<BuildingBlock<?>, Object> byBlock = new IdentityHashMap<>();

    private BlockSettings(List<BuildingBlock<?>> blocks) {
        this.blocks = blocks;
    }

    /** Reads the settings of each block. Faults are added to those of the manifests. */
    public static BlockSettings read(List<BuildingBlock<?>> blocks, BlockManifests manifests) {
        BlockSettings settings = new BlockSettings(List.copyOf(blocks));
        blocks.forEach(block -> settings.byBlock.put(block, block.read(manifests)));
        return settings;
    }

    /** The default settings of these blocks. */
    public static BlockSettings defaults(List<BuildingBlock<?>> blocks) {
        return read(blocks, new BlockManifests(ConfigurationManifest.EMPTY, List.of(), List.of(), new ArrayList<>()));
    }

    List<BuildingBlock<?>> blocks() {
        return blocks;
    }

    @SuppressWarnings("unchecked") // each block's settings were read by the block itself
    <S> S of(BuildingBlock<S> block) {
        return (S) Objects.requireNonNull(byBlock.get(block), "settings of another list of blocks");
    }
}
