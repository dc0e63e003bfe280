package dev.inlay.internal.network.invoke;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** Forwards connections to a local port, and cuts them after a number of bytes in one direction. */
final class CuttingProxy implements AutoCloseable {

    /** The direction in which bytes are counted. */
    enum Direction {
        TO_SERVER,
        TO_CLIENT
    }

    /** How a connection is cut. */
    enum Kind {
        /** Both sides read the end of the stream after the forwarded bytes. */
        CLOSED,
        /** Both sides get an error, possibly before they have read the forwarded bytes. */
        RESET
    }

    /**
     * The next cuts.
     *
     * @param afterBytes the number of bytes before each cut
     * @param times the number of consecutive connections to cut
     */
    record Cuts(Direction direction, int afterBytes, int times, Kind kind) {}

    private final ServerSocket listener;
    private final int target;
    private final Set<Socket> open = ConcurrentHashMap.newKeySet();
    private @Nullable Cuts cuts;
    private int bytesLeft;
    private int timesLeft;

    CuttingProxy(int target) throws IOException {
        this.target = target;
        this.listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        start("accept", this::accept);
    }

    int port() {
        return listener.getLocalPort();
    }

    synchronized void cut(Cuts wanted) {
        cuts = wanted;
        bytesLeft = wanted.afterBytes();
        timesLeft = wanted.times();
    }

    synchronized void letPass() {
        cuts = null;
    }

    private void accept() throws IOException {
        while (!listener.isClosed()) {
            Socket client = listener.accept();
            client.setTcpNoDelay(true);
            Socket server = new Socket(InetAddress.getLoopbackAddress(), target);
            server.setTcpNoDelay(true);
            open.add(client);
            open.add(server);
            start("to server", () -> pass(client, server, Direction.TO_SERVER));
            start("to client", () -> pass(server, client, Direction.TO_CLIENT));
        }
    }

    private void pass(Socket from, Socket to, Direction direction) throws IOException {
        byte[] buffer = new byte[8 << 10];
        int read = from.getInputStream().read(buffer);
        while (read >= 0) {
            int passed;
            Kind cut;
            synchronized (this) {
                passed = passing(direction, read);
                cut = cutNow(direction, passed);
            }
            to.getOutputStream().write(buffer, 0, passed);
            if (cut != null) {
                end(from, cut);
                end(to, cut);
                return;
            }
            read = from.getInputStream().read(buffer);
        }
        end(to, Kind.CLOSED);
    }

    private int passing(Direction direction, int read) {
        return cuts == null || cuts.direction() != direction ? read : Math.min(read, bytesLeft);
    }

    private @Nullable Kind cutNow(Direction direction, int passed) {
        Cuts present = cuts;
        if (present == null || present.direction() != direction) {
            return null;
        }
        bytesLeft -= passed;
        if (bytesLeft > 0) {
            return null;
        }
        bytesLeft = present.afterBytes();
        timesLeft--;
        if (timesLeft == 0) {
            cuts = null;
        }
        return present.kind();
    }

    private void end(Socket socket, Kind kind) throws IOException {
        open.remove(socket);
        if (kind == Kind.RESET) {
            socket.setSoLinger(true, 0);
        }
        socket.close();
    }

    private interface Task {
        void run() throws IOException;
    }

    private static void start(String name, Task task) {
        Thread thread = new Thread(
                () -> {
                    try {
                        task.run();
                    } catch (IOException ended) {
                        // A side has closed its connection, or the proxy has been closed.
                    }
                },
                "cutting proxy: " + name);
        thread.setDaemon(true);
        thread.start();
    }

    @Override
    public void close() {
        try {
            listener.close();
            for (Socket socket : open) {
                socket.close();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
