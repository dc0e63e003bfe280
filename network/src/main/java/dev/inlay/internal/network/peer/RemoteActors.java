package dev.inlay.internal.network.peer;

import dev.inlay.codec.JsonCodec;
import dev.inlay.component.AppIdentity;
import dev.inlay.internal.network.grpc.ReactiveCalls;
import dev.inlay.internal.peer.ActorReminder;
import dev.inlay.internal.peer.OutgoingActorCalls;
import dev.inlay.internal.peer.RequestEnvelope;
import dev.inlay.internal.peer.ResponseEnvelope;
import dev.inlay.message.InvokeRequest;
import dev.inlay.message.InvokeResponse;
import dev.inlay.message.MessageBody;
import dev.inlay.peer.PeerAddress;
import dev.inlay.protocol.internal.peer.Actor;
import dev.inlay.protocol.internal.peer.Reminder;
import dev.inlay.protocol.internal.peer.ServiceInvocationGrpc;
import io.grpc.Channel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.util.Objects;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Calls actors in other instances by Dapr's {@code CallActor}, {@code CallActorStream} and {@code CallActorReminder}. */
public final class RemoteActors implements OutgoingActorCalls {

    private final AppIdentity self;
    private final PeerTransport transport;
    private final JsonCodec json;
    private final int maxBodySize;

    /** @param maxBodySize the largest body of a request, in bytes */
    public RemoteActors(AppIdentity self, PeerTransport transport, JsonCodec json, int maxBodySize) {
        this.self = self;
        this.transport = transport;
        this.json = json;
        this.maxBodySize = maxBodySize;
    }

    @Override
    public Mono<InvokeResponse> invoke(
            PeerAddress address, String appId, String type, String id, InvokeRequest request) {
        Actor actor = Actor.newBuilder().setActorType(type).setActorId(id).build();
        return request.body().toBytes(maxBodySize).defaultIfEmpty(new byte[0]).flatMap(body -> {
            InvokeRequest buffered = request.withBody(
                    MessageBody.of(body).withType(request.body().type()));
            return UnaryCall.of(
                    channel(address, appId),
                    ServiceInvocationGrpc.getCallActorMethod(),
                    RequestEnvelope.withData(buffered, body).toBuilder()
                            .setActor(actor)
                            .build(),
                    json);
        });
    }

    @Override
    public Flux<InvokeResponse> stream(
            PeerAddress address, String appId, String type, String id, InvokeRequest request) {
        byte[] body = Objects.requireNonNullElse(request.body().bufferedBytes(), new byte[0]);
        return Flux.defer(() -> ReactiveCalls.stream(
                        channel(address, appId),
                        ServiceInvocationGrpc.getCallActorStreamMethod(),
                        RequestEnvelope.withData(request, body).toBuilder()
                                .setActor(Actor.newBuilder().setActorType(type).setActorId(id))
                                .build()))
                .onBackpressureLatest()
                .onErrorMap(StatusRuntimeException.class, error -> GoStatus.toException(Status.fromThrowable(error)))
                .map(envelope -> ResponseEnvelope.read(
                        envelope,
                        MessageBody.of(
                                envelope.getMessage().getData().getValue().toByteArray()),
                        json));
    }

    @Override
    public Mono<Void> remind(PeerAddress address, String appId, ActorReminder reminder) {
        Reminder request = reminder.toMessage();
        return ReactiveCalls.unary(
                        channel(address, appId),
                        ServiceInvocationGrpc.getCallActorReminderMethod(),
                        request,
                        CallerStreams.optionsFor(request))
                .onErrorMap(StatusRuntimeException.class, error -> GoStatus.toException(Status.fromThrowable(error)))
                .then();
    }

    private Channel channel(PeerAddress address, String appId) {
        return transport.channel(address, new AppIdentity(appId, self.namespace()));
    }
}
