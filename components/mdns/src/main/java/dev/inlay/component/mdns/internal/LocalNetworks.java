package dev.inlay.component.mdns.internal;

import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The network interfaces of this machine at one moment.
 *
 * @param interfaces the interfaces that support multicast
 * @param addresses the addresses of this machine
 */
record LocalNetworks(Set<MulticastInterface> interfaces, List<OwnAddress> addresses) {

    static final LocalNetworks NONE = new LocalNetworks(Set.of(), List.of());

    /** An interface with one protocol. Two interfaces are equal if their names and addresses are. */
    record MulticastInterface(NetworkInterface network, boolean isIpv6) {

        @Override
        public String toString() {
            return network.getName() + (isIpv6 ? " IPv6" : " IPv4");
        }
    }

    /**
     * An address of this machine.
     *
     * @param prefixLength the length of the network prefix in bits
     */
    record OwnAddress(InetAddress address, int prefixLength) {

        boolean isInOneNetworkWith(InetAddress other) {
            byte[] own = address.getAddress();
            byte[] theirs = other.getAddress();
            return own.length == theirs.length && prefixLength > 0 && commonBits(own, theirs) >= prefixLength;
        }

        private static int commonBits(byte[] one, byte[] other) {
            int different = Arrays.mismatch(one, other);
            if (different < 0) {
                return one.length * Byte.SIZE;
            }
            int bits = (one[different] ^ other[different]) & 0xff;
            return different * Byte.SIZE + Integer.numberOfLeadingZeros(bits) - (Integer.SIZE - Byte.SIZE);
        }
    }

    /**
     * Reads all interfaces. It selects those that are up and support multicast. Without any, it selects loopback, so
     * that instances on a machine without network find each other. Blocks.
     *
     * @param wanted the interfaces that may be selected
     */
    static LocalNetworks scan(Predicate<NetworkInterface> wanted) throws SocketException {
        Set<MulticastInterface> outside = new HashSet<>();
        Set<MulticastInterface> loopback = new HashSet<>();
        List<OwnAddress> addresses = new ArrayList<>();
        for (NetworkInterface network : NetworkInterface.networkInterfaces().toList()) {
            if (!network.isUp()) {
                continue;
            }
            network.getInterfaceAddresses()
                    .forEach(own -> addresses.add(new OwnAddress(own.getAddress(), own.getNetworkPrefixLength())));
            if (!wanted.test(network)) {
                continue;
            }
            if (network.isLoopback()) {
                loopback.addAll(interfacesOf(network));
            } else if (network.supportsMulticast()) {
                outside.addAll(interfacesOf(network));
            }
        }
        return new LocalNetworks(outside.isEmpty() ? loopback : outside, List.copyOf(addresses));
    }

    private static List<MulticastInterface> interfacesOf(NetworkInterface network) {
        return network.getInterfaceAddresses().stream()
                .map(address -> new MulticastInterface(network, !(address.getAddress() instanceof Inet4Address)))
                .distinct()
                .toList();
    }

    boolean isThisMachine(InetAddress address) {
        return address.isLoopbackAddress()
                || addresses.stream().anyMatch(own -> own.address().equals(address));
    }

    /** Whether the address belongs to this machine or its local networks. Multicast DNS ignores all others. */
    boolean isLocal(InetAddress address) {
        return address.isLinkLocalAddress()
                || isThisMachine(address)
                || addresses.stream().anyMatch(own -> own.isInOneNetworkWith(address));
    }
}
