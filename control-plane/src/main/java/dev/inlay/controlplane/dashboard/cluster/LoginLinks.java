package dev.inlay.controlplane.dashboard.cluster;

import dev.inlay.dashboard.internal.viewer.ViewerSecrets;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Links that sign a browser in once, so that a command line can open the dashboard without a token in the address.
 * Thread-safe.
 */
final class LoginLinks {

    private static final Duration VALIDITY = Duration.ofMinutes(2);

    private final TimeSource time;

    /** By the hash of the secret in the link. */
    private final Map<String, Link> links = new ConcurrentHashMap<>();

    /** @param token for the cluster */
    record Link(String user, String token, long at) {}

    LoginLinks(TimeSource time) {
        this.time = time;
    }

    /** Adds a link, and returns its secret. */
    String add(String user, String token) {
        links.values().removeIf(this::isOld);
        String secret = ViewerSecrets.create();
        links.put(ViewerSecrets.hash(secret), new Link(user, token, time.nanoTime()));
        return secret;
    }

    /** A link, which stays valid; null if it is not valid. */
    @Nullable Link find(String secret) {
        Link link = links.get(ViewerSecrets.hash(secret));
        return link == null || isOld(link) ? null : link;
    }

    /** Makes a link invalid. Returns false if another request was first. */
    boolean use(String secret) {
        return links.remove(ViewerSecrets.hash(secret)) != null;
    }

    private boolean isOld(Link link) {
        return time.since(link.at()).compareTo(VALIDITY) > 0;
    }
}
