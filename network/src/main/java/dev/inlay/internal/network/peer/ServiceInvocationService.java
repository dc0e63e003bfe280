package dev.inlay.internal.network.peer;

import com.google.protobuf.ByteString;
import com.google.protobuf.Empty;
import dev.inlay.internal.identity.SpiffeId;
import dev.inlay.internal.peer.ActorReminder;
import dev.inlay.internal.peer.ActorStatusException;
import dev.inlay.internal.peer.CallerHeaders;
import dev.inlay.internal.peer.IncomingActorCalls;
import dev.inlay.internal.peer.ResponseEnvelope;
import dev.inlay.internal.peer.RuntimeActorCalls;
import dev.inlay.internal.placement.InternalActorTypes;
import dev.inlay.message.InvokeRequest;
import dev.inlay.message.InvokeResponse;
import dev.inlay.message.MessageBody;
import dev.inlay.protocol.internal.peer.Actor;
import dev.inlay.protocol.internal.peer.InternalInvokeRequest;
import dev.inlay.protocol.internal.peer.InternalInvokeRequestStream;
import dev.inlay.protocol.internal.peer.InternalInvokeResponse;
import dev.inlay.protocol.internal.peer.InternalInvokeResponseStream;
import dev.inlay.protocol.internal.peer.Reminder;
import dev.inlay.protocol.internal.peer.ServiceInvocationGrpc;
import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import reactor.core.Disposable;
import reactor.core.publisher.Mono;

/** The gRPC service for calls from other instances. */
final class ServiceInvocationService extends ServiceInvocationGrpc.ServiceInvocationImplBase {

    private static final Status INCOMPLETE_ACTOR_CALL =
            Status.INVALID_ARGUMENT.withDescription("the request has no message or no actor");

    private static final Status OTHER_NAMESPACE =
            Status.PERMISSION_DENIED.withDescription("actors cannot be called from another namespace");

    private final LocalApplication application;
    private final IncomingActorCalls actors;
    private final int maxBodySize;

    ServiceInvocationService(LocalApplication application, IncomingActorCalls actors, int maxBodySize) {
        this.application = application;
        this.actors = actors;
        this.maxBodySize = maxBodySize;
    }

    @Override
    public StreamObserver<InternalInvokeRequestStream> callLocalStream(
            StreamObserver<InternalInvokeResponseStream> caller) {
        ServerCallStreamObserver<InternalInvokeResponseStream> stream =
                (ServerCallStreamObserver<InternalInvokeResponseStream>) caller;
        return IncomingCall.start(application, AccessControlInterceptor.caller(), stream);
    }

    @Override
    public void callLocal(InternalInvokeRequest envelope, StreamObserver<InternalInvokeResponse> caller) {
        if (!envelope.hasMessage()) {
            caller.onError(Status.INVALID_ARGUMENT
                    .withDescription("parsing InternalInvokeRequest error: Message is nil")
                    .asRuntimeException());
            return;
        }
        ByteString data = envelope.getMessage().getData().getValue();
        InvokeRequest request;
        try {
            request =
                    application.accept(AccessControlInterceptor.caller(), envelope, MessageBody.of(data.toByteArray()));
        } catch (RejectedCallException rejected) {
            caller.onError(rejected.status().asRuntimeException());
            return;
        }
        respond(application.invoke(request).flatMap(this::toMessage), LocalApplication::failure, caller);
    }

    @Override
    public void callActor(InternalInvokeRequest envelope, StreamObserver<InternalInvokeResponse> caller) {
        respond(invokeActor(envelope), ServiceInvocationService::actorFailure, caller);
    }

    /** Must be called in the gRPC context of the call. */
    Mono<InternalInvokeResponse> invokeActor(InternalInvokeRequest envelope) {
        if (isFromOtherNamespace()) {
            return Mono.error(new RejectedCallException(OTHER_NAMESPACE));
        }
        InvokeRequest request = actorRequest(envelope);
        Actor actor = envelope.getActor();
        return request == null
                ? Mono.error(new RejectedCallException(INCOMPLETE_ACTOR_CALL))
                : actors.invoke(actor.getActorType(), actor.getActorId(), request)
                        .flatMap(this::toMessage);
    }

    @Override
    public void callActorStream(InternalInvokeRequest envelope, StreamObserver<InternalInvokeResponse> caller) {
        if (!(actors instanceof RuntimeActorCalls runtime)) {
            super.callActorStream(envelope, caller);
            return;
        }
        InvokeRequest request = actorRequest(envelope);
        if (isFromOtherNamespace()) {
            caller.onError(OTHER_NAMESPACE.asRuntimeException());
        } else if (request == null) {
            caller.onError(INCOMPLETE_ACTOR_CALL.asRuntimeException());
        } else {
            Actor actor = envelope.getActor();
            FlowControlledResponses.send(
                    runtime.stream(actor.getActorType(), actor.getActorId(), request)
                            .concatMap(this::toMessage, 0),
                    caller,
                    error -> actorFailure(error).asRuntimeException());
        }
    }

    /** Access control does not apply to actors, so the namespace is their only boundary. */
    private boolean isFromOtherNamespace() {
        SpiffeId caller = AccessControlInterceptor.caller();
        return caller != null && !caller.namespace().equals(application.app().namespaceOrDefault());
    }

    /** Null if the envelope is incomplete. */
    private @Nullable InvokeRequest actorRequest(InternalInvokeRequest envelope) {
        if (!envelope.hasMessage() || !envelope.hasActor()) {
            return null;
        }
        ByteString data = envelope.getMessage().getData().getValue();
        SpiffeId identity = AccessControlInterceptor.caller();
        InvokeRequest request = application.authenticated(identity, envelope, MessageBody.of(data.toByteArray()));
        // The access policies of workflows must not believe what a caller says about itself.
        return identity == null
                        && InternalActorTypes.contains(envelope.getActor().getActorType())
                ? request.withHeaders(CallerHeaders.removeFrom(request.headers()))
                : request;
    }

    @Override
    public void callActorReminder(Reminder reminder, StreamObserver<Empty> caller) {
        respond(remindActor(reminder), ServiceInvocationService::actorFailure, caller);
    }

    /** Must be called in the gRPC context of the call. */
    Mono<Empty> remindActor(Reminder reminder) {
        if (isFromOtherNamespace()) {
            return Mono.error(new RejectedCallException(OTHER_NAMESPACE));
        }
        ActorReminder due = ActorReminder.of(reminder);
        Mono<Void> delivered = actors instanceof RuntimeActorCalls runtime
                ? runtime.remind(due, AccessControlInterceptor.callerApp())
                : actors.remind(due);
        return delivered.thenReturn(Empty.getDefaultInstance());
    }

    static Status actorFailure(Throwable error) {
        if (error instanceof RejectedCallException rejected) {
            return rejected.status();
        }
        ActorStatusException failure = ActorStatusException.of(error);
        return Status.fromCodeValue(failure.code().number()).withDescription(failure.getMessage());
    }

    private static <T> void respond(Mono<T> call, Function<Throwable, Status> failure, StreamObserver<T> caller) {
        Disposable running = call.subscribe(
                message -> {
                    caller.onNext(message);
                    caller.onCompleted();
                },
                error -> caller.onError(failure.apply(error).asRuntimeException()));
        ((ServerCallStreamObserver<T>) caller).setOnCancelHandler(running::dispose);
    }

    private Mono<InternalInvokeResponse> toMessage(InvokeResponse response) {
        return response.body().toBytes(maxBodySize).map(bytes -> ResponseEnvelope.withData(response, bytes));
    }
}
