package dev.inlay.spring.internal.serving;

import io.netty.channel.Channel;
import io.netty.util.NetUtil;
import jakarta.servlet.ServletContext;
import java.io.IOException;
import java.lang.reflect.Method;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.apache.catalina.Container;
import org.apache.catalina.Globals;
import org.apache.catalina.Lifecycle;
import org.apache.catalina.Service;
import org.apache.catalina.WebResourceRoot;
import org.apache.catalina.connector.Connector;
import org.apache.catalina.util.ServerInfo;
import org.apache.coyote.AbstractProtocol;
import org.apache.coyote.http11.Http11NioProtocol;
import org.apache.tomcat.util.net.NioEndpoint;
import org.apache.tomcat.util.threads.VirtualThreadExecutor;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.ApplicationContext;
import org.springframework.web.context.WebApplicationContext;

/** Opens connections in memory to a connector of the application's Tomcat. Thread-safe. */
final class TomcatConnector {

    private static final Logger LOG = LoggerFactory.getLogger(TomcatConnector.class);

    /** {@link TomcatSocket} extends classes that are not API, and is tested with these lines of Tomcat, from these patches. */
    private static final Map<String, Integer> OLDEST_PATCHES = Map.of("10.1", 25, "11.0", 0);

    /** Tomcat's default. It does not count connections in memory, so a lower limit needs sockets. */
    private static final int USUAL_MAX_CONNECTIONS = 8192;

    /** The dynamic ports, from which a client's socket would get one. */
    private static final int FIRST_CLIENT_PORT = 49152;

    private static final int CLIENT_PORTS = 16384;

    /** The threads of Tomcat may be busy with other requests. */
    private static final Duration SELF_CHECK_TIMEOUT = Duration.ofSeconds(10);

    private final NioEndpoint endpoint;
    private final InetSocketAddress server;
    private final InetAddress client;
    private final AtomicInteger opened = new AtomicInteger();
    private final Set<TomcatSocket> sockets = ConcurrentHashMap.newKeySet();

    private TomcatConnector(NioEndpoint endpoint, URI address) throws UnknownHostException {
        InetAddress host = InetAddress.getByAddress(NetUtil.createByteArrayFromIpAddressString(address.getHost()));
        this.endpoint = endpoint;
        this.server = new InetSocketAddress(host, address.getPort());
        // A connection to any address of the loopback network comes from its first.
        this.client = host instanceof Inet4Address && host.isLoopbackAddress()
                ? InetAddress.getByAddress(NetUtil.LOCALHOST4.getAddress())
                : host;
    }

    /**
     * The connector that listens at an address. Null if there is none, or if it would treat a socket differently. This reads files, and waits for Tomcat.
     *
     * @throws LinkageError if this class itself does not fit the Tomcat that is present
     */
    static @Nullable TomcatConnector find(ApplicationContext application, URI address) {
        try {
            List<Connector> connectors = connectorsOf(application)
                    .filter(connector -> connector.getLocalPort() == address.getPort())
                    .toList();
            NioEndpoint endpoint = connectors.size() == 1 && isUsual(address) ? endpointOf(connectors.get(0)) : null;
            if (endpoint == null) {
                LOG.debug("Calls reach the web server through sockets: it is not a Tomcat with a usual connector");
                return null;
            }
            TomcatLinkage.check(TomcatSocket.class);
            TomcatLinkage.check(TomcatConnector.class);
            TomcatConnector found = new TomcatConnector(endpoint, address);
            if (!found.passesSelfCheck()) {
                return null;
            }
            connectors.get(0).addLifecycleListener(event -> {
                if (Lifecycle.BEFORE_STOP_EVENT.equals(event.getType())) {
                    found.sockets.forEach(TomcatSocket::disconnect);
                }
            });
            LOG.debug("Calls reach Tomcat through connections in memory");
            return found;
        } catch (ReflectiveOperationException | IOException | RuntimeException e) {
            LOG.debug("Calls reach the web server through sockets: Tomcat's connector is not accessible", e);
            return null;
        }
    }

    private static Stream<Connector> connectorsOf(ApplicationContext application) {
        ServletContext servlets = application instanceof WebApplicationContext web ? web.getServletContext() : null;
        if (servlets != null
                && servlets.getAttribute(Globals.RESOURCES_ATTR) instanceof WebResourceRoot resources
                && isTested(ServerInfo.getServerNumber())) {
            Service service = Container.getService(resources.getContext());
            return Stream.of(service.findConnectors());
        }
        return Stream.empty();
    }

    /** @param version as 10.1.55.0 */
    static boolean isTested(String version) {
        String[] parts = version.split("\\.", -1);
        Integer oldest = parts.length < 3 ? null : OLDEST_PATCHES.get(parts[0] + "." + parts[1]);
        return oldest != null && Integer.parseInt(parts[2]) >= oldest;
    }

    private static boolean isUsual(URI address) {
        String host = address.getHost();
        return "http".equals(address.getScheme())
                && host != null
                && host.indexOf('%') < 0
                && NetUtil.createByteArrayFromIpAddressString(host) != null;
    }

    private static @Nullable NioEndpoint endpointOf(Connector connector) throws ReflectiveOperationException {
        if (connector.getProtocolHandler().getClass() != Http11NioProtocol.class) {
            return null;
        }
        Method getter = AbstractProtocol.class.getDeclaredMethod("getEndpoint");
        getter.setAccessible(true);
        NioEndpoint endpoint = (NioEndpoint) getter.invoke(connector.getProtocolHandler());
        // An executor of the application might run a request on the event loop that submits it.
        boolean hasTomcatsThreads =
                endpoint.getMaxThreads() > 0 || endpoint.getExecutor() instanceof VirtualThreadExecutor;
        int maxConnections = endpoint.getMaxConnections();
        boolean isUsual = endpoint.getClass() == NioEndpoint.class
                && !endpoint.isSSLEnabled()
                && hasTomcatsThreads
                // Without an interval, the timer of each connection would run all the time.
                && endpoint.getSocketProperties().getTimeoutInterval() > 0
                && (maxConnections < 0 || maxConnections >= USUAL_MAX_CONNECTIONS);
        return isUsual ? endpoint : null;
    }

    /** False from the start of a shutdown. */
    boolean isAccepting() {
        return endpoint.isRunning() && !endpoint.isPaused();
    }

    /** Opens a connection, and returns the client's end, which has no event loop yet. */
    Channel connect() {
        MemoryPipe requests = new MemoryPipe();
        MemoryPipe responses = new MemoryPipe();
        return new MemoryChannel(requests, responses, open(requests, responses), server);
    }

    /** Returns the address of the client. */
    private InetSocketAddress open(MemoryPipe requests, MemoryPipe responses) {
        InetSocketAddress from = new InetSocketAddress(
                client, FIRST_CLIENT_PORT + Math.floorMod(opened.getAndIncrement(), CLIENT_PORTS));
        TomcatSocket socket = new TomcatSocket(endpoint, requests, responses, server, from, sockets::remove);
        sockets.add(socket);
        socket.start();
        return from;
    }

    private boolean passesSelfCheck() {
        MemoryPipe requests = new MemoryPipe();
        MemoryPipe responses = new MemoryPipe();
        open(requests, responses);
        try {
            new TomcatSelfCheck(requests, responses, SELF_CHECK_TIMEOUT).run();
            return true;
        } catch (IOException e) {
            LOG.info(
                    "Calls reach Tomcat {} through sockets, which costs some CPU time. In a check of a connection in memory, {}",
                    ServerInfo.getServerNumber(),
                    e.getMessage());
            return false;
        }
    }
}
