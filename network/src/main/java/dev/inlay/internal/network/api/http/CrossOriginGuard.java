package dev.inlay.internal.network.api.http;

import dev.inlay.message.InvokeRequest;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.util.NetUtil;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Rejects requests of web pages that may not call the API. Without it, every page in a developer's browser could call
 * the application on the same machine: forms can be sent to any address, and with DNS rebinding a page can also read
 * the response.
 *
 * <p>Other clients are not affected: they send neither {@code Origin} nor {@code Sec-Fetch-Site}, and use an IP address
 * or a private host name.
 *
 * @param anyHost whether every host name is accepted, because clients come through a proxy with a public name
 * @see <a href="https://www.w3.org/TR/fetch-metadata/">Fetch Metadata Request Headers</a>
 */
record CrossOriginGuard(Origins origins, boolean anyHost) {

    private static final String FETCH_SITE = "sec-fetch-site";

    /** Values of {@code Sec-Fetch-Site} for requests of the user, and of pages with the API's own origin. */
    private static final Set<String> OWN_SITES = Set.of("none", "same-origin");

    /** Top level domains that nobody can register. */
    private static final Set<String> PRIVATE_DOMAINS = Set.of("localhost", "local", "internal", "svc");

    private static final String HINT =
            "; pages that may call are listed in allowed-origins (inlay.api.allowed-origins of an embedded API), as"
                    + " http://localhost:3000\n";

    /** The reason to reject a request; null if it is accepted. */
    @Nullable String rejectionReason(InvokeRequest request, HttpHeaders headers) {
        boolean isAnsweredByCors = CorsFilter.isPreflight(request) && !origins.isEmpty();
        return isAnsweredByCors || ApiTokenFilter.isHealthCheck(request) ? null : rejectionReason(headers);
    }

    private @Nullable String rejectionReason(HttpHeaders headers) {
        String host = headers.get(HttpHeaderNames.HOST, "");
        String origin = headers.get(HttpHeaderNames.ORIGIN);
        if (origin != null) {
            return origins.allows(origin) || (isTrustedHost(host) && isSameOrigin(origin, host))
                    ? null
                    : "requests of pages from " + quote(origin) + " are rejected" + HINT;
        }
        if (!isTrustedHost(host)) {
            return "the API cannot be called with the host name " + quote(host)
                    + " without a token (expected: localhost, an address, or a name without dots)" + HINT;
        }
        String site = headers.get(FETCH_SITE);
        return site == null || OWN_SITES.contains(site.toLowerCase(Locale.ROOT))
                ? null
                : "requests of pages from other origins are rejected" + HINT;
    }

    private boolean isTrustedHost(String host) {
        String name = nameOf(host).toLowerCase(Locale.ROOT);
        int dot = name.lastIndexOf('.');
        return anyHost
                || dot < 0
                || PRIVATE_DOMAINS.contains(name.substring(dot + 1))
                || NetUtil.isValidIpV4Address(name)
                || origins.allows("http://" + host)
                || origins.allows("https://" + host);
    }

    /** The host name without port; empty for an IPv6 address. */
    private static String nameOf(String host) {
        if (host.startsWith("[")) {
            return "";
        }
        int port = host.indexOf(':');
        return port < 0 ? host : host.substring(0, port);
    }

    private static boolean isSameOrigin(String origin, String host) {
        int authority = origin.indexOf("://");
        return authority > 0 && origin.substring(authority + "://".length()).equalsIgnoreCase(host);
    }

    private static String quote(String value) {
        return "'" + (value.length() > 100 ? value.substring(0, 100) + "…" : value) + "'";
    }
}
