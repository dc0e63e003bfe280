package dev.inlay.spring.internal.serving;

import java.net.InetAddress;
import java.net.URI;
import org.jspecify.annotations.Nullable;

/** The web server of the application. Thread-safe. */
public abstract class ApplicationWebServer {

    private static final String LOOPBACK = "127.0.0.1";

    private volatile @Nullable URI address;

    /** Returns where the server accepts connections of this machine, or null until it has started. */
    public final @Nullable URI address() {
        return address;
    }

    /**
     * Must be called when the server has started.
     *
     * @param bindAddress null for all addresses
     */
    protected final void started(boolean tls, @Nullable InetAddress bindAddress, int port) {
        String host = bindAddress == null || bindAddress.isAnyLocalAddress() ? LOOPBACK : bindAddress.getHostAddress();
        address = URI.create(
                (tls ? "https://" : "http://") + (host.indexOf(':') < 0 ? host : "[" + host + "]") + ":" + port);
    }
}
