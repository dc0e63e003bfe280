package dev.inlay.internal.state;

import java.util.Locale;
import java.util.Set;

/** The types of state stores that run in the application's process, so that they have no failover, and other instances cannot use them. */
public final class InProcessStores {

    private static final Set<String> TYPES = Set.of("state.sqlite", "state.in-memory");

    private InProcessStores() {}

    /** @param type that of a component, in any case */
    public static boolean has(String type) {
        return TYPES.contains(type.toLowerCase(Locale.ROOT));
    }
}
