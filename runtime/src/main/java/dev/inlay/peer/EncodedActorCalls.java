package dev.inlay.peer;

import dev.inlay.app.NoResponseException;
import dev.inlay.message.InvokeRequest;
import dev.inlay.message.InvokeResponse;
import dev.inlay.message.MessageBody;
import dev.inlay.peer.internal.ActorCallEncoding;
import dev.inlay.peer.internal.ActorCallEncoding.Cipher;
import dev.inlay.peer.internal.EncodedCalls;
import dev.inlay.protocol.internal.peer.Actor;
import dev.inlay.protocol.internal.peer.InternalInvokeResponse;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Calls actors with the messages and failures of {@link RemoteActors}, but without a connection. {@link EncodedActorService} is the other side. */
record EncodedActorCalls(EncodedCalls transport, ActorCallEncoding encoding) implements OutgoingActorCalls {

    @Override
    public Mono<InvokeResponse> invoke(
            PeerAddress address, String appId, String type, String id, InvokeRequest request) {
        return request.body()
                .toBytes(encoding.maxBodySize())
                .defaultIfEmpty(new byte[0])
                .flatMap(body -> call(address, invocation(type, id, request, body)))
                .map(this::response);
    }

    @Override
    public Mono<Void> remind(PeerAddress address, String appId, ActorReminder reminder) {
        return call(
                        address,
                        new ActorMessage(
                                ActorMessage.REMIND, reminder.toMessage().toByteArray()))
                .then();
    }

    @Override
    public Flux<InvokeResponse> stream(
            PeerAddress address, String appId, String type, String id, InvokeRequest request) {
        byte[] body = Objects.requireNonNullElse(request.body().bufferedBytes(), new byte[0]);
        return encoding.cipher()
                .flatMapMany(cipher -> transport.stream(
                                address, invocation(type, id, request, body).write(cipher))
                        .map(bytes -> response(success(bytes, cipher))))
                .onErrorMap(NoResponseException.class, PeerException::unanswered);
    }

    private Mono<ActorMessage> call(PeerAddress address, ActorMessage request) {
        return encoding.cipher()
                .flatMap(
                        cipher -> transport.call(address, request.write(cipher)).map(bytes -> success(bytes, cipher)))
                .onErrorMap(NoResponseException.class, PeerException::unanswered);
    }

    private static ActorMessage invocation(String type, String id, InvokeRequest request, byte[] body) {
        InvokeRequest buffered =
                request.withBody(MessageBody.of(body).withType(request.body().type()));
        return new ActorMessage(
                ActorMessage.INVOKE,
                RequestEnvelope.withData(buffered, body).toBuilder()
                        .setActor(Actor.newBuilder().setActorType(type).setActorId(id))
                        .build()
                        .toByteArray());
    }

    private static ActorMessage success(byte[] bytes, Cipher cipher) {
        ActorMessage response = ActorMessage.read(bytes, cipher);
        if (response.tag() != ActorMessage.OK) {
            throw PeerException.of(response.tag(), new String(response.content(), StandardCharsets.UTF_8));
        }
        return response;
    }

    private InvokeResponse response(ActorMessage message) {
        InternalInvokeResponse envelope = message.parse(InternalInvokeResponse.parser());
        byte[] body = envelope.getMessage().getData().getValue().toByteArray();
        return ResponseEnvelope.read(envelope, MessageBody.of(body), encoding.json());
    }
}
