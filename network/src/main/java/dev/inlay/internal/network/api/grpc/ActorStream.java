package dev.inlay.internal.network.api.grpc;

import com.google.protobuf.Duration;
import dev.inlay.actor.Actor;
import dev.inlay.internal.actor.ActorRegistry;
import dev.inlay.internal.actor.ActorType;
import dev.inlay.protocol.internal.api.DaprActorsProtos.ActorEntityConfig;
import dev.inlay.protocol.internal.api.DaprActorsProtos.ActorReentrancyConfig;
import dev.inlay.protocol.internal.api.DaprActorsProtos.SubscribeActorEventsRequestAlpha1;
import dev.inlay.protocol.internal.api.DaprActorsProtos.SubscribeActorEventsRequestInitialAlpha1;
import dev.inlay.protocol.internal.api.DaprActorsProtos.SubscribeActorEventsResponseAlpha1;
import dev.inlay.protocol.internal.api.DaprActorsProtos.SubscribeActorEventsResponseInitialAlpha1;
import io.grpc.ServerCallHandler;
import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.ServerCalls;
import io.grpc.stub.StreamObserver;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import reactor.core.Disposable;
import reactor.core.Disposables;

/**
 * One {@code SubscribeActorEventsAlpha1} call, by which an application hosts actors without listening on a port. Its actor types
 * exist as long as the call.
 */
final class ActorStream implements StreamObserver<SubscribeActorEventsRequestAlpha1> {

    private final ActorRegistry registry;
    private final boolean isAllowed;
    private final Set<ActorStream> open;
    private final ServerCallStreamObserver<SubscribeActorEventsResponseAlpha1> application;
    private final Disposable.Swap registration = Disposables.swap();
    private final AtomicBoolean isEnded = new AtomicBoolean();
    private volatile @Nullable StreamActorHost host;

    private ActorStream(
            ActorRegistry registry,
            boolean isAllowed,
            Set<ActorStream> open,
            ServerCallStreamObserver<SubscribeActorEventsResponseAlpha1> application) {
        this.registry = registry;
        this.isAllowed = isAllowed;
        this.application = application;
        this.open = open;
        open.add(this);
        application.setOnCancelHandler(this::end);
        // gRPC itself closes a call whose message cannot be read.
        application.setOnCloseHandler(this::end);
    }

    /** @param isAllowed false for an application that speaks HTTP: it hosts its actors there */
    static ServerCallHandler<SubscribeActorEventsRequestAlpha1, SubscribeActorEventsResponseAlpha1> handler(
            ActorRegistry registry, BooleanSupplier isAllowed, Set<ActorStream> open) {
        return ServerCalls.asyncBidiStreamingCall(application -> new ActorStream(
                registry, isAllowed.getAsBoolean(), open, (ServerCallStreamObserver<SubscribeActorEventsResponseAlpha1>)
                        application));
    }

    @Override
    public void onNext(SubscribeActorEventsRequestAlpha1 message) {
        StreamActorHost current = host;
        if (current != null) {
            current.respond(message);
        } else if (!isAllowed) {
            reject(Status.FAILED_PRECONDITION.withDescription(
                    "the application has an HTTP port, so its actors are called"
                            + " there (expected: a gRPC port or none)"));
        } else if (message.hasInitialRequest()) {
            StreamActorHost created = new StreamActorHost(this::send);
            host = created;
            registration.update(registry.register(types(message.getInitialRequest()), created));
            send(SubscribeActorEventsResponseAlpha1.newBuilder()
                    .setInitialResponse(SubscribeActorEventsResponseInitialAlpha1.getDefaultInstance())
                    .build());
        } else {
            reject(Status.INVALID_ARGUMENT.withDescription("the first message must be initial_request"));
        }
    }

    private void reject(Status reason) {
        if (end()) {
            application.onError(reason.asRuntimeException());
        }
    }

    /** Several actors are called at the same time, but the stream takes one message after the other. */
    private synchronized void send(SubscribeActorEventsResponseAlpha1 message) {
        if (!isEnded.get()) {
            application.onNext(message);
        }
    }

    @Override
    public void onError(Throwable cancelled) {
        end();
    }

    @Override
    public void onCompleted() {
        if (end()) {
            // The server's stop calls this beside a send.
            synchronized (this) {
                application.onCompleted();
            }
        }
    }

    /** Ends the stream because the server stops. */
    void stop() {
        try {
            onCompleted();
        } catch (IllegalStateException closedByGrpc) {
            // Its handler has not run yet.
        }
    }

    /** Returns false if the stream had ended. */
    private boolean end() {
        if (!isEnded.compareAndSet(false, true)) {
            return false;
        }
        open.remove(this);
        if (host instanceof StreamActorHost current) {
            current.close();
        }
        registration.dispose();
        return true;
    }

    private static List<ActorType> types(SubscribeActorEventsRequestInitialAlpha1 request) {
        ActorEntityConfig.Builder shared = ActorEntityConfig.newBuilder().setReentrancy(request.getReentrancy());
        if (request.hasActorIdleTimeout()) {
            shared.setActorIdleTimeout(request.getActorIdleTimeout());
        }
        List<ActorType> types = new ArrayList<>();
        for (String name : request.getEntitiesList()) {
            ActorEntityConfig settings = request.getEntitiesConfigList().stream()
                    .filter(own -> own.getEntitiesList().contains(name))
                    .findFirst()
                    .orElseGet(shared::build);
            boolean drains = !request.hasDrainRebalancedActors() || request.getDrainRebalancedActors();
            Duration drainTimeout = settings.hasDrainOngoingCallTimeout()
                    ? settings.getDrainOngoingCallTimeout()
                    : request.hasDrainOngoingCallTimeout() ? request.getDrainOngoingCallTimeout() : null;
            types.add(new ActorType(
                    name,
                    settings.hasActorIdleTimeout()
                            ? duration(settings.getActorIdleTimeout())
                            : ActorType.DEFAULT_IDLE_TIMEOUT,
                    !drains
                            ? java.time.Duration.ZERO
                            : drainTimeout == null ? ActorType.DEFAULT_DRAIN_TIMEOUT : duration(drainTimeout),
                    callDepth(settings.getReentrancy())));
        }
        return types;
    }

    private static int callDepth(ActorReentrancyConfig reentrancy) {
        if (!reentrancy.getEnabled()) {
            return 0;
        }
        return reentrancy.hasMaxStackDepth() ? reentrancy.getMaxStackDepth() : Actor.DEFAULT_MAX_CALL_DEPTH;
    }

    private static java.time.Duration duration(Duration message) {
        return java.time.Duration.ofSeconds(message.getSeconds(), message.getNanos());
    }
}
