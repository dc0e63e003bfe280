package dev.inlay.controlplane.webhook;

import dev.inlay.controlplane.process.ProcessReadiness;
import dev.inlay.internal.network.identity.TrustAnchors;
import dev.inlay.time.TimeSource;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.Disposable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;
import reactor.util.retry.Retry;

/**
 * Writes the trust anchors into the configuration of a webhook, so that the API server trusts its certificate: at the
 * start and after each change. Retries until it succeeds; the readiness condition contains the reason of a failure.
 * Thread-safe.
 */
public final class CaBundleUpdater {

    private static final Duration FIRST_RETRY = Duration.ofSeconds(1);
    private static final Duration LAST_RETRY = Duration.ofSeconds(30);

    private final String target;
    private final String scope;
    private final Consumer<String> patch;
    private final ProcessReadiness.Condition condition;
    private final boolean required;
    private final TimeSource time;
    private volatile boolean patched;

    /**
     * @param target the patched object for log lines, after "patched webhook in", such as {@code CRD
     *     "subscriptions.dapr.io"}
     * @param scope the scope of the log lines
     * @param patch receives the CA bundle, PEM in base64; may block
     * @param condition met after the first successful patch
     * @param required whether the condition waits for that; otherwise it is met after the first attempt
     */
    public CaBundleUpdater(
            String target,
            String scope,
            Consumer<String> patch,
            ProcessReadiness.Condition condition,
            boolean required,
            TimeSource time) {
        this.target = target;
        this.scope = scope;
        this.patch = patch;
        this.condition = condition;
        this.required = required;
        this.time = time;
    }

    /** Starts to update the bundle, until the result is disposed. */
    public Disposable start(TrustAnchors anchors) {
        Logger log = LoggerFactory.getLogger(scope);
        return Flux.defer(() -> Flux.just(anchors.pem()).concatWith(anchors.changes()))
                .distinctUntilChanged()
                // switchMap cancels the retries of older trust anchors, which must not overwrite newer ones.
                .switchMap(pem -> Mono.fromRunnable(() -> patch.accept(base64(pem)))
                        .subscribeOn(Schedulers.boundedElastic())
                        .doOnSuccess(done -> {
                            log.info("Successfully patched webhook in {}", target);
                            patched = true;
                            condition.met();
                        })
                        .retryWhen(Retry.backoff(Long.MAX_VALUE, FIRST_RETRY)
                                .maxBackoff(LAST_RETRY)
                                .scheduler(time.scheduler())
                                .doBeforeRetry(last -> onFailure(
                                        log, String.valueOf(last.failure().getMessage())))))
                .subscribe();
    }

    private void onFailure(Logger log, String reason) {
        if (required && !patched) {
            condition.notMet(reason);
        } else {
            log.warn("Failed to patch webhook in {}, trying again: {}", target, reason);
            condition.met();
        }
    }

    private static String base64(String pem) {
        return Base64.getEncoder().encodeToString(pem.getBytes(StandardCharsets.UTF_8));
    }
}
