package dev.inlay.spring.internal.actuator;

import dev.inlay.InlayRuntime;
import dev.inlay.component.ComponentStatus;
import dev.inlay.component.ComponentStatus.State;
import dev.inlay.error.InlayException;
import dev.inlay.internal.boot.ManagedRuntime;
import dev.inlay.internal.cluster.ClusterStatus;
import dev.inlay.spring.internal.outbox.Outbox;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/**
 * Checks the current components of the runtime. A component is up if its backing service responds in time, and unknown if
 * the application was started without the component. The details contain the messages of {@link InlayException}s only,
 * because messages of other exceptions may contain secrets.
 *
 * <p>The outbox is listed like a component. It stays up while a broker is down, because events wait in it. Without its tables
 * or its database it is unknown and not down, because an application that never publishes in a transaction needs no table.
 *
 * <p>The component of a cluster is also down while this instance is no member. Without a cluster, its name is listed while a second instance
 * uses the same store. That entry is up, because each rolling deployment has two instances for a while. Thread-safe.
 */
public final class ComponentHealthCheck {

    /** The name of the cluster's component; not one that an application is likely to have given to its own. */
    public static final String CLUSTER = "inlay-cluster";

    private static final String OUTBOX = "outbox";

    private final InlayRuntime runtime;
    private final Duration timeout;
    private final TimeSource time;
    private final Supplier<Stream<Outbox>> outbox;

    /**
     * @param timeout the maximum time to wait for a response of a backing service
     * @param outbox the outbox, if the application uses it
     */
    public ComponentHealthCheck(
            InlayRuntime runtime, Duration timeout, TimeSource time, Supplier<Stream<Outbox>> outbox) {
        this.runtime = runtime;
        this.timeout = timeout;
        this.time = time;
        this.outbox = outbox;
    }

    /** Returns the names of the components. They may be added and removed at runtime. */
    public Stream<String> components() {
        return Stream.of(
                        runtime.components().stream().map(ComponentStatus::name),
                        outbox.get().map(used -> OUTBOX),
                        Stream.ofNullable(ManagedRuntime.of(runtime).secondInstanceWarning())
                                .map(warning -> CLUSTER))
                .flatMap(Function.identity())
                .distinct();
    }

    /** Checks a component. Completes with a result in any case. */
    public Mono<ComponentHealth> check(String component) {
        if (component.equals(CLUSTER)) {
            return Mono.defer(this::checkCluster);
        }
        return Mono.justOrEmpty(
                        outbox.get().filter(used -> component.equals(OUTBOX)).findAny())
                .map(ComponentHealthCheck::health)
                .switchIfEmpty(Mono.defer(() -> checkComponent(component)));
    }

    private Mono<ComponentHealth> checkCluster() {
        boolean hasComponent =
                runtime.components().stream().anyMatch(status -> status.name().equals(CLUSTER));
        return (hasComponent ? checkComponent(CLUSTER) : Mono.just(new ComponentHealth("UP", Map.of())))
                .map(this::withMembership);
    }

    private ComponentHealth withMembership(ComponentHealth store) {
        Map<String, Object> details = new LinkedHashMap<>(store.details());
        String warning = ManagedRuntime.of(runtime).secondInstanceWarning();
        if (warning != null) {
            details.put("warning", warning);
        }
        ClusterStatus cluster = ManagedRuntime.of(runtime).clusterStatus();
        if (cluster == null) {
            return new ComponentHealth(store.status(), details);
        }
        details.put("hasLease", cluster.hasLease());
        if (!cluster.hasLease()) {
            details.put("secondsWithoutLease", cluster.timeWithoutLease().toSeconds());
        }
        // Stays up: all but actors works, and without a network between instances a new one would never become healthy.
        if (cluster.warning() != null) {
            details.put("warning", cluster.warning());
        }
        details.put("members", cluster.members().size());
        // The log says so only once, and a firewall that was closed by mistake has no other sign than slower calls.
        long calledThroughDatabase = cluster.members().stream()
                .filter(ClusterStatus.Member::isCalledThroughDatabase)
                .count();
        if (calledThroughDatabase > 0) {
            details.put("membersCalledThroughDatabase", calledThroughDatabase);
        }
        String problem = cluster.problem();
        if (problem != null) {
            details.put("problem", problem);
        }
        return new ComponentHealth(cluster.hasLease() && problem == null ? store.status() : "DOWN", details);
    }

    private static ComponentHealth health(Outbox outbox) {
        Map<String, Object> details = new LinkedHashMap<>();
        details.put("waiting", outbox.waiting());
        details.put("lagSeconds", outbox.lag().toSeconds());
        details.put("rejected", outbox.rejected());
        String problem = outbox.problem();
        if (problem != null) {
            details.put("problem", problem);
        }
        return new ComponentHealth(problem == null ? "UP" : "UNKNOWN", details);
    }

    private Mono<ComponentHealth> checkComponent(String component) {
        return Mono.defer(() -> runtime.ping(component))
                .timeout(timeout, time.scheduler())
                .then(Mono.fromSupplier(() -> health(component, null)))
                .onErrorResume(error -> Mono.fromSupplier(() -> health(component, error)));
    }

    private ComponentHealth health(String component, @Nullable Throwable error) {
        ComponentStatus status = runtime.components().stream()
                .filter(candidate -> candidate.name().equals(component))
                .findFirst()
                .orElse(null);
        Map<String, Object> details = new LinkedHashMap<>();
        if (status != null) {
            details.put("component", status.displayName());
            details.put("state", status.state());
        }
        if (error != null) {
            details.put("error", describe(error));
            // An optional component that failed to initialize does not set the application to down.
            return new ComponentHealth(status != null && status.state() == State.FAILED ? "UNKNOWN" : "DOWN", details);
        }
        if (status != null && status.problem() != null) {
            // The component works; an update was invalid, for example.
            details.put("problem", status.problem());
        }
        return new ComponentHealth("UP", details);
    }

    private String describe(Throwable error) {
        if (error instanceof TimeoutException) {
            return "no response within inlay.health-timeout, " + timeout.toMillis() + " ms";
        }
        return error instanceof InlayException
                ? String.valueOf(error.getMessage())
                : error.getClass().getName();
    }
}
