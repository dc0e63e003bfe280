package dev.inlay.internal.peer;

import java.util.List;

/**
 * Where a service of the control plane is: placement or the scheduler.
 *
 * @param mode who does the work of the service
 * @param addresses host and port of each instance, or of a DNS name that stands for all; empty unless the mode is
 *     {@code REMOTE}
 */
public record ServiceAddresses(Mode mode, List<String> addresses) {

    /** Without the service. Calls that need it fail. */
    public static final ServiceAddresses NONE = new ServiceAddresses(Mode.NONE, List.of());

    /** The runtime does the work itself, for its own application only. */
    public static final ServiceAddresses LOCAL = new ServiceAddresses(Mode.LOCAL, List.of());

    private static final String LOCAL_NAME = "local";

    public ServiceAddresses {
        addresses = List.copyOf(addresses);
    }

    /** Who does the work of the service. */
    public enum Mode {
        NONE,
        LOCAL,
        REMOTE
    }

    /** Reads the value of an option: addresses separated by commas, {@code local}, or nothing for no service. */
    public static ServiceAddresses parse(String text) {
        List<String> addresses = List.of(text.replaceAll("[\"']", "").split(",")).stream()
                .map(String::strip)
                .filter(address -> !address.isEmpty())
                .toList();
        if (addresses.isEmpty()) {
            return NONE;
        }
        return addresses.equals(List.of(LOCAL_NAME)) ? LOCAL : new ServiceAddresses(Mode.REMOTE, addresses);
    }
}
