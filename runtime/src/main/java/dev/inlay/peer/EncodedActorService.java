package dev.inlay.peer;

import dev.inlay.component.AppIdentity;
import dev.inlay.message.InvokeRequest;
import dev.inlay.message.InvokeResponse;
import dev.inlay.message.MessageBody;
import dev.inlay.peer.internal.ActorCallEncoding;
import dev.inlay.peer.internal.EncodedCallHandler;
import dev.inlay.peer.internal.RuntimeActorCalls;
import dev.inlay.protocol.internal.peer.InternalInvokeRequest;
import dev.inlay.protocol.internal.peer.Reminder;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.function.Supplier;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Serves {@link EncodedActorCalls} as {@link ServiceInvocationService} serves the calls of a connection.
 *
 * @param app that of this instance, and of every caller
 * @param actors must also be {@link RuntimeActorCalls}
 */
record EncodedActorService(AppIdentity app, Supplier<IncomingActorCalls> actors, ActorCallEncoding encoding)
        implements EncodedCallHandler {

    @Override
    public Mono<byte[]> call(byte[] request) {
        return encoding.cipher().flatMap(cipher -> {
            ActorMessage message = ActorMessage.read(request, cipher);
            return Mono.defer(() -> message.tag() == ActorMessage.REMIND ? remind(message) : invoke(message))
                    .onErrorResume(EncodedActorService::failure)
                    .map(response -> response.write(cipher));
        });
    }

    private Mono<ActorMessage> invoke(ActorMessage message) {
        InternalInvokeRequest envelope = message.parse(InternalInvokeRequest.parser());
        return actors.get()
                .invoke(envelope.getActor().getActorType(), envelope.getActor().getActorId(), request(envelope))
                .flatMap(this::success);
    }

    private Mono<ActorMessage> remind(ActorMessage message) {
        return runtime()
                .remind(ActorReminder.of(message.parse(Reminder.parser())), app)
                .thenReturn(new ActorMessage(ActorMessage.OK, new byte[0]));
    }

    @Override
    public Flux<byte[]> stream(byte[] request) {
        return encoding.cipher().flatMapMany(cipher -> {
            InternalInvokeRequest envelope = ActorMessage.read(request, cipher).parse(InternalInvokeRequest.parser());
            return runtime().stream(
                            envelope.getActor().getActorType(),
                            envelope.getActor().getActorId(),
                            request(envelope))
                    .concatMap(this::success, 0)
                    .onErrorResume(EncodedActorService::failure)
                    .map(response -> response.write(cipher));
        });
    }

    private RuntimeActorCalls runtime() {
        return (RuntimeActorCalls) actors.get();
    }

    private InvokeRequest request(InternalInvokeRequest envelope) {
        byte[] body = envelope.getMessage().getData().getValue().toByteArray();
        InvokeRequest request = RequestEnvelope.read(app.appId(), envelope, MessageBody.of(body));
        return request.withHeaders(CallerHeaders.withCaller(request.headers(), app));
    }

    private Mono<ActorMessage> success(InvokeResponse response) {
        return response.body()
                .toBytes(encoding.maxBodySize())
                .map(body -> new ActorMessage(
                        ActorMessage.OK,
                        ResponseEnvelope.withData(response, body).toByteArray()));
    }

    private static Mono<ActorMessage> failure(Throwable error) {
        var status = ServiceInvocationService.actorFailure(error);
        String text = Objects.requireNonNullElse(status.getDescription(), "");
        return Mono.just(new ActorMessage(status.getCode().value(), text.getBytes(StandardCharsets.UTF_8)));
    }
}
