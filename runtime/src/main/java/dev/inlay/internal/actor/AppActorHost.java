package dev.inlay.internal.actor;

import dev.inlay.actor.ActorKey;
import dev.inlay.actor.ActorMethodNotFoundException;
import dev.inlay.codec.JsonCodec;
import dev.inlay.internal.app.AppChannel;
import dev.inlay.internal.app.CallbackPaths;
import dev.inlay.internal.app.ReminderData;
import dev.inlay.internal.app.RouteHeader;
import dev.inlay.internal.app.Unreachable;
import dev.inlay.internal.telemetry.TraceHeaders;
import dev.inlay.message.InvokeRequest;
import dev.inlay.message.InvokeResponse;
import dev.inlay.message.MessageBody;
import dev.inlay.message.MessageHeaders;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/**
 * Calls actors of an application that speaks HTTP, by Dapr's routes: {@code PUT /actors/<type>/<id>/method/<method>}, {@code
 * …/method/remind/<name>}, {@code …/method/timer/<name>}, and {@code DELETE /actors/<type>/<id>}. Status 200 means success.
 */
final class AppActorHost implements ActorHost {

    /** With this header, a response with status 200 is an error of the actor that the caller receives unchanged. */
    static final String ERROR_HEADER = "X-Daprerrorresponseheader";

    private static final String CANCEL_HEADER = "X-Daprremindercancel";
    private static final Set<String> TRUE = Set.of("y", "yes", "true", "t", "on", "1");

    private static final int OK = 200;
    private static final int NOT_FOUND = 404;

    private final String appId;
    private final Supplier<? extends @Nullable AppChannel> application;
    private final JsonCodec json;
    private final int maxBodySize;

    AppActorHost(String appId, Supplier<? extends @Nullable AppChannel> application, JsonCodec json, int maxBodySize) {
        this.appId = appId;
        this.application = application;
        this.json = json;
        this.maxBodySize = maxBodySize;
    }

    @Override
    public Mono<InvokeResponse> invoke(ActorKey actor, InvokeRequest request) {
        String method = "/method/" + request.actorMethod();
        return call(actor, method, request.withVerb("PUT"));
    }

    private Mono<InvokeResponse> call(ActorKey actor, String path, InvokeRequest request) {
        return Mono.defer(() -> {
            AppChannel channel = application.get();
            if (channel == null) {
                return Mono.error(new IllegalStateException("the application has no port that can be called"));
            }
            InvokeRequest addressed = request.withMethod(CallbackPaths.actor(actor.type(), actor.id(), path))
                    .withHeaders(TraceHeaders.withTraceParent(request.headers()));
            // The application has listed the type, and so has a route for its methods. Many have none for
            // deactivations.
            return (path.isEmpty()
                            ? channel.invokeRoute(addressed).switchIfEmpty(RouteHeader.notFound())
                            : channel.invoke(addressed))
                    .flatMap(response -> response.status() == OK ? Mono.just(response) : failed(actor, path, response));
        });
    }

    private Mono<InvokeResponse> failed(ActorKey actor, String path, InvokeResponse response) {
        if (response.status() == NOT_FOUND && !path.isEmpty()) {
            response.body().release();
            return Mono.error(new ActorMethodNotFoundException(actor, path.substring("/method/".length())));
        }
        return response.body()
                .toBytes(maxBodySize)
                .defaultIfEmpty(new byte[0])
                .flatMap(body -> Mono.error(new IllegalStateException("error from actor service: (" + response.status()
                        + ") " + new String(body, StandardCharsets.UTF_8))));
    }

    @Override
    public Mono<TriggerResult> trigger(ActorKey actor, ActorTrigger trigger) {
        boolean isTimer = trigger.kind() == ActorTrigger.Kind.TIMER;
        MessageHeaders headers = trigger.headers().toBuilder()
                .set("content-type", "application/json")
                .build();
        InvokeRequest request =
                new InvokeRequest(appId, "PUT", "", "", headers, MessageBody.of(document(trigger, isTimer)));
        return call(actor, "/method/" + trigger.method(), request)
                .onErrorMap(error -> isTimer ? error : Unreachable.ofTrigger(error))
                .map(response -> {
                    response.body().release();
                    String cancel = response.headers().first(CANCEL_HEADER);
                    return cancel != null && TRUE.contains(cancel.toLowerCase(Locale.ROOT))
                            ? TriggerResult.CANCEL
                            : TriggerResult.CONTINUE;
                });
    }

    /** The data are a document already, so they are copied. The fields are in Dapr's order. */
    private byte[] document(ActorTrigger trigger, boolean isTimer) {
        ByteArrayOutputStream document = new ByteArrayOutputStream(128);
        document.write('{');
        byte[] data = ReminderData.toJson(trigger.data());
        if (data.length > 0) {
            document.writeBytes(text("\"data\":"));
            document.writeBytes(data);
            document.write(',');
        }
        if (isTimer) {
            document.writeBytes(text("\"callback\":"));
            document.writeBytes(json.encode(trigger.callback()));
            document.write(',');
        }
        document.writeBytes(text("\"dueTime\":"));
        document.writeBytes(json.encode(trigger.dueTime()));
        document.writeBytes(text(",\"period\":"));
        document.writeBytes(json.encode(trigger.period()));
        document.write('}');
        return document.toByteArray();
    }

    private static byte[] text(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    @Override
    public Mono<Void> deactivate(ActorKey actor) {
        MessageHeaders headers = MessageHeaders.of("content-type", "application/x-protobuf");
        return call(actor, "", new InvokeRequest(appId, "DELETE", "", "", headers, MessageBody.empty()))
                .doOnNext(response -> response.body().release())
                .then();
    }
}
