package dev.inlay.component.middleware.internal.oauth;

import dev.inlay.time.TimeSource;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/**
 * The sessions of browsers, identified by a random cookie. As with Dapr, they exist in this process only. The oldest
 * are removed when there are too many. Thread-safe.
 */
final class BrowserSessions {

    private static final int MAX_SESSIONS = 10_000;
    private static final int SECRET_BYTES = 24;

    private final SecureRandom random = new SecureRandom();
    private final TimeSource time;
    private final Map<String, Session> byId = new LinkedHashMap<>() {
        @Override
        protected boolean removeEldestEntry(Map.Entry<String, Session> eldest) {
            return size() > MAX_SESSIONS;
        }
    };

    /**
     * The session of a browser.
     *
     * @param state the state that the provider must return; empty after the login
     * @param returnTo the page that the browser requested first
     * @param header the token as the value of a header field; empty before the login
     * @param until its end, by {@link TimeSource#nanoTime()}
     */
    record Session(String state, String returnTo, String header, long until) {

        boolean isLoggedIn() {
            return !header.isEmpty();
        }
    }

    BrowserSessions(TimeSource time) {
        this.time = time;
    }

    /** A random text. Runs on a thread that may block, because the random numbers of the system may take time. */
    Mono<String> secret() {
        return Mono.fromCallable(() -> {
                    byte[] bytes = new byte[SECRET_BYTES];
                    random.nextBytes(bytes);
                    return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
                })
                .subscribeOn(Schedulers.boundedElastic());
    }

    /** The session of a cookie; null if there is none or it has ended. */
    @Nullable Session find(@Nullable String id) {
        if (id == null) {
            return null;
        }
        synchronized (byId) {
            Session session = byId.get(id);
            if (session != null && session.until() - time.nanoTime() <= 0) {
                byId.remove(id);
                return null;
            }
            return session;
        }
    }

    void start(String id, String state, String returnTo, Duration lifetime) {
        put(id, new Session(state, returnTo, "", until(lifetime)));
    }

    /** Replaces the session after the login. The new cookie protects the browser if someone else knew the first one. */
    void loggedIn(@Nullable String before, String id, String header, Duration lifetime) {
        synchronized (byId) {
            if (before != null) {
                byId.remove(before);
            }
            put(id, new Session("", "", header, until(lifetime)));
        }
    }

    private void put(String id, Session session) {
        synchronized (byId) {
            byId.put(id, session);
        }
    }

    private long until(Duration lifetime) {
        return time.nanoTime() + lifetime.toNanos();
    }
}
