package dev.inlay.component.kubernetes.internal;

import dev.inlay.component.AppIdentity;
import dev.inlay.peer.NameResolver;
import dev.inlay.peer.PeerAddress;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;
import reactor.util.retry.Retry;

/**
 * Finds applications by the headless services that Dapr's operator creates: their DNS names have the addresses of all
 * pods, which are called in turn. As with Dapr, all applications must have the same internal port.
 *
 * <p>Addresses are cached for {@link #CACHE_TIME}, the same time as in Kubernetes' DNS server. An address that failed
 * is skipped until the next query. If the DNS server does not respond, the resolver uses the old addresses for another
 * {@link #CACHE_TIME}; without old addresses it retries {@value #RETRIES} times.
 *
 * <p>If DNS returns no addresses any more, the old ones are used for {@link #OUTAGE_TIME} unless all have failed. A
 * node without connection to the API server is removed from DNS, although its pods still run.
 */
final class KubernetesNameResolver implements NameResolver {

    static final Duration CACHE_TIME = Duration.ofSeconds(5);
    static final Duration OUTAGE_TIME = Duration.ofSeconds(60);

    private static final int RETRIES = 2;
    private static final Duration FIRST_DELAY = Duration.ofMillis(100);

    /** The port that Dapr's injector gives to every pod. */
    private static final int DEFAULT_PORT = 50002;

    private final AddressTemplate template;
    private final Supplier<Dns> connect;
    private final TimeSource time;
    private final Map<String, Rotation> answers = new ConcurrentHashMap<>();
    private final Map<String, Mono<Rotation>> queries = new ConcurrentHashMap<>();
    private volatile int port = DEFAULT_PORT;
    private volatile @Nullable Dns dns;

    /** @param connect creates the DNS client; may read files */
    KubernetesNameResolver(AddressTemplate template, Supplier<Dns> connect, TimeSource time) {
        this.template = template;
        this.connect = connect;
        this.time = time;
    }

    @Override
    public Mono<Void> init() {
        return Mono.<Void>fromRunnable(() -> dns = connect.get()).subscribeOn(Schedulers.boundedElastic());
    }

    /** Stores the own port only: Kubernetes knows its pods. */
    @Override
    public Mono<Void> register(AppIdentity app, PeerAddress address) {
        return Mono.fromRunnable(() -> port = address.port());
    }

    @Override
    public Mono<List<PeerAddress>> resolve(String appId, String namespace) {
        return Mono.defer(() -> {
            AddressTemplate.Target target = target(appId, namespace);
            Rotation known = answers.get(target.host());
            Mono<Rotation> answer = known != null && time.since(known.since()).compareTo(CACHE_TIME) < 0
                    ? Mono.just(known)
                    : queries.computeIfAbsent(target.host(), this::query);
            return answer.map(rotation -> rotation.isEmpty()
                    ? List.<PeerAddress>of()
                    : List.of(new PeerAddress(rotation.next(), target.port())));
        });
    }

    /** Sends one DNS query, whose result all present callers share. */
    private Mono<Rotation> query(String host) {
        Mono<List<String>> question =
                Objects.requireNonNull(dns, "the resolver has been initialised").addresses(host);
        Rotation before = answers.get(host);
        Mono<Rotation> answer = before == null
                ? question.retryWhen(Retry.backoff(RETRIES, FIRST_DELAY)
                                .scheduler(time.scheduler())
                                .onRetryExhaustedThrow((retries, last) -> last.failure()))
                        .map(addresses -> new Rotation(addresses, time.nanoTime(), 0))
                : question.map(addresses -> addresses.isEmpty() && isOutagePossible(before)
                                ? before.stillAt(time.nanoTime())
                                : new Rotation(addresses, time.nanoTime(), before.position()))
                        .onErrorResume(error -> Mono.fromSupplier(() -> before.stillAt(time.nanoTime())));
        return answer.doOnNext(rotation -> store(host, rotation))
                .doFinally(end -> queries.remove(host))
                .cache();
    }

    private boolean isOutagePossible(Rotation before) {
        return time.since(before.seen()).compareTo(OUTAGE_TIME) < 0 && !before.hasAllFailed();
    }

    /** Removes addresses that were not used for a while. Does not store an empty result. */
    private void store(String host, Rotation rotation) {
        answers.values().removeIf(old -> time.since(old.since()).compareTo(CACHE_TIME.multipliedBy(10)) > 0);
        if (rotation.isEmpty()) {
            answers.remove(host);
        } else {
            answers.put(host, rotation);
        }
    }

    /** An empty DNS response is final, so there is no reason to ask again. */
    @Override
    public boolean isAwaitingResponses() {
        return true;
    }

    @Override
    public void forget(String appId, PeerAddress address) {
        answers.values().forEach(rotation -> rotation.failed(address.host()));
    }

    @Override
    public String describe() {
        return "nameresolution.kubernetes (" + template + ")";
    }

    @Override
    public String describe(String appId, String namespace) {
        String host = target(appId, namespace).host();
        return "nameresolution.kubernetes (" + (host.endsWith(".") ? host.substring(0, host.length() - 1) : host) + ")";
    }

    private AddressTemplate.Target target(String appId, String namespace) {
        return template.target(appId, namespace.isEmpty() ? AppIdentity.DEFAULT_NAMESPACE : namespace, port);
    }

    @Override
    public Mono<Void> close() {
        Dns open = dns;
        dns = null;
        return open == null ? Mono.empty() : open.close();
    }
}
