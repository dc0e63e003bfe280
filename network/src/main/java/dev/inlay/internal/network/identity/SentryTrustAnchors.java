package dev.inlay.internal.network.identity;

import dev.inlay.internal.identity.Pem;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Sinks;

/**
 * Combines the configured trust anchors with those that sentry sends. Configured anchors that never change only serve
 * to authenticate sentry at the start; sentry's replace them. Anchors in a file are kept up to date, so they remain
 * valid besides sentry's, and changes take effect immediately.
 */
final class SentryTrustAnchors implements TrustAnchors {

    private final TrustAnchors configured;
    private final Sinks.Many<String> changes = Sinks.many().multicast().directBestEffort();
    private volatile Bundle current;

    private record Bundle(List<X509Certificate> certificates, String pem) {}

    SentryTrustAnchors(TrustAnchors configured) {
        this.configured = configured;
        this.current = new Bundle(configured.certificates(), configured.pem());
    }

    /** The configured trust anchors. */
    TrustAnchors configured() {
        return configured;
    }

    /** Called when the configured anchors have changed. They alone are valid until sentry sends its own. */
    void reset() {
        set(new Bundle(configured.certificates(), configured.pem()));
    }

    /**
     * Adds or replaces anchors by those that sentry has sent.
     *
     * @throws IllegalArgumentException if the text is not PEM; the anchors then stay unchanged
     */
    void update(String pem) {
        List<X509Certificate> received = Pem.certificates(pem);
        if (received.isEmpty()) {
            return;
        }
        if (configured instanceof FixedTrustAnchors) {
            set(new Bundle(List.copyOf(received), pem));
            return;
        }
        Set<X509Certificate> all = new LinkedHashSet<>(configured.certificates());
        boolean hasNew = all.addAll(received);
        set(new Bundle(List.copyOf(new ArrayList<>(all)), hasNew ? Pem.of(new ArrayList<>(all)) : configured.pem()));
    }

    private synchronized void set(Bundle next) {
        boolean changed = !next.certificates.equals(current.certificates);
        current = next;
        if (changed) {
            changes.tryEmitNext(next.pem);
        }
    }

    @Override
    public List<X509Certificate> certificates() {
        return current.certificates;
    }

    @Override
    public String pem() {
        return current.pem;
    }

    @Override
    public Flux<String> changes() {
        return changes.asFlux();
    }
}
