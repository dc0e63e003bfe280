package dev.inlay.controlplane.dashboard.cluster;

import dev.inlay.dashboard.internal.viewer.Access.RefusedException;
import dev.inlay.dashboard.internal.viewer.RequestCookies;
import dev.inlay.message.MessageHeaders;
import java.util.List;

/**
 * A cookie with a secret. Pages on another port or subdomain can set cookies for the dashboard (cookie tossing); with TLS, the
 * prefix {@code __Host-} rules out the subdomains.
 *
 * @param attributes besides those that all have; each begins with a semicolon
 */
record SecretCookie(String name, String attributes) {

    private static final int BAD_REQUEST = 400;

    /** Whether the browser has used TLS, so that only this host can have set the cookie. */
    static boolean isProtected(MessageHeaders headers) {
        return headers.first("X-Forwarded-Proto", "").equals("https");
    }

    /** The value of {@code Set-Cookie} in the response to a request. */
    String with(String value, MessageHeaders headers) {
        return nameFor(headers) + '=' + value + "; Path=/; HttpOnly; SameSite=Lax" + attributes
                + (isProtected(headers) ? "; Secure" : "");
    }

    /**
     * The value in a request; empty if there is none.
     *
     * @throws RefusedException if there are several, since browsers do not tell which one the dashboard has set
     */
    String in(MessageHeaders headers) {
        List<String> found = RequestCookies.valuesOf(nameFor(headers), headers).toList();
        if (found.size() > 1) {
            throw new RefusedException(
                    BAD_REQUEST,
                    "Not signed in",
                    "Another page has set a cookie with the name " + name
                            + ". Delete the cookies of this host, and sign in again.");
        }
        return found.isEmpty() ? "" : found.get(0);
    }

    private String nameFor(MessageHeaders headers) {
        return (isProtected(headers) ? "__Host-" : "") + name;
    }
}
