package dev.inlay.internal.peer;

import dev.inlay.app.NoResponseException;
import dev.inlay.codec.JsonCodec;
import dev.inlay.message.InvokeRequest;
import dev.inlay.message.InvokeResponse;
import dev.inlay.message.MessageBody;
import dev.inlay.peer.PeerAddress;
import dev.inlay.protocol.internal.peer.Actor;
import dev.inlay.protocol.internal.peer.InternalInvokeResponse;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.function.BiFunction;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Calls actors with the messages and failures of {@code RemoteActors}, but without a connection. {@link EncodedActorService} is the other side. */
record EncodedActorCalls(
        BiFunction<PeerAddress, byte[], Mono<byte[]>> calls,
        BiFunction<PeerAddress, byte[], Flux<byte[]>> streams,
        JsonCodec json,
        int maxBodySize)
        implements OutgoingActorCalls {

    @Override
    public Mono<InvokeResponse> invoke(
            PeerAddress address, String appId, String type, String id, InvokeRequest request) {
        return request.body()
                .toBytes(maxBodySize)
                .defaultIfEmpty(new byte[0])
                .flatMap(body -> call(address, ActorMessage.INVOKE, envelope(type, id, request, body)))
                .map(this::response);
    }

    @Override
    public Mono<Void> remind(PeerAddress address, String appId, ActorReminder reminder) {
        return call(address, ActorMessage.REMIND, reminder.toMessage().toByteArray())
                .then();
    }

    @Override
    public Flux<InvokeResponse> stream(
            PeerAddress address, String appId, String type, String id, InvokeRequest request) {
        byte[] body = Objects.requireNonNullElse(request.body().bufferedBytes(), new byte[0]);
        return streams.apply(address, new ActorMessage(ActorMessage.STREAM, envelope(type, id, request, body)).write())
                .map(bytes -> response(success(bytes)))
                .onErrorMap(NoResponseException.class, PeerErrors::unanswered);
    }

    private Mono<ActorMessage> call(PeerAddress address, int tag, byte[] content) {
        return calls.apply(address, new ActorMessage(tag, content).write())
                .map(EncodedActorCalls::success)
                .onErrorMap(NoResponseException.class, PeerErrors::unanswered);
    }

    private static byte[] envelope(String type, String id, InvokeRequest request, byte[] body) {
        InvokeRequest buffered =
                request.withBody(MessageBody.of(body).withType(request.body().type()));
        return RequestEnvelope.withData(buffered, body).toBuilder()
                .setActor(Actor.newBuilder().setActorType(type).setActorId(id))
                .build()
                .toByteArray();
    }

    private static ActorMessage success(byte[] bytes) {
        ActorMessage response = ActorMessage.read(bytes);
        if (response.tag() != ActorMessage.OK) {
            throw PeerErrors.of(response.tag(), new String(response.content(), StandardCharsets.UTF_8), null);
        }
        return response;
    }

    private InvokeResponse response(ActorMessage message) {
        InternalInvokeResponse envelope = message.parse(InternalInvokeResponse.parser());
        byte[] body = envelope.getMessage().getData().getValue().toByteArray();
        return ResponseEnvelope.read(envelope, MessageBody.of(body), json);
    }
}
