package dev.inlay.peer;

import com.google.protobuf.ByteString;
import com.google.protobuf.Empty;
import dev.inlay.error.ErrorMessages;
import dev.inlay.error.InlayException;
import dev.inlay.identity.SpiffeId;
import dev.inlay.internal.actor.InternalActorTypes;
import dev.inlay.message.InvokeRequest;
import dev.inlay.message.InvokeResponse;
import dev.inlay.message.MessageBody;
import dev.inlay.peer.internal.ActorStatusException;
import dev.inlay.peer.internal.FlowControlledResponses;
import dev.inlay.peer.internal.RuntimeActorCalls;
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
        InvokeRequest request = actorRequest(envelope, caller);
        if (request != null) {
            Actor actor = envelope.getActor();
            respond(
                    actors.invoke(actor.getActorType(), actor.getActorId(), request)
                            .flatMap(this::toMessage),
                    ServiceInvocationService::actorFailure,
                    caller);
        }
    }

    @Override
    public void callActorStream(InternalInvokeRequest envelope, StreamObserver<InternalInvokeResponse> caller) {
        if (!(actors instanceof RuntimeActorCalls runtime)) {
            super.callActorStream(envelope, caller);
            return;
        }
        InvokeRequest request = actorRequest(envelope, caller);
        if (request != null) {
            Actor actor = envelope.getActor();
            FlowControlledResponses.send(
                    runtime.stream(actor.getActorType(), actor.getActorId(), request)
                            .concatMap(this::toMessage, 0),
                    caller,
                    error -> actorFailure(error).asRuntimeException());
        }
    }

    /** Null if the call has been rejected. */
    private @Nullable InvokeRequest actorRequest(InternalInvokeRequest envelope, StreamObserver<?> caller) {
        if (!envelope.hasMessage() || !envelope.hasActor()) {
            caller.onError(Status.INVALID_ARGUMENT
                    .withDescription("the request has no message or no actor")
                    .asRuntimeException());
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
        ActorReminder due = new ActorReminder(
                reminder.getActorType(),
                reminder.getActorId(),
                reminder.getName(),
                reminder.getData().getTypeUrl(),
                reminder.getData().getValue().toByteArray());
        Mono<Void> delivered = actors instanceof RuntimeActorCalls runtime
                ? runtime.remind(due, AccessControlInterceptor.callerApp())
                : actors.remind(due);
        respond(delivered.thenReturn(Empty.getDefaultInstance()), ServiceInvocationService::actorFailure, caller);
    }

    /** Dapr's instances recognize some failures by their texts. */
    private static Status actorFailure(Throwable error) {
        if (error.getCause() instanceof ActorStatusException refused) {
            return refused.status();
        }
        Status status = error instanceof InlayException known
                ? Status.fromCodeValue(known.grpcStatus().number())
                : Status.INTERNAL;
        return status.withDescription(ErrorMessages.of(error));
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
