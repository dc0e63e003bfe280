package dev.inlay.testkit.process;

import static org.awaitility.Awaitility.await;

import dev.inlay.annotation.InternalApi;
import java.io.IOException;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/**
 * Ports on which nothing listened a moment ago, for programs that cannot choose a port of their own. Where a server can bind port 0,
 * that is safer: another process may take a port before it is used.
 *
 * <p>A process gets each port once, and none of those that systems use for outgoing connections.
 */
@InternalApi
public final class FreePorts {

    private static final int FIRST = 10_000;
    private static final int COUNT = 22_000;

    /** Enough that processes that run at the same time do not try the same ports. */
    private static final int DISTANCE = 100;

    private static final Duration LIMIT = Duration.ofMinutes(1);

    private static final AtomicInteger NEXT =
            new AtomicInteger((int) (ProcessHandle.current().pid() * DISTANCE % COUNT));

    private FreePorts() {}

    /** One free port. */
    public static int find() {
        return findPair(0);
    }

    /** A free port for a server that also listens at a fixed distance above it, as a node of Redis Cluster does. */
    public static int findPair(int distance) {
        for (int i = 0; i < COUNT; i++) {
            int port = FIRST + Math.floorMod(NEXT.getAndIncrement(), COUNT);
            if (port + distance < FIRST + COUNT && isFree(port) && (distance == 0 || isFree(port + distance))) {
                return port;
            }
        }
        throw new IllegalStateException("no port from " + FIRST + " to " + (FIRST + COUNT - 1) + " is free");
    }

    /** Waits until nothing listens on a port, as after a server that was killed while it wrote to a slow disk. */
    public static void awaitFree(int port) {
        await("port " + port).atMost(LIMIT).until(() -> isFree(port));
    }

    private static boolean isFree(int port) {
        try (ServerSocket socket = new ServerSocket(port, 1)) {
            return socket.isBound();
        } catch (IOException inUse) {
            return false;
        }
    }

    /** Several free ports, all different. */
    public static List<Integer> find(int count) {
        return Stream.generate(FreePorts::find).limit(count).toList();
    }
}
