package dev.inlay.component.postgres.internal;

import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.util.Properties;
import java.util.function.UnaryOperator;
import javax.net.SocketFactory;

/** Gives the JDBC driver what libpq has and it lacks: Unix sockets, and sessions in the database's time zone. The driver instantiates it. */
public final class PostgresSocketFactory extends SocketFactory {

    /** The property with the file of a Unix socket. */
    public static final String SOCKET_FILE = "inlay.socketFile";
    /** The property that keeps the driver from sending the time zone of the JVM. */
    public static final String KEEPS_TIME_ZONE = "inlay.keepsTimeZone";

    private final Properties properties;

    public PostgresSocketFactory(Properties properties) {
        this.properties = properties;
    }

    @Override
    public Socket createSocket() throws IOException {
        boolean keepsTimeZone = properties.containsKey(KEEPS_TIME_ZONE);
        UnaryOperator<OutputStream> filter = keepsTimeZone ? StartupMessageFilter::new : UnaryOperator.identity();
        String file = properties.getProperty(SOCKET_FILE);
        if (file != null) {
            return UnixSocket.connect(Path.of(file), filter);
        }
        return new Socket() {
            @Override
            public OutputStream getOutputStream() throws IOException {
                return filter.apply(super.getOutputStream());
            }
        };
    }

    @Override
    public Socket createSocket(String host, int port) throws IOException {
        throw unused();
    }

    @Override
    public Socket createSocket(String host, int port, InetAddress localHost, int localPort) throws IOException {
        throw unused();
    }

    @Override
    public Socket createSocket(InetAddress host, int port) throws IOException {
        throw unused();
    }

    @Override
    public Socket createSocket(InetAddress host, int port, InetAddress localHost, int localPort) throws IOException {
        throw unused();
    }

    static IOException unused() {
        return new IOException("the driver is expected to connect the socket itself");
    }
}
