package dev.inlay.internal.pubsub;

import dev.inlay.codec.CodecException;
import dev.inlay.codec.TypeRef;
import dev.inlay.error.CommonError;
import dev.inlay.error.InlayException;
import dev.inlay.internal.app.AppChannel;
import dev.inlay.internal.app.AppRoute;
import dev.inlay.internal.app.AppStatusException;
import dev.inlay.internal.app.TopicCallbacks;
import dev.inlay.internal.block.BlockContext;
import dev.inlay.internal.block.RejectedEventException;
import dev.inlay.internal.json.AppJson;
import dev.inlay.message.InvokeResponse;
import dev.inlay.message.MessageBody;
import dev.inlay.message.MessageHeaders;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/** Delivers events to the application: to handlers in this process, by HTTP or by gRPC. Thread-safe. */
public final class AppReceiver implements EventReceiver {

    /** A response has a status, or one for each event of a batch. */
    private static final int MAX_RESPONSE = 4 << 20;

    private static final String BINARY_MODE = "ce-specversion";

    private static final TypeRef<Map<String, Object>> DOCUMENT = new TypeRef<>() {};

    private final BlockContext context;
    private final EventHandlers handlers;

    /** @param handlers get the events for their paths instead of the application */
    AppReceiver(BlockContext context, EventHandlers handlers) {
        this.context = context;
        this.handlers = handlers;
    }

    EventHandlers handlers() {
        return handlers;
    }

    @Override
    public Mono<DeliveryStatus> deliver(ReceivedEvent event, MessageHeaders trace) {
        if (handlers.contains(event.path())) {
            return handlers.deliver(event.path(), Map.of("", event), trace)
                    .map(statuses -> statuses.values().iterator().next());
        }
        AppChannel application = application();
        TopicCallbacks callbacks = TopicCallbacks.of(application);
        if (callbacks != null) {
            return callbacks
                    .deliver(event.toMessage(trace))
                    .map(AppReceiver::status)
                    .onErrorReturn(AppStatusException::isUnimplemented, DeliveryStatus.UNIMPLEMENTED);
        }
        return post(
                application,
                event.path(),
                application.encode(ofStructuredMode(event.headers(trace))),
                event.toJson(),
                AppReceiver::readStatus,
                DeliveryStatus.NOT_FOUND);
    }

    /** With this header, libraries would take the body for the data of the event, not for all of it. */
    private static MessageHeaders ofStructuredMode(MessageHeaders headers) {
        return headers.contains(BINARY_MODE)
                ? headers.toBuilder().remove(BINARY_MODE).build()
                : headers;
    }

    /** @return the status of each event by its id; those that are missing are to be delivered again */
    Mono<Map<String, DeliveryStatus>> deliver(EventBatch batch, MessageHeaders trace) {
        if (handlers.contains(batch.path())) {
            return handlers.deliver(batch.path(), batch.events(), trace);
        }
        AppChannel application = application();
        TopicCallbacks callbacks = TopicCallbacks.of(application);
        if (callbacks != null) {
            return callbacks
                    .deliver(batch.toMessage(trace))
                    .map(AppReceiver::known)
                    .onErrorReturn(AppStatusException::isUnimplemented, all(batch, DeliveryStatus.UNIMPLEMENTED));
        }
        return post(
                application,
                batch.path(),
                batch.headers(trace),
                batch.toJson(),
                AppReceiver::statuses,
                all(batch, DeliveryStatus.NOT_FOUND));
    }

    private AppChannel application() {
        AppChannel application = context.application().get();
        if (application == null) {
            throw InlayException.of(CommonError.APP_CHANNEL_NIL);
        }
        return application;
    }

    /** @param ifNotFound the result if the application does not know the path */
    private <T> Mono<T> post(
            AppChannel application,
            String path,
            MessageHeaders headers,
            byte[] body,
            Function<byte[], T> reader,
            T ifNotFound) {
        return application
                .invokeRoute(AppRoute.request(context.app().appId(), "POST", path)
                        .withHeaders(headers)
                        .withBody(MessageBody.of(body)))
                // Status 404 would discard the event, although an instance of another version may have the route.
                .switchIfEmpty(Mono.error(() -> new RejectedEventException(
                        "the application has no route for POST " + path
                                + " (cure: add it, or correct the subscription)",
                        0)))
                .flatMap(response -> read(response, path, reader, ifNotFound));
    }

    static <T> Mono<T> read(InvokeResponse response, String path, Function<byte[], T> reader, T ifNotFound) {
        if (response.status() >= 200 && response.status() < 300) {
            return SubscriberResponses.read(response.body(), MAX_RESPONSE).map(reader);
        }
        response.body().release();
        return response.status() == 404
                ? Mono.just(ifNotFound)
                : Mono.error(new RejectedEventException(
                        path + " responded with status " + response.status(), response.status()));
    }

    /** As in Dapr, a body that says nothing means success, and so does a status that is not text. */
    public static DeliveryStatus readStatus(byte[] body) {
        return AppJson.field(document(body), "status") instanceof String word && !word.isEmpty()
                ? status(word)
                : DeliveryStatus.SUCCESS;
    }

    /** The status that a word stands for; throws {@link RejectedEventException} if the event is to be delivered again. */
    static DeliveryStatus status(Object word) {
        DeliveryStatus status = DeliveryStatus.ofResponse(word);
        if (status == null) {
            throw new RejectedEventException("the application responded with " + word, 0);
        }
        return status;
    }

    static Map<String, DeliveryStatus> statuses(byte[] body) {
        Map<String, Object> words = new HashMap<>();
        if (AppJson.field(document(body), "statuses") instanceof List<?> entries) {
            for (Object entry : entries) {
                if (entry instanceof Map<?, ?> fields && AppJson.field(fields, "status") instanceof String word) {
                    words.put(String.valueOf(AppJson.field(fields, "entryId")), word);
                }
            }
        }
        return known(words);
    }

    private static Map<String, DeliveryStatus> known(Map<String, ?> words) {
        Map<String, DeliveryStatus> statuses = new HashMap<>();
        words.forEach((id, word) -> {
            DeliveryStatus status = DeliveryStatus.ofResponse(word);
            if (status != null) {
                statuses.put(id, status);
            }
        });
        return statuses;
    }

    private static Map<String, DeliveryStatus> all(EventBatch batch, DeliveryStatus status) {
        Map<String, DeliveryStatus> all = new HashMap<>();
        batch.events().keySet().forEach(id -> all.put(id, status));
        return all;
    }

    /** The fields of a response; none if it is not a JSON object. */
    private static Map<String, Object> document(byte[] body) {
        try {
            @Nullable Map<String, Object> document = AppJson.decode(body, DOCUMENT.type());
            return document == null ? Map.of() : document;
        } catch (CodecException notJson) {
            return Map.of();
        }
    }
}
