package dev.inlay.component.middleware.internal;

import dev.inlay.message.MessageHeaders;
import io.netty.util.NetUtil;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The address that identifies a client, which is the one that the last proxy added to the headers, else the
 * other end of the connection. A client with a public address is no proxy, and could forge the headers.
 */
final class ClientAddress {

    private static final String UNKNOWN = "0.0.0.0";
    private static final int NETWORK_BYTES = 8;

    private ClientAddress() {}

    /**
     * The address as text. IPv6 addresses are reduced to their 64-bit network, because one client can use all addresses
     * of it.
     */
    static String of(MessageHeaders headers, @Nullable InetSocketAddress connection) {
        InetAddress address = connection == null ? null : connection.getAddress();
        if (address != null && !isPrivate(address)) {
            return canonical(address.getHostAddress());
        }
        String forwarded = last(headers.first("x-forwarded-for"));
        if (!forwarded.isEmpty()) {
            return canonical(forwarded);
        }
        String real = headers.first("x-real-ip");
        if (real != null && !real.isBlank()) {
            return canonical(real.strip());
        }
        return address == null ? UNKNOWN : canonical(address.getHostAddress());
    }

    /** Also the ranges 100.64.0.0/10 and fc00::/7, which clusters use for their pods. */
    private static boolean isPrivate(InetAddress address) {
        byte[] bytes = address.getAddress();
        return address.isLoopbackAddress()
                || address.isSiteLocalAddress()
                || address.isLinkLocalAddress()
                || (bytes.length == 4 ? bytes[0] == 100 && (bytes[1] & 0xc0) == 64 : (bytes[0] & 0xfe) == 0xfc);
    }

    private static String last(@Nullable String list) {
        return list == null ? "" : list.substring(list.lastIndexOf(',') + 1).strip();
    }

    private static String canonical(String text) {
        byte[] bytes = NetUtil.createByteArrayFromIpAddressString(text);
        if (bytes == null || bytes.length == 4) {
            return text;
        }
        Arrays.fill(bytes, NETWORK_BYTES, bytes.length, (byte) 0);
        try {
            return Inet6Address.getByAddress(bytes).getHostAddress();
        } catch (UnknownHostException e) {
            throw new IllegalStateException("sixteen bytes are an address", e);
        }
    }
}
