package dev.inlay.controlplane.sentry;

import dev.inlay.internal.identity.KeyAlgorithm;
import dev.inlay.internal.identity.SpiffeId;
import dev.inlay.internal.identity.Svid;
import dev.inlay.internal.network.identity.TrustAnchors;
import dev.inlay.internal.network.identity.WorkloadIdentity;
import dev.inlay.time.TimeSource;
import java.security.KeyPair;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Sinks;

/**
 * The identity of sentry itself or of another role in its process. Sentry issues the certificate without a request:
 * after half of its validity, and when the credentials have changed. This happens during a TLS handshake, because it
 * takes less than a millisecond with keys on elliptic curves. Thread-safe.
 */
final class SelfIssuedIdentity implements WorkloadIdentity {

    private final SpiffeId id;
    private final KeyAlgorithm kind;
    private final List<String> hosts;
    private final CertificateAuthority ca;
    private final SentrySettings settings;
    private final TimeSource time;
    private final Sinks.Many<Svid> renewals = Sinks.many().multicast().directBestEffort();
    private @Nullable Issued issued;

    private record Issued(Svid svid, IssuerCredentials issuer, Instant renewAt) {}

    /** @param hosts the host names of the role, in addition to its SPIFFE id */
    SelfIssuedIdentity(
            SpiffeId id,
            KeyAlgorithm kind,
            List<String> hosts,
            CertificateAuthority ca,
            SentrySettings settings,
            TimeSource time) {
        this.id = id;
        this.kind = kind;
        this.hosts = List.copyOf(hosts);
        this.ca = ca;
        this.settings = settings;
        this.time = time;
    }

    @Override
    public synchronized Svid current() {
        IssuerCredentials credentials = ca.credentials();
        Issued last = issued;
        Instant now = time.now();
        if (last != null && last.issuer.equals(credentials) && now.isBefore(last.renewAt)) {
            return last.svid;
        }
        KeyPair keys = kind.generate();
        Duration ttl = settings.workloadTtl();
        Svid next = new Svid(
                id,
                keys.getPrivate(),
                credentials.issue(
                        id,
                        keys.getPublic(),
                        hosts,
                        new Certificates.Validity(now.minus(settings.clockSkew()), now.plus(ttl))));
        issued = new Issued(next, credentials, now.plus(ttl.dividedBy(2)));
        if (last != null) {
            renewals.tryEmitNext(next);
        }
        return next;
    }

    @Override
    public TrustAnchors anchors() {
        return ca;
    }

    @Override
    public Flux<Svid> renewals() {
        return renewals.asFlux();
    }
}
