package dev.inlay.internal.event;

import dev.inlay.internal.message.HopByHopHeaders;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/** Selects the metadata of a message that become headers. Anyone who may publish chooses their names. */
public final class EventHeaders {

    /**
     * Applications trust these to come from the runtime or a proxy. {@code :name} and {@code grpc-name} would be renamed to
     * {@code dapr-…} on the way.
     */
    private static final List<String> RESERVED_PREFIXES = List.of("dapr-", ":", "grpc-", "x-forwarded-");

    /** These would change how a server reads or routes the request. */
    private static final Set<String> RESERVED_NAMES = Set.of(
            "content-length",
            "content-encoding",
            "destination-app-id",
            "expect",
            "forwarded",
            "host",
            "x-http-method",
            "x-http-method-override",
            "x-method-override",
            "x-real-ip");

    private static final HopByHopHeaders HOP_BY_HOP = HopByHopHeaders.of(List.of());

    private EventHeaders() {}

    /** Whether a header of this name claims to be from the runtime, so that no subscriber gets it. */
    public static boolean isOfRuntime(String name) {
        return !isOfBroker(name) && normalized(name).startsWith("dapr-");
    }

    /** Whether a subscriber that is called through a server gets no header of this name. */
    public static boolean isReserved(String name) {
        if (isOfBroker(name)) {
            return false;
        }
        String lower = normalized(name);
        for (String prefix : RESERVED_PREFIXES) {
            if (lower.startsWith(prefix)) {
                return true;
            }
        }
        return RESERVED_NAMES.contains(lower) || HOP_BY_HOP.contains(lower);
    }

    /** Kafka adds four such names to every event, and no reserved name begins so. */
    private static boolean isOfBroker(String name) {
        return name.startsWith("__");
    }

    /** CGI and WSGI servers do not tell the two characters apart. */
    private static String normalized(String name) {
        return name.toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
