package dev.inlay.cli.local;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.function.IntSupplier;

/** Makes a port of the loopback address available on another port of that address. */
public final class PortForwarder implements AutoCloseable {

    /** Further connections wait in the backlog. Each has two threads with a buffer. */
    private static final int MAX_CONNECTIONS = 128;

    private final ServerSocket server;
    private final Semaphore free = new Semaphore(MAX_CONNECTIONS);

    /** @param port 0 for any */
    public PortForwarder(int port) throws IOException {
        this.server = new ServerSocket(port, 0, InetAddress.getLoopbackAddress());
    }

    public int port() {
        return server.getLocalPort();
    }

    /**
     * Forwards connections until this thread is interrupted.
     *
     * @param target asked for each connection, because the server may have been restarted; 0 if there is none
     */
    public void forward(IntSupplier target) throws InterruptedException {
        start(() -> accept(target));
        new CountDownLatch(1).await();
    }

    private void accept(IntSupplier target) {
        while (!server.isClosed()) {
            free.acquireUninterruptibly();
            try {
                Socket client = server.accept();
                start(() -> serve(client, target));
            } catch (IOException e) {
                free.release();
            }
        }
    }

    private void serve(Socket client, IntSupplier target) {
        try (client;
                Socket upstream = new Socket(InetAddress.getLoopbackAddress(), target.getAsInt())) {
            start(() -> copy(client, upstream));
            copy(upstream, client);
        } catch (IOException e) {
            // The browser reports the closed connection.
        } finally {
            free.release();
        }
    }

    private static void copy(Socket from, Socket to) {
        // An HTTP connection is of no use when one direction has ended.
        try (to) {
            to.setTcpNoDelay(true);
            from.getInputStream().transferTo(to.getOutputStream());
        } catch (IOException e) {
            // One side has gone, and the other one sees its connection closed.
        }
    }

    private static void start(Runnable task) {
        Thread.ofVirtual().name("port-forwarder").start(task);
    }

    @Override
    public void close() throws IOException {
        server.close();
    }
}
