package dev.inlay.controlplane.scheduler.admin;

import dev.inlay.controlplane.process.ProcessPhases;
import dev.inlay.error.AddressUnavailableException;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Properties;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.SmartLifecycle;

/**
 * Serves {@link JobAdministration} on the loopback address, one request at a time. In a pod only those reach it who may forward
 * its ports, which is the permission that Dapr's command needs for etcd.
 */
public final class AdministrationServer implements SmartLifecycle {

    private static final Logger LOG = LoggerFactory.getLogger("dapr.scheduler.admin");
    private static final int IDLE_MILLIS = 30_000;

    private final int port;
    private final String databaseUrl;
    private final Properties credentials;
    private volatile @Nullable ServerSocket server;

    /** @param port 0 for no server */
    public AdministrationServer(int port, String databaseUrl, Properties credentials) {
        this.port = port;
        this.databaseUrl = databaseUrl;
        this.credentials = credentials;
    }

    /** @throws AddressUnavailableException if the port is in use */
    @Override
    public void start() {
        if (port == 0) {
            return;
        }
        try {
            ServerSocket listening = new ServerSocket(port, 0, InetAddress.getLoopbackAddress());
            server = listening;
            Thread thread = new Thread(() -> serve(listening), "scheduler-admin");
            thread.setDaemon(true);
            thread.start();
        } catch (IOException e) {
            throw new AddressUnavailableException("inlay scheduler", "127.0.0.1:" + port, e);
        }
    }

    private void serve(ServerSocket listening) {
        while (!listening.isClosed()) {
            try (Socket caller = listening.accept()) {
                caller.setSoTimeout(IDLE_MILLIS);
                JobAdministration.serve(databaseUrl, credentials, caller.getInputStream(), caller.getOutputStream());
                // The caller closes first: a reset because of unread input would discard the response.
                caller.getInputStream().transferTo(OutputStream.nullOutputStream());
            } catch (IOException e) {
                LOG.debug("A connection of inlay scheduler has ended: {}", e.toString());
            }
        }
    }

    @Override
    public void stop() {
        try (ServerSocket closed = server) {
            server = null;
        } catch (IOException e) {
            LOG.debug("The port of inlay scheduler cannot be closed: {}", e.toString());
        }
    }

    @Override
    public boolean isRunning() {
        return server != null;
    }

    @Override
    public int getPhase() {
        return ProcessPhases.ROLES;
    }
}
