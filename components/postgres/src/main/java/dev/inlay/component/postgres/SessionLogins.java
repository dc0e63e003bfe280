package dev.inlay.component.postgres;

import dev.inlay.internal.concurrent.RateLimit;
import dev.inlay.internal.sql.ConnectionSource;
import dev.inlay.internal.sql.ConnectionSource.Login;
import dev.inlay.internal.sql.Session;
import dev.inlay.time.TimeSource;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Collections;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Remembers with which URL and user each session has logged in, because the application can change both while it runs. Thread-safe. */
final class SessionLogins {

    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(1);

    private final Map<Session, String> urls = Collections.synchronizedMap(new WeakHashMap<>());
    private final Map<Session, String> users = Collections.synchronizedMap(new WeakHashMap<>());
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
        urls.put(session, url);
        users.put(session, userOf(login));
    }

    /** Fails if the session may lead to a database that the application has left. */
    void checkUrl(Session session) throws OutdatedException {
        String url = checks.tryAcquire() ? readUrl() : latestUrl;
        if (!url.isEmpty() && !url.equals(urls.get(session))) {
            throw new OutdatedException(null);
        }
    }

    boolean hasUserOf(Session session, Login login) {
        return userOf(login).equals(users.get(session));
    }

    private static String userOf(Login login) {
        return login.properties().getProperty("user", "");
    }
}
