package dev.inlay.benchmarks.event;

import dev.inlay.benchmarks.load.Driver;
import dev.inlay.benchmarks.rig.Manifests;
import dev.inlay.benchmarks.rig.RawRedis;
import io.lettuce.core.Consumer;
import io.lettuce.core.StreamMessage;
import io.lettuce.core.XAddArgs;
import io.lettuce.core.XGroupCreateArgs;
import io.lettuce.core.XReadArgs;
import io.lettuce.core.XReadArgs.StreamOffset;
import io.lettuce.core.api.reactive.RedisReactiveCommands;
import java.util.Map;
import java.util.Objects;
import reactor.core.publisher.Mono;

/** The driver with the least that publishing, receiving and acknowledging on Redis Streams needs. The argument is the port. */
final class LettuceEvents {

    private static final String STREAM = "raw";
    private static final String GROUP = "benchmark";

    private LettuceEvents() {}

    @SuppressWarnings("unchecked") // xreadgroup has generic varargs
    public static void main(String[] arguments) {
        RawRedis redis = new RawRedis(Integer.parseInt(arguments[0]));
        RedisReactiveCommands<String, byte[]> writer = redis.connect();
        RedisReactiveCommands<String, byte[]> reader = redis.connect();
        PendingEvents events = new PendingEvents();
        writer.xgroupCreate(StreamOffset.from(STREAM, "0"), GROUP, XGroupCreateArgs.Builder.mkstream())
                .block();
        Mono.defer(() -> reader.xreadgroup(
                                Consumer.from(GROUP, GROUP),
                                XReadArgs.Builder.count(100).block(3_000),
                                StreamOffset.lastConsumed(STREAM))
                        .collectList())
                .filter(messages -> !messages.isEmpty())
                .repeat()
                .flatMap(messages -> {
                    messages.forEach(message -> events.arrived(
                            Objects.requireNonNull(message.getBody().get("data"))));
                    return writer.xack(
                            STREAM,
                            GROUP,
                            messages.stream().map(StreamMessage::getId).toArray(String[]::new));
                })
                .subscribe();
        XAddArgs limit = XAddArgs.Builder.maxlen(Manifests.STREAM_LENGTH).approximateTrimming();
        Driver.serve(arguments, events.roundTrips(event -> writer.xadd(STREAM, limit, Map.of("data", event))));
    }
}
