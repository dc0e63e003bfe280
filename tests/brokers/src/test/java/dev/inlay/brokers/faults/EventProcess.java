package dev.inlay.brokers.faults;

import dev.inlay.RuntimeOptions;
import dev.inlay.brokers.faults.NumberedEvent.Log;
import dev.inlay.codec.JsonCodec;
import dev.inlay.codec.TypeRef;
import dev.inlay.internal.app.AppChannel;
import dev.inlay.internal.app.AppHealth;
import dev.inlay.internal.boot.ManagedRuntime;
import dev.inlay.internal.boot.RuntimeBuilder;
import dev.inlay.message.InvokeRequest;
import dev.inlay.message.InvokeResponse;
import dev.inlay.message.MessageBody;
import dev.inlay.message.MessageHeaders;
import dev.inlay.pubsub.BrokerMessage;
import dev.inlay.pubsub.PublishClient;
import dev.inlay.pubsub.PublishOptions;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.util.retry.Retry;

/**
 * An application that publishes or receives events and can be killed at any time. What it has done is in its log, from which
 * a publisher goes on. Arguments: {@code publish} or {@code receive}, the folder with the manifests, the log.
 */
final class EventProcess {

    static final int KEYS = 50;

    /** Events a second for each key, 1,000 for all. */
    private static final int RATE = 1000 / KEYS;

    private static final TypeRef<Map<String, Object>> EVENT = new TypeRef<>() {};

    private EventProcess() {}

    public static void main(String... arguments) {
        Path log = Path.of(arguments[2]);
        ManagedRuntime runtime = new RuntimeBuilder(RuntimeOptions.of(arguments[0])
                        .withHostAddress("127.0.0.1")
                        .withResourcesPaths(List.of(Path.of(arguments[1]))))
                .build();
        runtime.start().block();
        if (arguments[0].equals("publish")) {
            publish(runtime.client(PublishClient.class), log);
        } else {
            runtime.serve(receiver(new Log(log))).block();
            runtime.startInbound(AppHealth.alwaysHealthy()).block();
        }
        Mono.never().block();
    }

    private static void publish(PublishClient client, Path path) {
        long[] last = new long[KEYS];
        Log.read(path).forEach(event -> last[event.key()] = event.number());
        Log log = new Log(path);
        for (int i = 0; i < KEYS; i++) {
            int key = i;
            AtomicLong number = new AtomicLong(last[key]);
            Flux.interval(Duration.ofMillis(key), Duration.ofMillis(1000 / RATE))
                    .onBackpressureBuffer()
                    .concatMap(tick -> publishNext(client, key, number.incrementAndGet(), log))
                    .subscribe();
        }
    }

    /** Until the broker has it: the next one of this key must not overtake it. */
    private static Mono<Void> publishNext(PublishClient client, int key, long number, Log log) {
        return Mono.defer(() -> {
                    NumberedEvent event = new NumberedEvent(key, number, System.nanoTime());
                    return client.publish(
                                    "pubsub",
                                    "events",
                                    event.toString(),
                                    PublishOptions.DEFAULT.withMetadata(BrokerMessage.KEY, Integer.toString(key)))
                            .doOnSuccess(done -> log.add(event));
                })
                .doOnError(error -> System.out.println("not published: " + error))
                .retryWhen(Retry.fixedDelay(Long.MAX_VALUE, Duration.ofMillis(100)));
    }

    private static AppChannel receiver(Log log) {
        return request -> request.method().equals("events")
                ? request.body().toBytes(1 << 20).map(bytes -> {
                    Map<String, Object> event = JsonCodec.standard().decode(bytes, EVENT.type());
                    log.add(NumberedEvent.parse(
                            String.valueOf(Objects.requireNonNull(event).get("data"))));
                    return response(200, "");
                })
                : Mono.just(reply(request));
    }

    private static InvokeResponse reply(InvokeRequest request) {
        return request.method().equals("dapr/subscribe")
                ? response(200, "[{\"pubsubname\": \"pubsub\", \"topic\": \"events\", \"route\": \"/events\"}]")
                : response(404, "");
    }

    private static InvokeResponse response(int status, String text) {
        return new InvokeResponse(
                status, MessageHeaders.empty(), MessageBody.of(text.getBytes(StandardCharsets.UTF_8)));
    }
}
