package dev.inlay.testkit.process;

import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/**
 * Ports on which nothing listened a moment ago, for programs that cannot choose a port of their own. Where a server can bind port 0,
 * that is safer: another process may take a port before it is used.
 *
 * <p>A process gets each port once, and none of those that systems use for outgoing connections. Processes that run at the same time
 * get different ports.
 */
public final class FreePorts {

    private static final Duration LIMIT = Duration.ofMinutes(1);

    /** With the pid, a process seldom begins with the ports of one that has just ended. */
    private static final PortRanges RANGES =
            new PortRanges(ProcessHandle.current().pid());

    private FreePorts() {}

    /** One free port. */
    public static int find() {
        return findPair(0);
    }

    /** A free port for a server that also listens at a fixed distance above it, as a node of Redis Cluster does. */
    public static int findPair(int distance) {
        return RANGES.take(distance);
    }

    /** Waits until nothing listens on a port, as after a server that was killed while it wrote to a slow disk. */
    public static void awaitFree(int port) {
        await("port " + port).atMost(LIMIT).until(() -> PortRanges.isFree(port));
    }

    /** Several free ports, all different. */
    public static List<Integer> find(int count) {
        return Stream.generate(FreePorts::find).limit(count).toList();
    }
}
