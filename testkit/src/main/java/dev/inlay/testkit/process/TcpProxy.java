package dev.inlay.testkit.process;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Arrays;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;

/** Stands between a client and a server on the loopback interface, to break or hold up their connection. */
public final class TcpProxy implements Closeable {

    private final ServerSocket listener;
    private volatile int target;
    private final Set<Socket> sockets = ConcurrentHashMap.newKeySet();
    private final Set<Socket> silenced = ConcurrentHashMap.newKeySet();
    private volatile boolean silent;
    private volatile OutputStream copy = OutputStream.nullOutputStream();
    private volatile UnaryOperator<byte[]> requests = UnaryOperator.identity();

    private TcpProxy(ServerSocket listener, int target) {
        this.listener = listener;
        this.target = target;
    }

    /** Listens on a free port for a server on this one. */
    public static TcpProxy to(int port) throws IOException {
        return between(0, port);
    }

    /** The same on a port that clients know already. */
    public static TcpProxy between(int listener, int port) throws IOException {
        TcpProxy proxy = new TcpProxy(new ServerSocket(listener, 50, InetAddress.getLoopbackAddress()), port);
        daemon(proxy::accept);
        return proxy;
    }

    /** The port for clients. */
    public int port() {
        return listener.getLocalPort();
    }

    /** Breaks all connections, wherever in a message they are; new ones are taken. */
    public void cut() {
        sockets.forEach(TcpProxy::close);
        sockets.clear();
    }

    /** Connects new clients to the server on this port. Connections that are open stay with their server. */
    public void redirect(int port) {
        target = port;
    }

    /** Lets the replies of the server get lost from now on; the connections stay open. */
    public void swallowReplies() {
        silent = true;
    }

    /** Lets the replies on the connections that are open now get lost; later connections work. */
    public void silencePresent() {
        silenced.addAll(sockets);
    }

    /** Writes the bytes of both directions to this stream, too, from now on. It must be thread-safe. */
    public void copyTo(OutputStream stream) {
        copy = stream;
    }

    /** From now on the server gets what this function makes of the bytes of each read. It may block, and must be thread-safe. */
    public void alterRequests(UnaryOperator<byte[]> change) {
        requests = change;
    }

    /** Ends {@link #swallowReplies()}. */
    public void passReplies() {
        silent = false;
    }

    @Override
    public void close() throws IOException {
        listener.close();
        cut();
    }

    private void accept() {
        while (!listener.isClosed()) {
            try {
                connect(listener.accept());
            } catch (IOException e) {
                // The listener was closed, or the server is away: the loop's condition tells which.
                continue;
            }
        }
    }

    /** A client is turned away while the server does not listen. */
    private void connect(Socket client) throws IOException {
        Socket server;
        try {
            server = new Socket(InetAddress.getLoopbackAddress(), target);
        } catch (IOException e) {
            close(client);
            throw e;
        }
        client.setTcpNoDelay(true);
        server.setTcpNoDelay(true);
        sockets.add(client);
        sockets.add(server);
        daemon(() -> pump(client, server, false));
        daemon(() -> pump(server, client, true));
    }

    private void pump(Socket from, Socket to, boolean replies) {
        byte[] buffer = new byte[8192];
        try (from;
                to;
                InputStream in = from.getInputStream();
                OutputStream out = to.getOutputStream()) {
            int count;
            while ((count = in.read(buffer)) >= 0) {
                copy.write(buffer, 0, count);
                if (!replies) {
                    out.write(requests.apply(Arrays.copyOf(buffer, count)));
                } else if (!silent && !silenced.contains(from)) {
                    out.write(buffer, 0, count);
                }
            }
        } catch (IOException e) {
            // One side is gone; both are closed.
        } finally {
            sockets.remove(from);
            sockets.remove(to);
        }
    }

    private static void close(Socket socket) {
        try {
            socket.setSoLinger(true, 0);
            socket.close();
        } catch (IOException e) {
            // It is closed already.
        }
    }

    private static void daemon(Runnable task) {
        Thread thread = new Thread(task, "tcp-proxy");
        thread.setDaemon(true);
        thread.start();
    }
}
