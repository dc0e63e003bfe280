package dev.inlay.internal.peer;

import java.io.IOException;
import java.net.DatagramSocket;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.util.Comparator;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The address of this machine, as other instances see it.
 *
 * @param address the IP address that other instances connect to
 * @param name the host name
 */
public record HostAddress(String address, String name) {

    /** The environment variable that overrides the detected address. */
    public static final String HOST_IP_VARIABLE = "DAPR_HOST_IP";

    /** Addresses reserved for documentation. They are never local, so the route to them is the default route. */
    private static final List<String> EXTERNAL = List.of("192.0.2.1", "2001:db8::1");

    private static final int ANY_PORT = 80;

    /**
     * Determines the address in Dapr's order: {@code DAPR_HOST_IP}, the source address of the default route (no packet
     * is sent), the first non-loopback address. May use the system's DNS resolver, so it must not run on an event loop.
     *
     * @param environment reads environment variables
     */
    public static HostAddress find(UnaryOperator<@Nullable String> environment) {
        String configured = environment.apply(HOST_IP_VARIABLE);
        String address = configured == null || configured.isBlank() ? detect() : configured.strip();
        return new HostAddress(address, hostName());
    }

    private static String detect() {
        for (String external : EXTERNAL) {
            String source = sourceAddressFor(external);
            if (source != null) {
                return source;
            }
        }
        InetAddress first = firstNonLoopback();
        return text(first == null ? InetAddress.getLoopbackAddress() : first);
    }

    private static @Nullable String sourceAddressFor(String external) {
        try (DatagramSocket socket = new DatagramSocket()) {
            socket.connect(new InetSocketAddress(external, ANY_PORT));
            InetAddress source = socket.getLocalAddress();
            return source.isAnyLocalAddress() || source.isLoopbackAddress() ? null : text(source);
        } catch (IOException | RuntimeException noRoute) {
            return null;
        }
    }

    private static @Nullable InetAddress firstNonLoopback() {
        try {
            return NetworkInterface.networkInterfaces()
                    .filter(HostAddress::isUp)
                    .flatMap(NetworkInterface::inetAddresses)
                    .filter(address -> !address.isLoopbackAddress() && !address.isLinkLocalAddress())
                    .min(Comparator.comparing(address -> address instanceof Inet4Address ? 0 : 1))
                    .orElse(null);
        } catch (SocketException noInterfaces) {
            return null;
        }
    }

    private static boolean isUp(NetworkInterface network) {
        try {
            return network.isUp();
        } catch (SocketException gone) {
            return false;
        }
    }

    /** Removes the zone that Java appends to some IPv6 addresses. It has no meaning on other machines. */
    private static String text(InetAddress address) {
        String text = address.getHostAddress();
        int zone = text.indexOf('%');
        return zone < 0 ? text : text.substring(0, zone);
    }

    private static String hostName() {
        try {
            return InetAddress.getLocalHost().getHostName();
        } catch (UnknownHostException unresolved) {
            // The message is "name: reason" if the name is known but has no address.
            return Stream.of(String.valueOf(unresolved.getMessage()).split(":"))
                    .findFirst()
                    .orElse("localhost");
        }
    }
}
