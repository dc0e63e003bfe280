package dev.inlay.internal.message;

import java.net.InetSocketAddress;
import org.jspecify.annotations.Nullable;
import reactor.util.context.Context;
import reactor.util.context.ContextView;

/** Stores the remote address of a request in Reactor's context. */
public final class CallerAddress {

    private CallerAddress() {}

    /** Adds the address to a context, for {@code contextWrite}. */
    public static Context put(Context context, InetSocketAddress address) {
        return context.put(CallerAddress.class, address);
    }

    /** The address; null if the request did not come over a socket. */
    public static @Nullable InetSocketAddress from(ContextView context) {
        return context.getOrDefault(CallerAddress.class, null);
    }
}
