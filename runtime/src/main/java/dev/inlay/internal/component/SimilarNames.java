package dev.inlay.internal.component;

import dev.inlay.internal.text.EditDistance;
import java.util.Collection;
import org.jspecify.annotations.Nullable;

/** Suggests existing names for misspelled ones. */
public final class SimilarNames {

    private SimilarNames() {}

    /** The most similar candidate, if at most a third of the letters differ; otherwise null. */
    public static @Nullable String find(String text, Collection<String> candidates) {
        return find(text, candidates, Math.max(1, text.length() / 3));
    }

    /**
     * The most similar candidate; null if there is none.
     *
     * @param maxDistance how many letters may differ
     */
    public static @Nullable String find(String text, Collection<String> candidates, int maxDistance) {
        return EditDistance.nearest(text, candidates, maxDistance).stream()
                .findFirst()
                .orElse(null);
    }

    /** The text {@code  (did you mean X?)} with a leading space; empty if no candidate is similar. */
    public static String hint(String text, Collection<String> candidates) {
        String nearest = find(text, candidates);
        return nearest == null ? "" : " (did you mean " + nearest + "?)";
    }
}
