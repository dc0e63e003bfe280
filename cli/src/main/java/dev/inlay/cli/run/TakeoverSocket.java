package dev.inlay.cli.run;

import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Properties;

/**
 * Lets the starter inside an application replace its sidecar. A script or a build tool does not show whether it starts
 * an application with the starter, so the starter says so: it connects to this socket before it starts its runtime.
 * The response comes when the sidecar has exited, and has the variables for the starter in the format of
 * {@link Properties}. So an app id never has two runtimes.
 */
final class TakeoverSocket implements AutoCloseable {

    /** Has the path of the socket. */
    static final String VARIABLE = "INLAY_RUN_SOCKET";

    private final Path path;
    private final ServerSocketChannel server;

    private TakeoverSocket(Path path, ServerSocketChannel server) {
        this.path = path;
        this.server = server;
    }

    /** Opens a socket in a folder that only the user can enter. The home folder may be too long for its address. */
    static TakeoverSocket open() throws IOException {
        ServerSocketChannel server = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
        Path path = Files.createTempDirectory("inlay-run").resolve("socket");
        TakeoverSocket socket = new TakeoverSocket(path, server);
        try {
            server.bind(UnixDomainSocketAddress.of(path));
        } catch (IOException e) {
            socket.close();
            throw e;
        }
        return socket;
    }

    Path path() {
        return path;
    }

    /**
     * Responds to all connections until it is closed: Spring Boot's devtools restart an application in its process.
     *
     * @param stopSidecar returns when the sidecar has exited
     */
    void serve(Runnable stopSidecar, Map<String, String> variables) {
        Properties response = new Properties();
        response.putAll(variables);
        Thread.ofPlatform().name("takeover").daemon().start(() -> {
            while (server.isOpen()) {
                try (SocketChannel starter = server.accept()) {
                    stopSidecar.run();
                    response.store(Channels.newOutputStream(starter), null);
                } catch (IOException e) {
                    // The application has exited.
                }
            }
        });
    }

    @Override
    public void close() {
        try {
            server.close();
            Files.deleteIfExists(path);
            Files.deleteIfExists(path.getParent());
        } catch (IOException e) {
            // What remains is an empty temporary folder.
        }
    }
}
