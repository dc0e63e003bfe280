package dev.inlay.internal.app;

import java.util.Arrays;
import java.util.Locale;
import java.util.stream.Collectors;

/**
 * The endpoints of an application that the runtime calls at startup. {@code disable-init-endpoints} switches them off
 * by these names.
 */
public enum InitEndpoint {
    /** {@code GET /dapr/config}. */
    CONFIG,
    /** {@code GET /dapr/subscribe}. */
    SUBSCRIBE;

    /**
     * The endpoint with this name, in any case.
     *
     * @throws IllegalArgumentException if there is none
     */
    public static InitEndpoint of(String text) {
        String name = text.strip().toUpperCase(Locale.ROOT);
        return Arrays.stream(values())
                .filter(endpoint -> endpoint.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("invalid value for 'disable-init-endpoints': " + text
                        + " (expected: "
                        + Arrays.stream(values()).map(InitEndpoint::toString).collect(Collectors.joining(" or "))
                        + ")"));
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
