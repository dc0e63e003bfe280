package dev.inlay.spring.dashboard.internal;

import dev.inlay.dashboard.internal.viewer.Access;
import dev.inlay.dashboard.internal.viewer.ApplicationViewer;
import dev.inlay.dashboard.internal.viewer.TokenAccess;
import dev.inlay.dashboard.internal.viewer.ViewerSecrets;
import dev.inlay.message.MessageHeaders;
import dev.inlay.spring.internal.dashboard.DashboardProperties;
import java.net.InetAddress;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Mono;

/** For an application without Spring Security: whoever has the link with the token may do everything. */
final class TokenAuthorization implements DashboardAuthorization {

    private static final Logger LOG = LoggerFactory.getLogger(TokenAuthorization.class);

    /** These characters need no encoding in a link. */
    private static final Pattern TOKEN = Pattern.compile("[\\w.~-]{16,}");

    private static final ApplicationViewer OWNER = new ApplicationViewer("the holder of the token", true, true);

    private final String cookie;
    private final String token;
    private final boolean isGenerated;

    /** By the attributes of the cookie, which differ with TLS. */
    private final Map<String, Access> accesses = new ConcurrentHashMap<>();

    TokenAuthorization(String appId, DashboardProperties properties) {
        String configured = Objects.requireNonNullElse(properties.token(), "");
        this.isGenerated = configured.isEmpty();
        this.token = isGenerated ? ViewerSecrets.create() : configured;
        // Browsers send a cookie to all ports of a host.
        this.cookie = "inlay-dashboard-" + ViewerSecrets.hash(appId).substring(0, 8);
        if (!TOKEN.matcher(token).matches()) {
            // Spring Boot's own exception for an invalid property would log the value.
            throw new IllegalArgumentException(
                    "inlay.dashboard.token is invalid (expected: at least 16 letters, digits or characters of -._~, as from: openssl rand -hex 16)");
        }
    }

    @Override
    public boolean usesSpringSecurity() {
        return false;
    }

    @Override
    public Access accessOf(Caller caller) {
        Access access = accesses.computeIfAbsent(caller.cookieAttributes(), this::createAccess);
        InetAddress address = caller.address();
        return isGenerated ? new LocalOnly(access, address != null && address.isLoopbackAddress()) : access;
    }

    private Access createAccess(String cookieAttributes) {
        // Without a path, the cookie is for the folder of the link, whatever a proxy calls it.
        return new TokenAccess(
                OWNER,
                token,
                new TokenAccess.Cookie(cookie, cookieAttributes),
                isGenerated
                        ? "Open the link that the application has printed at its last start."
                        : "Open the dashboard's path /login?t=TOKEN, with the value of inlay.dashboard.token.");
    }

    @Override
    public void announce(String url) {
        if (isGenerated) {
            // Not through the logger, whose appenders may send a line anywhere.
            System.out.println("Inlay's dashboard: " + url + "/login?t=" + token);
        } else {
            LOG.info("The dashboard is at {}/login?t=TOKEN, with the value of inlay.dashboard.token", url);
        }
    }

    /** A generated token is printed, and so must be useless to whoever reads the output elsewhere. */
    private record LocalOnly(Access access, boolean isFromLoopback) implements Access {

        @Override
        public Mono<Visit> visit(MessageHeaders headers, String namespace) {
            return ifLocal(headers, access.visit(headers, namespace));
        }

        @Override
        public Mono<Login> login(MessageHeaders headers, Map<String, String> parameters) {
            return ifLocal(headers, access.login(headers, parameters));
        }

        private <T> Mono<T> ifLocal(MessageHeaders headers, Mono<T> result) {
            // Behind a proxy on this machine, every request comes from the loopback address.
            boolean isProxied = headers.contains("Forwarded") || headers.contains("X-Forwarded-For");
            return isFromLoopback && !isProxied && TokenAccess.isForThisMachine(headers)
                    ? result
                    : Mono.error(
                            new RefusedException(
                                    403,
                                    "Only for the application's machine",
                                    "To reach the dashboard from elsewhere, or in a container, set inlay.dashboard.token or add Spring Security."));
        }
    }
}
