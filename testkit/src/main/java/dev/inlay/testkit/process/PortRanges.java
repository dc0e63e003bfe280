package dev.inlay.testkit.process;

import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.SocketException;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;

/**
 * Gives out each port once, and only from ranges that it has claimed. A claim is the first port of the range, bound for UDP: that takes no
 * port from a server, and the system releases it however the process ends. Thread-safe.
 */
final class PortRanges implements AutoCloseable {

    private static final int FIRST = 10_000;
    private static final int SIZE = 100;
    private static final int RANGES = 220;
    private static final int END = FIRST + RANGES * SIZE;

    private final int firstRange;

    /** By range. Also one that is used up stays claimed, because a server may start again on its port. */
    private final Map<Integer, DatagramSocket> claims = new HashMap<>();

    private final BitSet given = new BitSet();

    /** @param seed chooses the range that is tried first */
    PortRanges(long seed) {
        this.firstRange = Math.floorMod(seed, RANGES);
    }

    /** A free port for which the one at the distance above it is free, too. Both count as given. */
    synchronized int take(int distance) {
        for (int i = 0; i < RANGES; i++) {
            int start = FIRST + (firstRange + i) % RANGES * SIZE;
            for (int port = start; port < start + SIZE && port + distance < END; port++) {
                int second = port + distance;
                if (given.get(port) || given.get(second)) {
                    continue;
                } else if (!claim(port) || !claim(second)) {
                    break;
                } else if (isFree(port) && (distance == 0 || isFree(second))) {
                    given.set(port);
                    given.set(second);
                    return port;
                }
            }
        }
        throw new IllegalStateException("no port from " + FIRST + " to " + (END - 1) + " is free");
    }

    /** Returns false if another process has the range of the port. */
    private boolean claim(int port) {
        int range = (port - FIRST) / SIZE;
        try {
            if (!claims.containsKey(range)) {
                claims.put(range, new DatagramSocket(FIRST + range * SIZE, InetAddress.getLoopbackAddress()));
            }
            return true;
        } catch (SocketException claimed) {
            return false;
        }
    }

    static boolean isFree(int port) {
        try (ServerSocket socket = new ServerSocket(port, 1)) {
            return socket.isBound();
        } catch (IOException inUse) {
            return false;
        }
    }

    @Override
    public synchronized void close() {
        claims.values().forEach(DatagramSocket::close);
        claims.clear();
    }
}
