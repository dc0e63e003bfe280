package dev.inlay.internal.actor;

import dev.inlay.internal.app.AppChannel;
import dev.inlay.internal.app.AppConfiguration;
import dev.inlay.internal.app.ConfigurationRequest;
import dev.inlay.internal.app.InitEndpoint;
import dev.inlay.internal.block.BlockContext;
import dev.inlay.internal.health.Readiness;
import dev.inlay.internal.placement.Placement;
import dev.inlay.internal.schedule.JobHandler;
import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.Disposable;
import reactor.core.publisher.Mono;

/**
 * The actor types that this instance hosts: those that were registered, and those that the application lists at {@code
 * /dapr/config}. Types are announced to placement, and their reminders requested from the scheduler, while their actors can be
 * called. Thread-safe.
 */
public final class ActorHosting implements ActorRegistry {

    private static final Logger LOG = LoggerFactory.getLogger(ActorHosting.class);

    /** The name in Dapr's health responses. */
    private static final String READINESS = "internal-placement-service";

    private final BlockContext context;
    private final Placement placement;
    private final BooleanSupplier hasStateStore;
    private final JobHandler reminders;
    private final Map<String, HostedType> types = new ConcurrentHashMap<>();
    private @Nullable Mono<AppConfiguration> configuration;
    private Phase phase = Phase.STARTING;
    private boolean isStarted;

    /** When actors can be called. */
    private enum Phase {
        /** Only actors in this process. */
        STARTING,
        /** All actors. */
        ACTIVE,
        /** None. */
        INACTIVE
    }

    /**
     * @param hasStateStore whether there is a state store for actors; applications outside of this process need one
     * @param reminders receives due reminders of the hosted types
     */
    public ActorHosting(
            BlockContext context, Placement placement, BooleanSupplier hasStateStore, JobHandler reminders) {
        this.context = context;
        this.placement = placement;
        this.hasStateStore = hasStateStore;
        this.reminders = reminders;
    }

    @Override
    public Disposable register(Collection<ActorType> added, ActorHost host) {
        List<HostedType> registered = added.stream()
                .map(type -> placement.isShared() ? HostedTypes.limitDrain(type, placementTimeout()) : type)
                .map(type -> new HostedType(type, host))
                .toList();
        synchronized (this) {
            registered.forEach(type -> types.put(type.settings().name(), type));
        }
        announce().subscribe();
        return () -> {
            synchronized (this) {
                registered.forEach(type -> types.remove(type.settings().name(), type));
            }
            announce().subscribe();
        };
    }

    /** After how long placement, or this instance, closes the connection if a change has not been followed. */
    public Duration placementTimeout() {
        Duration configured = context.actors().placementTimeout();
        return configured.compareTo(HostedTypes.PLACEMENT_TIMEOUT) < 0 ? configured : HostedTypes.PLACEMENT_TIMEOUT;
    }

    /** The type with this name; null if this instance does not host it. */
    public @Nullable HostedType find(String name) {
        return types.get(name);
    }

    /** Whether actors of a type can be here, also while they are moving away. */
    public boolean canHost(String name) {
        HostedType type = types.get(name);
        return type != null && canHost(type);
    }

    /** Applications outside of this process keep the state of their actors in the store. */
    private boolean canHost(HostedType type) {
        return type.host().isInProcess() || hasStateStore.getAsBoolean();
    }

    /** The types whose actors can be called here. */
    public synchronized Set<String> available() {
        Set<String> available = new HashSet<>();
        types.forEach((name, type) -> {
            boolean isReady = phase == Phase.ACTIVE
                    || (phase == Phase.STARTING && type.host().isInProcess());
            if (isReady && canHost(type)) {
                available.add(name);
            }
        });
        return available;
    }

    /** See {@link ActorHost#methodsEnded}. */
    public Mono<Void> methodsEnded() {
        return Deactivations.forAll(types.values(), type -> type.host().methodsEnded());
    }

    /** Whether the application has been asked for its actor types. */
    public synchronized boolean isStarted() {
        return isStarted;
    }

    /** Updates placement and scheduler. Completes when all instances know the types. */
    public Mono<Void> announce() {
        return Mono.defer(() -> {
            Set<String> available = available();
            // Without placement they would fail, and use up their attempts.
            Set<String> reminded = placement == DisabledPlacement.INSTANCE ? Set.of() : available;
            return Mono.when(
                    placement.host(available),
                    // Second, because a reminder that is due would find no host, and wait for its back-off.
                    Mono.fromRunnable(() -> context.scheduler().deliverReminders(reminded, reminders)),
                    // Another thread may have announced newer types in the meantime, which must not be lost.
                    Mono.defer(() -> available().equals(available) ? Mono.empty() : announce()));
        });
    }

    /** Makes all actors available. Does not wait for placement. */
    public Mono<Void> start() {
        return application()
                .doOnNext(loaded -> {
                    List<ActorType> listed = HostedTypes.of(loaded);
                    boolean isFirst;
                    synchronized (this) {
                        phase = Phase.ACTIVE;
                        isFirst = !isStarted;
                        isStarted = true;
                    }
                    if (listed.isEmpty()) {
                        announce().subscribe();
                    } else {
                        registerApplication(listed);
                    }
                    if (isFirst && placement.isShared() && !available().isEmpty()) {
                        Readiness.Part actors =
                                context.actors().readiness().part(READINESS).waitingFor("the placement service");
                        awaitPlacement().subscribe(null, null, actors::ready);
                    }
                })
                .then();
    }

    private void registerApplication(List<ActorType> listed) {
        if (placement == DisabledPlacement.INSTANCE) {
            LOG.warn(
                    "The application has actors, but there is no placement address. They are not hosted"
                            + " (cure: --placement-host-address with the address of the service, or local for a single instance)");
        } else if (!hasStateStore.getAsBoolean()) {
            LOG.warn(
                    "The application has actors, but no state store has actorStateStore: \"true\". They are not hosted.");
        }
        register(
                listed,
                new AppActorHost(context.app().appId(), context.application(), context.json(), context.maxBodySize()));
    }

    private Mono<Void> awaitPlacement() {
        return Mono.defer(() -> {
            Mono<Void> next = placement.nextChange();
            return placement.isHosting(available()) ? Mono.empty() : next.then(awaitPlacement());
        });
    }

    /** The configuration of the application, which is requested once. */
    private Mono<AppConfiguration> application() {
        return Mono.defer(() -> {
            AppChannel application = context.application().get();
            synchronized (this) {
                if (application == null || context.disabledInitEndpoints().contains(InitEndpoint.CONFIG)) {
                    return Mono.just(AppConfiguration.EMPTY);
                }
                if (configuration == null) {
                    configuration = ConfigurationRequest.send(
                                    application, context.app().appId())
                            .cache();
                }
                return configuration;
            }
        });
    }

    /** Withdraws all types. Completes when their actors have moved to other instances. */
    public Mono<Void> stop() {
        return Mono.defer(() -> {
            synchronized (this) {
                phase = Phase.INACTIVE;
            }
            return announce();
        });
    }
}
