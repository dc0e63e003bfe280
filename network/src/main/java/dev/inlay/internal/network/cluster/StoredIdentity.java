package dev.inlay.internal.network.cluster;

import dev.inlay.internal.cluster.Authority;
import dev.inlay.internal.cluster.Cluster;
import dev.inlay.internal.cluster.ClusterStore;
import dev.inlay.internal.identity.Pem;
import dev.inlay.internal.identity.SpiffeId;
import dev.inlay.internal.identity.Svid;
import dev.inlay.internal.network.identity.TrustAnchors;
import dev.inlay.internal.network.identity.WorkloadIdentity;
import dev.inlay.internal.support.ErrorMessages;
import dev.inlay.time.TimeSource;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.core.scheduler.Scheduler;
import reactor.util.retry.Retry;

/**
 * An identity that a member issues itself, with the authority in the cluster's database.
 *
 * <p>The database decides: members adopt the authority that it has, and whoever finds none creates one. So a document that was lost and one
 * that an operator has deleted are the same case. The first member that finds the authority a day old replaces it.
 * While the database is unavailable, the last authority applies, and renews the certificate.
 *
 * <p>Thread-safe: the checks follow one another.
 */
final class StoredIdentity implements WorkloadIdentity {

    private static final Logger LOG = LoggerFactory.getLogger(Cluster.class);

    static final Duration CHECK_INTERVAL = Duration.ofSeconds(5);

    /** Limits the queries that strangers can cause by connecting. */
    private static final Duration MIN_CHECK_INTERVAL = Duration.ofMillis(250);

    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final Duration RENEWAL = Duration.ofHours(1);
    /** How long the key in a backup of the database is of use. Above the difference that the clocks of members may have. */
    static final Duration ROTATION = Duration.ofDays(1);

    private static final int START_RETRIES = 2;
    private static final int MAX_RETIRED = 16;

    private final SpiffeId id;
    private final TimeSource time;
    private final Scheduler blocking;
    private final Sinks.Many<Svid> renewals = Sinks.many().multicast().directBestEffort();
    private final Sinks.Many<TrustAnchors> replacements =
            Sinks.many().multicast().directBestEffort();
    private final Disposable.Swap checks = Disposables.swap();

    /** Documents that were replaced. A failover or a backup can bring one back, whose key may have leaked. */
    private final Deque<String> retired = new ArrayDeque<>();

    private volatile Sinks.Empty<Void> handshake = Sinks.empty();
    private volatile @Nullable Keys keys;
    private volatile boolean isFailing;
    private volatile Instant rotationDue = Instant.MAX;

    private record Keys(String document, Authority authority, TrustAnchors anchors, Svid svid, Instant issued) {

        @Override
        public String toString() {
            return svid.toString();
        }
    }

    /** @param blocking generates keys */
    StoredIdentity(SpiffeId id, TimeSource time, Scheduler blocking) {
        this.id = id;
        this.time = time;
        this.blocking = blocking;
    }

    /** Completes when there is a certificate, and keeps it current until {@link #close}. */
    Mono<Void> start(ClusterStore store) {
        return check(store)
                .retryWhen(Retry.fixedDelay(START_RETRIES, MIN_CHECK_INTERVAL)
                        .scheduler(time.scheduler())
                        .onRetryExhaustedThrow((spec, last) -> last.failure()))
                .doOnSuccess(done -> checks.update(
                        nextCheck().then(checkAndRenew(store)).repeat().subscribe()));
    }

    /** A handshake fails if one side has missed a new authority, so both look for one before the call is retried. */
    private Mono<?> nextCheck() {
        return Mono.delay(MIN_CHECK_INTERVAL, time.scheduler())
                .then(Mono.defer(() -> handshake.asMono()))
                .timeout(CHECK_INTERVAL, Mono.empty(), time.scheduler())
                .doOnSuccess(due -> handshake = Sinks.empty());
    }

