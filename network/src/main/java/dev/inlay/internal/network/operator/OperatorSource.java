package dev.inlay.internal.network.operator;

import dev.inlay.component.AppIdentity;
import dev.inlay.component.InvalidManifestException;
import dev.inlay.internal.component.ClusterResourceReader;
import dev.inlay.internal.component.Manifests;
import dev.inlay.internal.component.reload.ManifestSource;
import dev.inlay.internal.network.peer.GoStatus;
import dev.inlay.internal.support.ErrorMessages;
import dev.inlay.time.TimeSource;
import io.grpc.ManagedChannel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.util.retry.Retry;
import reactor.util.retry.RetryBackoffSpec;

/**
 * Reads manifests from Dapr's operator: lists them at the start and then subscribes to changes. After the first list,
 * the loss of the operator has no effect except that changes are missed; the streams are opened again in the background
 * with increasing delays.
 *
 * <p>Thread-safe and non-blocking.
 */
final class OperatorSource implements ManifestSource {

    private static final Logger LOG = LoggerFactory.getLogger(OperatorSource.class);
    private static final Logger RECONCILER = LoggerFactory.getLogger(OperatorSource.class);

    /** Dapr's timeout for the first response. */
    static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(30);

    private static final int MAX_RETRIES = 100;
    private static final Duration MIN_DELAY = Duration.ofMillis(200);
    private static final Duration MAX_DELAY = Duration.ofSeconds(3);

    /**
     * The operator registers a stream shortly after it was opened. A list that is requested after this delay misses no
     * change.
     */
    static final Duration REGISTRATION_DELAY = Duration.ofSeconds(1);

    private final String address;
    private final @Nullable String configuration;
    private final OperatorCalls calls;
    private final OperatorResources cache;
    private final OperatorConnectionLogger connectionLogger;
    private volatile String problem = "";
    private volatile @Nullable Manifests lastUsed;
    private final TimeSource time;

    /**
     * @param address the operator's address, for messages
     * @param configuration the name of the application's Configuration; null if it has none
     * @param connect creates channels to the operator
     */
    OperatorSource(
            String address,
            AppIdentity app,
            ClusterResourceReader reader,
            @Nullable String configuration,
            Supplier<ManagedChannel> connect,
            TimeSource time) {
        this.address = address;
        this.configuration = configuration;
        this.calls = new OperatorCalls(connect, app.namespaceOrDefault(), time);
        this.cache = new OperatorResources(reader, configuration);
        this.connectionLogger = new OperatorConnectionLogger(address);
        this.time = time;
    }

    private List<OperatorKind> kinds() {
        List<OperatorKind> kinds = new ArrayList<>();
        if (configuration != null) {
            kinds.add(OperatorKind.CONFIGURATION);
        }
        kinds.addAll(OperatorKind.LISTED);
        return kinds;
    }

    @Override
    public Mono<Manifests> load() {
        return Mono.defer(() -> {
            Manifests cached = cache.manifests();
            return cached == null ? firstLoad() : Mono.just(cached);
        });
    }

    /** The last failure; empty if there is none. */
    String problem() {
        return problem;
    }

    private Mono<Manifests> firstLoad() {
        FirstResponse response = new FirstResponse(time.nanoTime());
        return Flux.fromIterable(kinds())
                .concatMap(kind ->
                        withRetries(fetch(kind), response).onErrorResume(error -> failed(kind, error, response)))
                .then(Mono.fromSupplier(() -> {
                    cache.loaded();
                    return Objects.requireNonNull(cache.manifests());
                }));
    }

    /** Whether the operator has responded, and when the first request was sent. */
    private static final class FirstResponse {

        private final long startNanos;
        private volatile boolean isReceived;

        FirstResponse(long startNanos) {
            this.startNanos = startNanos;
        }
    }

    /** Retries with Dapr's limits. */
    private Mono<Void> withRetries(Mono<Void> fetch, FirstResponse response) {
        return fetch.doOnSuccess(done -> response.isReceived = true)
                .doOnError(error -> problem = GoStatus.reason(error))
                .retryWhen(backoff(MAX_RETRIES)
                        .filter(error -> OperatorCalls.isRetryable(error)
                                && (response.isReceived
                                        || time.since(response.startNanos).compareTo(CONNECT_TIMEOUT) < 0))
                        .doBeforeRetry(again -> calls.resetBackoff())
                        .onRetryExhaustedThrow((spec, last) -> last.failure()));
    }

