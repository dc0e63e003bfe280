package dev.inlay.internal.actor.typed;

import dev.inlay.actor.ActorClient;
import dev.inlay.actor.ActorKey;
import dev.inlay.internal.actor.ActiveActors;
import dev.inlay.internal.actor.ActorHost;
import dev.inlay.internal.actor.ActorHosting;
import dev.inlay.internal.actor.ActorMoves;
import dev.inlay.internal.actor.ActorRouter;
import dev.inlay.internal.actor.ActorStates;
import dev.inlay.internal.actor.ActorTrigger;
import dev.inlay.internal.actor.Actors;
import dev.inlay.internal.actor.DisabledPlacement;
import dev.inlay.internal.actor.Eviction;
import dev.inlay.internal.actor.FenceUpkeep;
import dev.inlay.internal.actor.ReservedActors;
import dev.inlay.internal.block.BlockContext;
import dev.inlay.internal.block.BlockInstance;
import dev.inlay.internal.block.BlockManifests;
import dev.inlay.internal.block.BuildingBlock;
import dev.inlay.internal.block.NoSettings;
import dev.inlay.internal.json.CheckedCodec;
import dev.inlay.internal.placement.Placement;
import dev.inlay.internal.schedule.DueJob;
import dev.inlay.internal.schedule.JobTarget;
import dev.inlay.internal.state.ActorStateAccess;
import dev.inlay.internal.state.ActorStore;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.publisher.Mono;

/** The building block for actors. */
public final class ActorBlock implements BuildingBlock<NoSettings> {

    /** How long calls may continue while placement restarts. One that calls another actor waits until placement is back. */
    private static final Duration RESTART_DRAIN_TIMEOUT = Duration.ofMinutes(2);

    /** How long the last host of its types waits for placement when it stops. Well below the default grace period. */
    private static final Duration WITHDRAWAL_TIMEOUT = Duration.ofSeconds(2);

    @Override
    public List<Class<?>> applicationClients() {
        return List.of(ActorClient.class);
    }

    @Override
    public NoSettings read(BlockManifests manifests) {
        return NoSettings.INSTANCE;
    }

    @Override
    public BlockInstance<NoSettings> create(BlockContext context, NoSettings settings) {
        return new Instance(context);
    }

    private static final class Instance implements BlockInstance<NoSettings> {

        private final BlockContext context;
        private final Placement placement;
        private final ActorHosting hosting;
        private final ActiveActors active;
        private final ActorRouter router;
        private final Actors client;
        private final ReservedActors reserved;
        private final Disposable.Swap handOver = Disposables.swap();
        private volatile boolean isHandedOver;
        private final FenceUpkeep fences;

        Instance(BlockContext context) {
            this.context = context;
            Placement configured = context.actors().placement();
            this.placement = configured == null ? DisabledPlacement.INSTANCE : configured;
            ActorStates states = new ActorStates(
                    context.app(),
                    new ActorStateAccess(
                            new ActorStore(
                                    context.components(), context.actors().defaultStore()),
                            context.components(),
                            context.policies(),
                            context.telemetry()),
                    placement.isShared());
            this.hosting = new ActorHosting(context, placement, states::isConfigured, this::remind);
            this.active = new ActiveActors(
                    hosting::find,
                    context.telemetry().actorListener(),
                    hosting.placementTimeout(),
                    Eviction.defaultBudget(),
                    context.time());
            placement.onMove(new ActorMoves(placement, hosting, active, context.time()));
            placement.onRestart(this::deactivateAfterCalls);
            this.fences = new FenceUpkeep(active, states, context.time());
            this.router = new ActorRouter(
                    placement,
                    active,
                    context.actors().remote(),
                    context.policies(),
                    context.telemetry(),
                    () -> placement.isShared() || !hosting.isStarted(),
                    this::ownAppId,
                    context.time());
            this.client = new Actors(
                    context.app(), placement, hosting, active, router, states, context.scheduler(), context.time());
            this.reserved = new ReservedActors(context.app(), placement, active, router, states);
        }

        private @Nullable String ownAppId(String type) {
            return hosting.canHost(type) ? context.app().appId() : null;
        }

        private Mono<Void> remind(DueJob job) {
            JobTarget.Actor target = (JobTarget.Actor) job.key().target();
            ActorTrigger reminder = ActorTrigger.reminder(job.key().name(), job.data());
            return router.remind(new ActorKey(target.type(), target.id()), reminder)
                    .flatMap(result -> result == ActorHost.TriggerResult.CANCEL && !job.isRetry()
                            ? context.scheduler().delete(job.key())
                            : Mono.empty());
        }

        @Override
        public List<Object> clients() {
            return List.of(
                    ActorClients.of(client, CheckedCodec.ofMessages(context.json())),
                    client,
                    hosting,
                    router,
                    reserved);
        }

        /** The manifests may have another state store now, or none. */
        @Override
        public void reload(NoSettings settings) {
            hosting.announce().subscribe();
        }

        @Override
        public void portOpened() {
            placement.start(context.actors().self().get());
        }

        @Override
        public Mono<Void> startInbound() {
            fences.start();
            return hosting.start();
        }

        private void deactivateAfterCalls() {
            active.deactivateAll(RESTART_DRAIN_TIMEOUT);
        }

        @Override
        public Mono<Void> stopInbound() {
            return hosting.stop().then(active.ended());
        }

        /** Without another host, the actors stay until one appears: requests, events and jobs in progress may call them. */
        @Override
        public Mono<Void> drainInbound() {
            if (placement.hasOtherHosts(hosting.available())) {
                isHandedOver = true;
                return stopInbound();
            }
            if (placement.isShared()) {
                handOver.update(awaitOtherHosts().then(hosting.stop()).subscribe());
            }
            return Mono.empty();
        }

        private Mono<Void> awaitOtherHosts() {
            return Mono.defer(() -> {
                Mono<Void> next = placement.nextChange();
                return placement.hasOtherHosts(hosting.available()) ? Mono.empty() : next.then(awaitOtherHosts());
            });
        }

        /** The drain timeout does not apply to the calls in progress, because no other instance waits for their actors. */
        @Override
        public Mono<Void> endInbound() {
            handOver.dispose();
            return isHandedOver ? Mono.empty() : active.callsEnded().then(Mono.defer(this::withdraw));
        }

        /** Also waits for the methods whose calls were cancelled earlier, at their drain timeout. */
        @Override
        public Mono<Void> abortInbound() {
            // Or a call that waits would activate its actor again. Placement may be what has used up the time.
            return active.cancelInProcess(() -> hosting.stop().onErrorComplete().subscribe())
                    .then(hosting.methodsEnded());
        }

        /** Placement may be waiting for a slow instance. That must not use up the time for deactivations and components. */
        private Mono<Void> withdraw() {
            return hosting.stop()
                    .timeout(
                            WITHDRAWAL_TIMEOUT,
                            active.deactivateAll(),
                            context.time().scheduler())
                    .then(active.ended());
        }

        @Override
        public Mono<Void> reset() {
            return active.deactivateAll();
        }

        @Override
        public Mono<Void> close() {
            fences.close();
            return placement.close().doFinally(end -> active.close());
        }
    }
}