    private Mono<Void> checkAndRenew(ClusterStore store) {
        return check(store)
                .doOnSuccess(done -> isFailing = false)
                .onErrorResume(error -> {
                    if (!isFailing) {
                        isFailing = true;
                        LOG.warn("The present keys of the cluster stay in use: {}", ErrorMessages.of(error));
                    }
                    return Mono.empty();
                })
                .then(Mono.<Void>fromRunnable(this::renewIfDue).subscribeOn(blocking))
                .onErrorComplete();
    }

    private Mono<Void> check(ClusterStore store) {
        return call(Mono.defer(() -> store.document(AuthorityDocument.NAME)), "")
                .flatMap(found -> found.isEmpty() || retired.contains(found) || isDueForRotation(found)
                        ? replace(store, found)
                        : Mono.just(found))
                .doOnNext(this::adopt)
                .then();
    }

    private boolean isDueForRotation(String document) {
        return !time.now().isBefore(rotationDue) && keys().document.equals(document);
    }

    private Mono<String> replace(ClusterStore store, String found) {
        String created = AuthorityDocument.write(Authority.create(), time.now());
        return call(Mono.defer(() -> store.replaceDocument(AuthorityDocument.NAME, found, created)), found + created)
                .filter(stored -> !stored.isEmpty() && !retired.contains(stored))
                .switchIfEmpty(
                        Mono.error(() -> new IllegalStateException("the database has not kept the cluster's keys")));
    }

    private Mono<String> call(Mono<String> query, String documents) {
        return query.defaultIfEmpty("")
                .timeout(TIMEOUT, time.scheduler())
                .onErrorMap(error -> AuthorityDocument.withoutKeys(error, documents))
                .publishOn(blocking);
    }

    private void adopt(String document) {
        Keys previous = keys;
        if (previous != null && previous.document.equals(document)) {
            return;
        }
        Authority authority = AuthorityDocument.read(document);
        TrustAnchors anchors = TrustAnchors.of(Pem.of(List.of(authority.certificate())), "the cluster's authority");
        Instant end = AuthorityDocument.created(document).plus(ROTATION);
        issue(document, authority, anchors);
        // Not at once, so that members whose clocks differ by days cannot replace each other's keys in a loop.
        rotationDue = Collections.max(List.of(end, time.now().plus(RENEWAL)));
        if (previous != null) {
            if (retired.size() == MAX_RETIRED) {
                retired.removeFirst();
            }
            retired.addLast(previous.document);
            LOG.info("The cluster has new keys, of {}", authority);
            replacements.tryEmitNext(anchors);
        }
    }

    /** Also after the clock was set back. */
    private void renewIfDue() {
        Keys present = keys();
        if (Duration.between(present.issued, time.now()).abs().compareTo(RENEWAL) >= 0) {
            issue(present.document, present.authority, present.anchors);
        }
    }

    private void issue(String document, Authority authority, TrustAnchors anchors) {
        Instant now = time.now();
        Svid svid = authority.issue(id, now);
        try {
            svid.certificate().verify(authority.certificate().getPublicKey());
        } catch (GeneralSecurityException keyOfAnother) {
            throw AuthorityDocument.damaged();
        }
        keys = new Keys(document, authority, anchors, svid, now);
        renewals.tryEmitNext(svid);
    }

    private Keys keys() {
        Keys present = keys;
        if (present == null) {
            throw new IllegalStateException("this instance has not joined its cluster yet");
        }
        return present;
    }

    /** Each handshake asks for the certificate, the anchors, or both. */
    private Keys keysForHandshake() {
        handshake.tryEmitEmpty();
        return keys();
    }

    @Override
    public Svid current() {
        return keysForHandshake().svid;
    }

    @Override
    public TrustAnchors anchors() {
        return keysForHandshake().anchors;
    }

    @Override
    public Flux<Svid> renewals() {
        return renewals.asFlux();
    }

    /** Emits when another authority has taken the place of the last. */
    Flux<TrustAnchors> replacements() {
        return replacements.asFlux();
    }

    void close() {
        checks.dispose();
    }
}
