package dev.inlay.controlplane.dashboard.viewer;

import dev.inlay.dashboard.internal.viewer.Access;
import dev.inlay.dashboard.internal.viewer.TokenAccess;
import dev.inlay.dashboard.internal.viewer.Viewer;
import dev.inlay.message.MessageHeaders;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import reactor.core.publisher.Mono;

/**
 * Decides who may use the dashboard of a developer's machine: whoever has opened the link with the token, or sends the
 * token itself. Web pages of others cannot: they get no cookie, and a name that leads to this machine is rejected
 * (DNS rebinding).
 */
public final class LocalAccess implements Access {

    private static final int UNAUTHORIZED = 401;
    private static final int FORBIDDEN = 403;

    private final TokenAccess token;
    private final String advice;

    /**
     * @param owner the developer
     * @param token a secret
     * @param port distinguishes the cookies of several dashboards, which browsers send to all ports of a host
     */
    public LocalAccess(Viewer owner, String token, int port) {
        this(owner, token, port, "Open the link that was printed at the start.");
    }

    /** @param advice tells how to get the link */
    public LocalAccess(Viewer owner, String token, int port, String advice) {
        this.advice = advice;
        this.token = new TokenAccess(
                owner,
                token,
                new TokenAccess.Cookie("inlay-dashboard-" + port, "Path=/; HttpOnly; SameSite=Lax"),
                advice);
    }

    /** The link that signs a browser in. */
    public static String link(int port, String token) {
        return "http://localhost:" + port + "/login?t=" + URLEncoder.encode(token, StandardCharsets.UTF_8);
    }

    @Override
    public Mono<Visit> visit(MessageHeaders headers, String namespace) {
        return TokenAccess.isForThisMachine(headers)
                ? token.visit(headers, namespace)
                : Mono.error(new RefusedException(
                        FORBIDDEN, "Only for this machine", "Use http://localhost instead of its name."));
    }

    @Override
    public Mono<Login> login(MessageHeaders headers, Map<String, String> parameters) {
        return token.login(headers, parameters)
                .onErrorComplete(RefusedException.class)
                .filter(login -> TokenAccess.isForThisMachine(headers))
                .switchIfEmpty(Mono.error(() -> new RefusedException(
                        UNAUTHORIZED, "This link is not valid", "Each start of the dashboard has its own. " + advice)));
    }
}
