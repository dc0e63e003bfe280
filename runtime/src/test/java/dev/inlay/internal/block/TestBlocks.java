package dev.inlay.internal.block;

import dev.inlay.codec.JsonCodec;
import dev.inlay.component.AppIdentity;
import dev.inlay.internal.boot.BuildingBlocks;
import dev.inlay.internal.component.ComponentLookup;
import dev.inlay.internal.component.ResourceValueResolver;
import dev.inlay.internal.encryption.Keyring;
import dev.inlay.internal.health.Readiness;
import dev.inlay.internal.job.scheduler.JobSchedulers;
import dev.inlay.internal.peer.ActorReminder;
import dev.inlay.internal.peer.OutgoingActorCalls;
import dev.inlay.internal.resiliency.ResiliencyPolicies;
import dev.inlay.internal.telemetry.Telemetry;
import dev.inlay.message.InvokeRequest;
import dev.inlay.message.InvokeResponse;
import dev.inlay.peer.PeerAddress;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.util.Set;
import reactor.core.publisher.Mono;

/** Building blocks for tests. */
public final class TestBlocks {

    private TestBlocks() {}

    /** All blocks of a runtime without manifests. */
    public static BlockInstances withoutComponents(AppIdentity app, Object remote) {
        return BlockInstances.create(
                BlockSettings.defaults(BuildingBlocks.all("statestore")), context(app, ComponentLookup.none(), remote));
    }

    /** A context without policies and without an application. */
    public static BlockContext context(AppIdentity app, ComponentLookup components, Object remote) {
        return context(app, components, remote, TimeSource.system());
    }

    /** The same with another time. */
    public static BlockContext context(AppIdentity app, ComponentLookup components, Object remote, TimeSource time) {
        return new BlockContext(
                app,
                components,
                new ResourceValueResolver(app, components, name -> null),
                ResiliencyPolicies.none(),
                Telemetry.none(),
                JsonCodec.standard(),
                time,
                () -> null,
                Set.of(),
                (request, next) -> next.apply(request),
                BlockClients.of(remote),
                JobSchedulers.none(),
                new ActorServices(
                        null,
                        Duration.ofSeconds(30),
                        null,
                        new NoOtherInstances(),
                        () -> new PeerAddress("127.0.0.1", 0),
                        new Readiness()),
                4 << 20,
                Keyring.NONE);
    }

    private static final class NoOtherInstances implements OutgoingActorCalls {

        @Override
        public Mono<InvokeResponse> invoke(
                PeerAddress address, String appId, String type, String id, InvokeRequest request) {
            return Mono.error(new IllegalStateException("there is no instance at " + address));
        }

        @Override
        public Mono<Void> remind(PeerAddress address, String appId, ActorReminder reminder) {
            return Mono.error(new IllegalStateException("there is no instance at " + address));
        }
    }
}
