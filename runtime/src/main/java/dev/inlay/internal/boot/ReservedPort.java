package dev.inlay.internal.boot;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.channels.ServerSocketChannel;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a port until its server starts. Otherwise the system could give its number to an outgoing connection of a component.
 * Thread-safe.
 */
final class ReservedPort {

    private @Nullable ServerSocketChannel channel;

    /** Has no effect if any port will do, or if another program has the port: then its server fails and says why. */
    synchronized void reserve(InetSocketAddress address) {
        if (address.getPort() == 0 || channel != null) {
            return;
        }
        try {
            ServerSocketChannel opened = ServerSocketChannel.open();
            channel = opened;
            opened.bind(address);
        } catch (IOException inUse) {
            release();
        }
    }

    /** Frees the port for its server. */
    synchronized void release() {
        try {
            if (channel != null) {
                channel.close();
                channel = null;
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
