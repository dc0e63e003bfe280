package dev.inlay.internal.peer;

import dev.inlay.component.AppIdentity;
import dev.inlay.message.InvokeRequest;
import dev.inlay.message.InvokeResponse;
import dev.inlay.message.MessageBody;
import dev.inlay.protocol.internal.peer.InternalInvokeRequest;
import dev.inlay.protocol.internal.peer.Reminder;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Serves {@link EncodedActorCalls} as the internal port serves the calls of a connection.
 *
 * @param app that of this instance, and of every caller
 * @param actors must also be {@link RuntimeActorCalls}
 */
record EncodedActorService(AppIdentity app, IncomingActorCalls actors, int maxBodySize) {

    Flux<byte[]> serve(byte[] request) {
        return Flux.defer(() -> responses(ActorMessage.read(request)))
                .onErrorResume(EncodedActorService::failure)
                .map(ActorMessage::write);
    }

    private Flux<ActorMessage> responses(ActorMessage message) {
        RuntimeActorCalls runtime = (RuntimeActorCalls) actors;
        if (message.tag() == ActorMessage.REMIND) {
            return runtime.remind(ActorReminder.of(message.parse(Reminder.parser())), app)
                    .thenReturn(new ActorMessage(ActorMessage.OK, new byte[0]))
                    .flux();
        }
        InternalInvokeRequest envelope = message.parse(InternalInvokeRequest.parser());
        String type = envelope.getActor().getActorType();
        String id = envelope.getActor().getActorId();
        return message.tag() == ActorMessage.STREAM
                ? runtime.stream(type, id, request(envelope)).concatMap(this::success, 0)
                : actors.invoke(type, id, request(envelope))
                        .flatMap(this::success)
                        .flux();
    }

    private InvokeRequest request(InternalInvokeRequest envelope) {
        byte[] body = envelope.getMessage().getData().getValue().toByteArray();
        InvokeRequest request = RequestEnvelope.read(app.appId(), envelope, MessageBody.of(body));
        return request.withHeaders(CallerHeaders.withCaller(request.headers(), app));
    }

    private Mono<ActorMessage> success(InvokeResponse response) {
        return response.body()
                .toBytes(maxBodySize)
                .map(body -> new ActorMessage(
                        ActorMessage.OK,
                        ResponseEnvelope.withData(response, body).toByteArray()));
    }

    private static Mono<ActorMessage> failure(Throwable error) {
        ActorStatusException failure = ActorStatusException.of(error);
        String text = Objects.requireNonNullElse(failure.getMessage(), "");
        return Mono.just(new ActorMessage(failure.code().number(), text.getBytes(StandardCharsets.UTF_8)));
    }
}