    private Mono<Void> failed(OperatorKind kind, Throwable error, FirstResponse response) {
        if (!response.isReceived && OperatorCalls.isRetryable(error)) {
            return Mono.error(new OperatorUnavailableException(
                    "the operator at " + address + " has not responded within " + CONNECT_TIMEOUT.toSeconds() + " s: "
                            + GoStatus.reason(error)
                            + " (expected: dapr-operator of this control plane at this address; see its log)",
                    error));
        }
        String text = error instanceof InvalidManifestException ? ErrorMessages.of(error) : GoStatus.text(error);
        if (kind == OperatorKind.CONFIGURATION) {
            return Mono.error(new OperatorUnavailableException("error loading configuration: " + text, error));
        }
        if (kind.isRequired()) {
            return Mono.error(new OperatorUnavailableException("failed to load components: " + text, error));
        }
        if (kind == OperatorKind.RESILIENCY) {
            LOG.error("Resiliency resources cannot be listed and are not applied: {}", text);
        } else {
            LOG.warn("failed to load resources of kind {}: {}", kind.kind(), text);
        }
        return Mono.empty();
    }

    /** Loads the objects of a kind into the cache. */
    private Mono<Void> fetch(OperatorKind kind) {
        return Mono.defer(() -> {
            long asOf = cache.changes(kind);
            return objects(kind)
                    .filter(objects -> !cache.replace(kind, objects, asOf))
                    .flatMap(outdated -> fetch(kind));
        });
    }

    private Mono<List<byte[]>> objects(OperatorKind kind) {
        return kind == OperatorKind.CONFIGURATION && configuration != null
                ? calls.configuration(configuration).map(List::of)
                : calls.list(kind);
    }

    /** Loads all kinds again. Kinds that cannot be loaded keep their cached resources. */
    @Override
    public Mono<Manifests> read() {
        return Flux.fromIterable(kinds())
                .concatMap(kind -> fetch(kind).onErrorResume(error -> {
                    LOG.debug("resources of kind {} were not compared: {}", kind.kind(), GoStatus.reason(error));
                    return Mono.empty();
                }))
                .then(Mono.defer(() -> Mono.justOrEmpty(cache.manifests())));
    }

    @Override
    public Flux<Mono<Manifests>> changes() {
        // Subscribes to Configurations even if the application has none: operators may expect the streams of all kinds.
        List<OperatorKind> all = new ArrayList<>(OperatorKind.LISTED);
        all.add(OperatorKind.CONFIGURATION);
        return Flux.merge(Flux.fromIterable(all).map(this::follow), all.size())
                .map(changed -> Mono.defer(() -> Mono.justOrEmpty(cache.manifests())));
    }

    /** Emits an item for each change of a kind. Reconnects forever. */
    private Flux<Boolean> follow(OperatorKind kind) {
        RECONCILER.info("Starting to watch {} updates{}", kind.kind(), kind.needsRestart() ? " for SIGHUP reload" : "");
        AtomicBoolean isFirst = new AtomicBoolean(true);
        return Flux.defer(() -> {
                    boolean isReconnect = !isFirst.getAndSet(false);
                    return session(kind, isReconnect);
                })
                .doOnError(error -> {
                    if (!OperatorCalls.isEndOfStream(error)) {
                        connectionLogger.disconnected(kind, error);
                    }
                })
                .retryWhen(backoff(Long.MAX_VALUE).transientErrors(true).doBeforeRetry(again -> calls.resetBackoff()));
    }

    /**
     * One stream, until it fails.
     *
     * @param isReconnect whether changes may have been missed before it
     */
    private Flux<Boolean> session(OperatorKind kind, boolean isReconnect) {
        Flux<Boolean> events =
                calls.updates(kind).filter(event -> apply(kind, event)).map(event -> true);
        if (!isReconnect) {
            return events;
        }
        Flux<Boolean> missed = Mono.delay(REGISTRATION_DELAY, time.scheduler())
                .then(Mono.defer(() -> fetch(kind)))
                .then(Mono.fromSupplier(() -> {
                    connectionLogger.reconnected(kind);
                    return true;
                }))
                .flux();
        return Flux.merge(events, missed);
    }

    private boolean apply(OperatorKind kind, ResourceEvent event) {
        try {
            return cache.apply(kind, event);
        } catch (InvalidManifestException e) {
            LOG.error("an invalid resource from the operator is ignored: {}", ErrorMessages.of(e));
            return false;
        }
    }

    private RetryBackoffSpec backoff(long tries) {
        return Retry.backoff(tries, MIN_DELAY).maxBackoff(MAX_DELAY).jitter(0.5).scheduler(time.scheduler());
    }

    @Override
    public void setLastUsed(Manifests manifests) {
        lastUsed = manifests;
    }

    @Override
    public @Nullable Manifests lastUsed() {
        return lastUsed;
    }

    @Override
    public boolean hasIndependentResources() {
        return true;
    }

    @Override
    public String describe() {
        return "Watching manifests in the cluster";
    }

    /** Closes the connection. */
    void close() {
        calls.close();
    }
}
