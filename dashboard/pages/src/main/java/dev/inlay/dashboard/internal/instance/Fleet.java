package dev.inlay.dashboard.internal.instance;

import dev.inlay.dashboard.internal.instance.InstanceState.Health;
import dev.inlay.dashboard.internal.traffic.TrafficWindow;
import dev.inlay.time.TimeSource;
import java.net.SocketTimeoutException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/** All instances and their latest states. Thread-safe. */
public final class Fleet {

    private static final int CONCURRENT_REQUESTS = 32;

    private final Supplier<List<Instance>> instances;
    private final RuntimeApi api;
    private final TimeSource time;

    /** By {@link Instance#key()}. */
    private final Map<String, Known> known = new ConcurrentHashMap<>();

    private volatile List<InstanceState> states = List.of();

    /** What is remembered of an instance between two refreshes. Used by one refresh at a time. */
    private static final class Known {
        private final TrafficWindow traffic;
        private @Nullable InstanceMetadata metadata;
        private boolean hasOpenedPort;

        Known(Instance instance) {
            traffic = new TrafficWindow(instance.appId());
        }

        InstanceState state(Instance instance, Health health, long time) {
            return new InstanceState(
                    instance,
                    health,
                    hasOpenedPort,
                    metadata,
                    traffic.edges(time),
                    traffic.policies(time),
                    traffic.topics(time),
                    traffic.slots());
        }
    }

    /** @param instances returns the running instances; may block */
    public Fleet(Supplier<List<Instance>> instances, RuntimeApi api, TimeSource time) {
        this.instances = instances;
        this.api = api;
        this.time = time;
    }

    /** The latest states of the instances in some namespaces, in the order of the app ids. */
    public List<InstanceState> states(Predicate<String> namespaces) {
        return AppNames.distinct(states.stream()
                .filter(state -> namespaces.test(state.instance().namespace()))
                .toList());
    }

    /**
     * Asks all instances for their state. An instance that does not answer is {@link Health#SILENT}. Must not be called
     * again before it completes.
     */
    public Mono<Void> refresh() {
        return Mono.fromSupplier(instances)
                .subscribeOn(Schedulers.boundedElastic())
                .flatMap(running -> {
                    List<String> keys = new ArrayList<>();
                    running.forEach(instance -> keys.add(instance.key()));
                    known.keySet().retainAll(keys);
                    return Flux.fromIterable(running)
                            .flatMapSequential(this::state, CONCURRENT_REQUESTS)
                            .collectList();
                })
                .doOnNext(current -> states = current)
                .then();
    }

    private Mono<InstanceState> state(Instance instance) {
        Known about = known.computeIfAbsent(instance.key(), first -> new Known(instance));
        if (instance.httpPort() == 0 && !api.isSingleApplication()) {
            return Mono.just(about.state(instance, Health.SILENT, time.nanoTime()));
        }
        Mono<Health> health = api.isReady(instance)
                .doOnNext(isReady -> about.hasOpenedPort = true)
                // A closed port refuses the connection at once.
                .doOnError(SocketTimeoutException.class, silence -> about.hasOpenedPort = true)
                .map(isReady -> isReady ? Health.READY : Health.NOT_READY);
        Mono<?> metadata = api.metadata(instance).doOnNext(answer -> about.metadata = answer);
        Mono<?> metrics = api.metrics(instance).doOnNext(text -> about.traffic.add(time.nanoTime(), text));
        // Who does not answer is not asked for more: each question would take the whole timeout.
        return health.flatMap(current ->
                        Mono.whenDelayError(metadata, metrics).onErrorComplete().thenReturn(current))
                .onErrorReturn(Health.SILENT)
                .map(current -> about.state(instance, current, time.nanoTime()));
    }
}
