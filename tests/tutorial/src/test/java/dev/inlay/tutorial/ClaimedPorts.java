package dev.inlay.tutorial;

import java.io.IOException;
import java.net.BindException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;

/**
 * Ports that stay reserved while the shop is built or restarts. They lie above those of the testkit's {@code FreePorts} (this module is
 * built without the testkit) and below the ephemeral ports. A claim binds the port for UDP, which keeps it from other runs of the tutorial
 * and leaves it free for a server.
 */
final class ClaimedPorts implements AutoCloseable {

    private static final int FIRST = 32_000;
    private static final int LAST = 32_767;

    private final List<DatagramSocket> claims = new ArrayList<>();

    int take() throws IOException {
        for (int port = FIRST; port <= LAST; port++) {
            if (claim(port) && isFree(port)) {
                return port;
            }
        }
        throw new BindException("no port from " + FIRST + " to " + LAST + " is free");
    }

    private boolean claim(int port) throws IOException {
        try {
            claims.add(new DatagramSocket(port, InetAddress.getLoopbackAddress()));
            return true;
        } catch (BindException claimed) {
            return false;
        }
    }

    private static boolean isFree(int port) throws IOException {
        try (ServerSocket socket = new ServerSocket(port)) {
            return socket.isBound();
        } catch (BindException inUse) {
            return false;
        }
    }

    @Override
    public void close() {
        claims.forEach(DatagramSocket::close);
    }
}
