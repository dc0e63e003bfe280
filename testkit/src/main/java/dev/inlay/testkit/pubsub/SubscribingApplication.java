package dev.inlay.testkit.pubsub;

import static dev.inlay.testkit.internal.component.Calls.await;
import static dev.inlay.testkit.internal.pubsub.RejectingApplication.PUBSUB;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.inlay.RuntimeOptions;
import dev.inlay.component.ComponentManifest;
import dev.inlay.component.ResourceSource;
import dev.inlay.internal.app.AppChannel;
import dev.inlay.internal.app.AppHealth;
import dev.inlay.internal.boot.ManagedRuntime;
import dev.inlay.internal.boot.RuntimeBuilder;
import dev.inlay.internal.deadletter.OwnDeadLetters;
import dev.inlay.message.InvokeRequest;
import dev.inlay.message.InvokeResponse;
import dev.inlay.message.MessageBody;
import dev.inlay.message.MessageHeaders;
import dev.inlay.pubsub.BrokerMessage;
import dev.inlay.pubsub.MessageBroker;
import dev.inlay.pubsub.SubscribeRequest;
import dev.inlay.testkit.internal.pubsub.RejectingApplication;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Collectors;
import reactor.core.publisher.Mono;

/** An application behind a sidecar that accepts all events of its topics, and has no dead letter topic. */
final class SubscribingApplication implements AutoCloseable {

    private final Queue<String> events = new ConcurrentLinkedQueue<>();
    private final ManagedRuntime runtime;
    private final String subscriptions;

    /** @param broker is initialized already, and stays open */
    SubscribingApplication(MessageBroker broker, List<String> topics) {
        subscriptions = topics.stream()
                .map(topic -> "{\"pubsubname\":\"" + PUBSUB + "\",\"topic\":\"" + topic + "\",\"route\":\"/events\"}")
                .collect(Collectors.joining(",", "[", "]"));
        runtime = new RuntimeBuilder(RuntimeOptions.of("app").withHostAddress("127.0.0.1"))
                .factories(List.of(new RejectingApplication.Factory(new Borrowed(broker))))
                .component(ComponentManifest.of(
                        PUBSUB, RejectingApplication.TYPE, "v1", Map.of(), ResourceSource.of("the kit")))
                .build();
    }

    void start() {
        AppChannel channel = this::respond;
        await(runtime.start());
        await(runtime.serve(channel));
        await(runtime.startInbound(AppHealth.alwaysHealthy()));
    }

    /** The number of events so far that contain this text. */
    long count(String text) {
        return events.stream().filter(event -> event.contains(text)).count();
    }

    private Mono<InvokeResponse> respond(InvokeRequest request) {
        if (request.verb().equals("GET")) {
            return Mono.just(request.method().endsWith("subscribe") ? response(200, subscriptions) : response(404, ""));
        }
        return request.body().toBytes(1 << 20).map(body -> {
            events.add(new String(body, UTF_8));
            return response(200, "");
        });
    }

    private static InvokeResponse response(int status, String json) {
        return new InvokeResponse(
                status, MessageHeaders.of("content-type", "application/json"), MessageBody.of(json.getBytes(UTF_8)));
    }

    /** Keeps the runtime from initializing and closing the broker. */
    private record Borrowed(MessageBroker broker) implements MessageBroker, OwnDeadLetters {

        @Override
        public Mono<Void> publish(BrokerMessage message) {
            return broker.publish(message);
        }

        @Override
        public Mono<Void> subscribe(SubscribeRequest request, MessageHandler handler) {
            return broker.subscribe(request, handler);
        }

        @Override
        public Mono<Void> createGroup(String topic, String group) {
            return broker.createGroup(topic, group);
        }

        @Override
        public Place undeliverablePlace() {
            return OwnDeadLetters.placeOf(broker);
        }

        /** This runtime has no scheduler, so each broker has to take its dead letters. */
        @Override
        public Mono<Usage> deadLetterUsage(String topic) {
            return Mono.just(new Usage(0, 0));
        }

        @Override
        public boolean redelivers() {
            return broker.redelivers();
        }
    }

    @Override
    public void close() {
        await(runtime.stop());
    }
}
