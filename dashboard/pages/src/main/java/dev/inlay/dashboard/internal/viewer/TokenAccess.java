package dev.inlay.dashboard.internal.viewer;

import dev.inlay.message.MessageHeaders;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.HexFormat;
import java.util.Map;
import java.util.regex.Pattern;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import reactor.core.publisher.Mono;

/** Admits whoever has opened the link with a token, or sends the token itself. It keeps no sessions, so any instance can answer. */
public final class TokenAccess implements Access {

    private static final Pattern LOCAL_HOST = Pattern.compile("(localhost|127\\.0\\.0\\.1|\\[::1])(:\\d+)?");
    private static final int UNAUTHORIZED = 401;
    private static final String BEARER = "Bearer ";

    private final String token;
    private final Cookie cookie;
    private final String session;
    private final Visit owner;
    private final String advice;

    /** @param attributes as in {@code Set-Cookie} */
    public record Cookie(String name, String attributes) {}

    /** @param advice tells how to get the link */
    public TokenAccess(Viewer owner, String token, Cookie cookie, String advice) {
        this.advice = advice;
        this.token = token;
        this.cookie = cookie;
        this.session = derived(token, "session");
        this.owner = new Visit(owner, derived(token, "form"));
    }

    /** Whether the browser was told to connect to this machine by its own name. */
    public static boolean isForThisMachine(MessageHeaders headers) {
        return LOCAL_HOST.matcher(headers.first("Host", "")).matches();
    }

    private static String derived(String secret, String purpose) {
        try {
            Mac mac = Mac.getInstance("HmacSHA256");
            mac.init(new SecretKeySpec(secret.getBytes(StandardCharsets.UTF_8), "HmacSHA256"));
            return HexFormat.of().formatHex(mac.doFinal(purpose.getBytes(StandardCharsets.UTF_8)));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    @Override
    public Mono<Visit> visit(MessageHeaders headers, String namespace) {
        return isAllowed(headers)
                ? Mono.just(owner)
                : Mono.error(new RefusedException(UNAUTHORIZED, "Who are you?", advice));
    }

    @Override
    public Mono<Login> login(MessageHeaders headers, Map<String, String> parameters) {
        return ViewerSecrets.areEqual(parameters.getOrDefault("t", ""), token)
                ? Mono.just(new Login("/overview", cookie.name() + "=" + session + "; " + cookie.attributes()))
                : Mono.error(new RefusedException(UNAUTHORIZED, "This link is not valid", advice));
    }

    /** Whether the request has the cookie or the token. */
    private boolean isAllowed(MessageHeaders headers) {
        String authorization = headers.first("Authorization", "");
        return authorization.startsWith(BEARER)
                ? ViewerSecrets.areEqual(authorization.substring(BEARER.length()), token)
                : RequestCookies.valuesOf(cookie.name(), headers)
                        .anyMatch(value -> ViewerSecrets.areEqual(value, session));
    }
}
