package dev.inlay.spring.dashboard.internal;

import dev.inlay.dashboard.internal.viewer.Access;
import java.net.InetAddress;
import java.security.Principal;
import org.jspecify.annotations.Nullable;

/** Decides what the sender of a request may do. Thread-safe. */
interface DashboardAuthorization {

    /**
     * What the server knows of a request.
     *
     * @param user the {@code Authentication} of Spring Security, or else what the server has
     * @param csrfToken the {@code CsrfToken} of Spring Security; null if that has not checked the request
     * @param isFiltered whether a filter chain of Spring Security has seen the request
     * @param isSecure whether it came with TLS
     */
    record Caller(
            @Nullable Principal user,
            @Nullable Object csrfToken,
            boolean isFiltered,
            @Nullable InetAddress address,
            boolean isSecure) {

        String cookieAttributes() {
            return "HttpOnly; SameSite=Lax" + (isSecure ? "; Secure" : "");
        }
    }

    /** If not, the classes of Spring Security may be missing. */
    boolean usesSpringSecurity();

    /** Throws Spring Security's {@code AccessDeniedException} if the application is to ask for a login. */
    Access accessOf(Caller caller);

    /** Tells the developer how to open the dashboard at this URL. */
    void announce(String url);
}
