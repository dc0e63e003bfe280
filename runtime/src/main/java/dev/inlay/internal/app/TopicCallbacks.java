package dev.inlay.internal.app;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/** The calls of publish/subscribe to an application that speaks gRPC. They fail with an {@link AppStatusException}. Thread-safe. */
public interface TopicCallbacks extends TopicReceiver {

    /** The calls to this application; null if it speaks HTTP. */
    static @Nullable TopicCallbacks of(AppChannel application) {
        GrpcCallbacks services = application.grpc();
        return services == null ? null : services.topics();
    }

    /**
     * The application's subscriptions, in the form of the document that HTTP applications return at {@code /dapr/subscribe}.
     * None if the application does not implement the method.
     */
    Mono<List<Object>> subscriptions();

    /**
     * Delivers several events with one call.
     *
     * @return {@code SUCCESS}, {@code RETRY} or {@code DROP} by the ids of the entries; some can be missing
     */
    Mono<Map<String, String>> deliver(TopicBatch batch);
}
