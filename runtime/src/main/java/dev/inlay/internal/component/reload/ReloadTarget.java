package dev.inlay.internal.component.reload;

import dev.inlay.internal.component.Manifests;
import dev.inlay.internal.component.ResourceKind;
import dev.inlay.internal.component.ValidatedComponents;
import java.util.Set;

/** Validates and applies changed manifests. Called by one thread at a time; may block. */
public interface ReloadTarget {

    /** The kinds that {@link Candidate#apply()} applies. Components are applied separately. */
    Set<ResourceKind> reloadable();

    /**
     * Validates all manifests together.
     *
     * @throws dev.inlay.component.InvalidManifestException with all faults
     */
    Candidate check(Manifests manifests);

    /** Manifests that have been validated. */
    interface Candidate {

        /** The components, including those that are not defined in manifests. */
        ValidatedComponents components();

        /**
         * Applies the resources of the {@linkplain #reloadable() reloadable} kinds. Also called after components have
         * changed.
         */
        default void apply() {}
    }
}
