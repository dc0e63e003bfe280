package dev.inlay.internal.network.app;

import dev.inlay.app.NoResponseException;
import dev.inlay.message.InvokeRequest;
import dev.inlay.message.InvokeResponse;
import io.netty.util.NetUtil;
import java.net.InetSocketAddress;
import java.net.URI;
import reactor.core.publisher.Mono;

/** A pool of HTTP connections to the application. */
interface AppConnections {

    /**
     * Sends a request. The body of the response must be subscribed to once.
     *
     * @param target scheme, host and port
     * @return fails with {@link NoResponseException} if there is no connection, or if it breaks before the response
     */
    Mono<InvokeResponse> exchange(URI target, InvokeRequest request);

    /** Closes the connections after the calls in progress. */
    Mono<Void> close();

    /** Netty's DNS client has many classes, and an IP address needs none. */
    static boolean needsDns(URI target) {
        return NetUtil.createByteArrayFromIpAddressString(addressOf(target).getHostString()) == null;
    }

    /** Not by {@link URI#getHost}, which knows no host with an underscore, such as a service of Compose. */
    static InetSocketAddress addressOf(URI target) {
        String authority = target.getRawAuthority();
        int colon = authority.lastIndexOf(':');
        return colon > authority.lastIndexOf(']')
                ? InetSocketAddress.createUnresolved(
                        authority.substring(0, colon), Integer.parseInt(authority.substring(colon + 1)))
                : InetSocketAddress.createUnresolved(authority, "https".equals(target.getScheme()) ? 443 : 80);
    }
}
