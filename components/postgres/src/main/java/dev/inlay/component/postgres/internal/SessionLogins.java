package dev.inlay.component.postgres.internal;

import dev.inlay.internal.concurrent.RateLimit;
import dev.inlay.internal.sql.ConnectionSource;
import dev.inlay.internal.sql.ConnectionSource.Login;
import dev.inlay.internal.sql.Session;
import dev.inlay.time.TimeSource;
import java.sql.SQLException;
import java.time.Duration;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Finds the sessions whose URL or user the application has changed since their login. Thread-safe. */
final class SessionLogins {

    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(1);

    private final Supplier<String> currentUrl;
    private final RateLimit checks;
    private volatile String latestUrl = "";

    /** The work has had no effect, and may succeed on a new connection. */
    static final class OutdatedException extends SQLException {
        private static final long serialVersionUID = 1;

        OutdatedException(@Nullable SQLException cause) {
            super("the application has changed the URL or the user of its database", "08003", cause);
        }
    }

    /** @param currentUrl as {@link ConnectionSource#url} */
    SessionLogins(Supplier<String> currentUrl, TimeSource time) {
        this.currentUrl = currentUrl;
        this.checks = new RateLimit(CHECK_INTERVAL, time);
    }

    /** To be read before the settings of a login. */
    String readUrl() {
        String url = currentUrl.get();
        if (!url.isEmpty()) {
            latestUrl = url;
        }
        return latestUrl;
    }

    void add(Session session, String url, Login login) {
        session.recordOrigin(new Session.Origin(url, userOf(login)));
    }

    /** Fails if the session may lead to a database that the application has left. */
    void checkUrl(Session session) throws OutdatedException {
        String url = checks.tryAcquire() ? readUrl() : latestUrl;
        if (!url.isEmpty() && !url.equals(session.origin().url())) {
            throw new OutdatedException(null);
        }
    }

    boolean hasUserOf(Session session, Login login) {
        return userOf(login).equals(session.origin().user());
    }

    private static String userOf(Login login) {
        return login.properties().getProperty("user", "");
    }
}
