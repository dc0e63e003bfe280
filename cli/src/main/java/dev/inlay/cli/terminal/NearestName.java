package dev.inlay.cli.terminal;

import dev.inlay.internal.text.EditDistance;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/** Suggests the name that the user probably meant. */
public final class NearestName {

    private NearestName() {}

    /** The name with the fewest different letters; empty if too many differ. */
    public static Optional<String> of(String typed, Collection<String> known) {
        return all(typed, known).stream().findFirst();
    }

    /** The names in which few letters differ, those with the fewest first. */
    public static List<String> all(String typed, Collection<String> known) {
        return EditDistance.nearest(typed, known, Math.max(2, typed.length() / 3));
    }
}
