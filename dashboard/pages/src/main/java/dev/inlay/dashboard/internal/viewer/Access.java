package dev.inlay.dashboard.internal.viewer;

import dev.inlay.message.MessageHeaders;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/** Decides who may use the dashboard. */
public interface Access {

    /**
     * Who may see a page.
     *
     * @param formToken a secret that the forms of this viewer contain, so that other pages cannot submit them
     * @param formFields what forms must contain besides, for the CSRF protection of the server
     * @param cookie the value of {@code Set-Cookie}; null for none
     */
    record Visit(
            Viewer viewer,
            String formToken,
            Map<String, String> formFields,
            @Nullable String cookie) {

        public Visit(Viewer viewer, String formToken) {
            this(viewer, formToken, Map.of(), null);
        }
    }

    /**
     * The answer to a successful login.
     *
     * @param path the page to go on with
     * @param cookie the value of {@code Set-Cookie}; null for none
     */
    record Login(String path, @Nullable String cookie) {}

    /**
     * Whoever has sent a request. Fails with {@link RefusedException}.
     *
     * @param namespace the namespace to show; empty for all
     */
    Mono<Visit> visit(MessageHeaders headers, String namespace);

    /**
     * Signs a viewer in. Fails with {@link RefusedException}.
     *
     * @param parameters the query or the submitted form
     */
    Mono<Login> login(MessageHeaders headers, Map<String, String> parameters);

    /** The request was refused. The page says why and what to do. */
    final class RefusedException extends RuntimeException {

        private final int status;
        private final String title;
        private final @Nullable LoginForm form;

        public RefusedException(int status, String title, String text) {
            this(status, title, text, null);
        }

        /** @param form how to sign in; null if that would not help */
        public RefusedException(int status, String title, String text, @Nullable LoginForm form) {
            super(text);
            this.status = status;
            this.title = title;
            this.form = form;
        }

        public int status() {
            return status;
        }

        public String title() {
            return title;
        }

        public @Nullable LoginForm form() {
            return form;
        }
    }

    /**
     * How to sign in: with a token, which the form asks for, or elsewhere; or by confirming to be a user.
     *
     * @param provider where a link leads to, such as {@code accounts.example.com}; null for none
     * @param user the user to confirm; null to ask for a token
     * @param link the secret of the link that signs this user in; null if the browser has the session already
     */
    record LoginForm(
            @Nullable String provider,
            @Nullable String user,
            @Nullable String link) {

        public LoginForm(@Nullable String provider) {
            this(provider, null, null);
        }
    }
}
