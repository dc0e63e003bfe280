package dev.inlay.internal.network.identity;

import dev.inlay.internal.identity.SpiffeId;
import dev.inlay.internal.identity.Svid;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.Disposable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.util.retry.Retry;

/**
 * An identity that sentry issues. It is renewed after half of its validity and whenever the trust anchors change. A
 * failed renewal is retried every ten to thirty seconds; the log has one warning for it and one line for the recovery.
 * Meanwhile the last certificate stays in use.
 *
 * <p>The trust anchors that sentry sends are added to those of a file, and replace fixed ones. So a program that was
 * started with trust anchors in an environment variable gets new ones without a restart.
 *
 * <p>Thread-safe and non-blocking.
 */
public final class RenewingIdentity implements WorkloadIdentity, Disposable {

    private static final Logger LOG = LoggerFactory.getLogger(RenewingIdentity.class);

    private static final Duration MIN_RETRY_DELAY = Duration.ofSeconds(10);
    private static final Duration MAX_RETRY_DELAY = Duration.ofSeconds(30);

    private final IdentityRequest request;
    private final SentryClient sentry;
    private final SentryTrustAnchors anchors;
    private final TimeSource time;
    private final Sinks.Many<Svid> renewals = Sinks.many().multicast().directBestEffort();
    private volatile IssuedIdentity issued;
    private volatile Instant renewAt;
    private volatile String anchorsUsed;
    private final Disposable loop;

    /** The first identity, with the configured trust anchors at the time of the request. */
    private record First(IssuedIdentity issued, String anchorsUsed) {}

    private RenewingIdentity(
            IdentityRequest request, SentryClient sentry, SentryTrustAnchors anchors, First first, TimeSource time) {
        this.request = request;
        this.sentry = sentry;
        this.anchors = anchors;
        this.time = time;
        this.issued = first.issued;
        this.anchorsUsed = first.anchorsUsed;
        this.renewAt = first.issued.renewAt(time.now());
        anchors.update(first.issued.trustAnchors());
        this.loop = Mono.defer(() -> renewalDue().then(Mono.defer(this::renew)))
                .repeat()
                .subscribe();
    }

    /**
     * Requests the first certificate and then keeps it renewed. Fails with {@link IdentityUnavailableException} if
     * sentry does not issue one.
     *
     * @param address host and port of sentry
     * @param expected the identity that sentry must have; see {@link SentryClient#sentryId}
     * @param environment if {@code SENTRY_LOCAL_IDENTITY} is set in it, that app id is requested
     */
    public static Mono<RenewingIdentity> start(
            String address,
            SpiffeId expected,
            TrustAnchors origin,
            IdentityRequest request,
            SentryTokens tokens,
            UnaryOperator<@Nullable String> environment,
            TimeSource time) {
        return Mono.defer(() -> {
            SentryTrustAnchors anchors = new SentryTrustAnchors(origin);
            SentryClient sentry = new SentryClient(address, expected, anchors, tokens, time);
            IdentityRequest effective = localIdentity(request, environment.apply("SENTRY_LOCAL_IDENTITY"));
            String used = origin.pem();
            return sentry.request(effective)
                    .map(first -> new RenewingIdentity(effective, sentry, anchors, new First(first, used), time));
        });
    }

    private static IdentityRequest localIdentity(IdentityRequest request, @Nullable String appId) {
        return appId == null || appId.isEmpty()
                ? request
                : new IdentityRequest(
                        appId, request.namespace(), request.trustDomain(), request.keys(), request.jwtAudiences());
    }

    /** Completes when the next certificate must be requested. */
    private Mono<?> renewalDue() {
        Duration left = Duration.between(time.now(), renewAt);
        Mono<?> half = Mono.delay(left.isNegative() ? Duration.ZERO : left, time.scheduler());
        TrustAnchors configured = anchors.configured();
        Mono<?> changed = Flux.merge(
                        configured.changes(), Mono.fromSupplier(configured::pem).concatWith(Mono.never()))
                .filter(pem -> !pem.equals(anchorsUsed))
                .next()
                .switchIfEmpty(Mono.never());
        return Mono.firstWithSignal(half, changed);
    }

    private Mono<Void> renew() {
        return requestIdentity().doOnNext(this::use).then().onErrorResume(this::retryUntilRenewed);
    }

    private Mono<IssuedIdentity> requestIdentity() {
        return Mono.defer(() -> {
            String pem = anchors.configured().pem();
            if (!pem.equals(anchorsUsed)) {
                anchors.reset();
                anchorsUsed = pem;
            }
            return sentry.request(request);
        });
    }

    private Mono<Void> retryUntilRenewed(Throwable first) {
        LOG.warn(
                "The certificate was not renewed, trying again at least every {} s; the current one is valid until {}: {}",
                MAX_RETRY_DELAY.toSeconds(),
                issued.svid().notAfter(),
                String.valueOf(first.getMessage()));
        return Mono.delay(MIN_RETRY_DELAY, time.scheduler())
                .then(requestIdentity()
                        .doOnError(error ->
                                LOG.debug("The certificate was not renewed: {}", String.valueOf(error.getMessage())))
                        // Random delays spread the requests after an outage of sentry.
                        .retryWhen(Retry.backoff(Long.MAX_VALUE, MIN_RETRY_DELAY)
                                .maxBackoff(MAX_RETRY_DELAY)
                                .scheduler(time.scheduler())))
                .doOnNext(next -> {
                    use(next);
                    LOG.info(
                            "The certificate is renewed again, until {}",
                            next.svid().notAfter());
                })
                .then();
    }

    private void use(IssuedIdentity next) {
        try {
            anchors.update(next.trustAnchors());
        } catch (IllegalArgumentException e) {
            LOG.warn(
                    "Sentry has sent trust anchors that cannot be read; the current ones stay valid: {}",
                    e.getMessage());
        }
        issued = next;
        renewAt = next.renewAt(time.now());
        LOG.debug("Certificate renewed: {}", next.svid());
        renewals.tryEmitNext(next.svid());
    }

    @Override
    public Svid current() {
        return issued.svid();
    }

    @Override
    public TrustAnchors anchors() {
        return anchors;
    }

    @Override
    public Flux<Svid> renewals() {
        return renewals.asFlux();
    }

    /** The token for the trust domain and all requested audiences; null if sentry issues none. */
    public @Nullable String jwt() {
        return issued.jwt();
    }

    /** A token for each requested audience. */
    public Map<String, String> audienceJwts() {
        return issued.audienceJwts();
    }

    /** Stops the renewal. The last certificate stays in use. */
    @Override
    public void dispose() {
        loop.dispose();
        renewals.tryEmitComplete();
    }

    @Override
    public boolean isDisposed() {
        return loop.isDisposed();
    }
}
