package dev.inlay.benchmarks.event;

import dev.inlay.benchmarks.load.Operation;
import dev.inlay.benchmarks.rig.Payloads;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

/** Events that were published and have not arrived yet. Thread-safe. */
final class PendingEvents {

    private static final byte[] FIELD = Payloads.utf8("\"order\":");
    private static final byte[] TEMPLATE = Payloads.order(Payloads.SMALL);
    private static final int DIGITS = 12;

    private final AtomicLong numbers = new AtomicLong(number(TEMPLATE));
    private final Map<Long, Sinks.Empty<Void>> pending = new ConcurrentHashMap<>();

    /** Returns the works that publish an event and complete when it has arrived. */
    Map<String, Operation> roundTrips(Function<byte[], Mono<?>> publish) {
        Operation roundTrip = () -> {
            long number = numbers.incrementAndGet();
            byte[] event = TEMPLATE.clone();
            System.arraycopy(Payloads.utf8(Long.toString(number)), 0, event, startOfNumber(event), DIGITS);
            Sinks.Empty<Void> arrival = Sinks.empty();
            pending.put(number, arrival);
            return publish.apply(event).then(arrival.asMono());
        };
        return Map.of(EventBenchmark.REDIS, roundTrip, EventBenchmark.KAFKA, roundTrip);
    }

    /** @param message an event, or a CloudEvent with it */
    void arrived(byte[] message) {
        Sinks.Empty<Void> arrival = pending.remove(number(message));
        if (arrival != null) {
            arrival.tryEmitEmpty();
        }
    }

    private static long number(byte[] message) {
        return Long.parseLong(new String(message, startOfNumber(message), DIGITS, StandardCharsets.US_ASCII));
    }

    private static int startOfNumber(byte[] message) {
        int start = 0;
        while (message[start] != FIELD[0]
                || !Arrays.equals(message, start, start + FIELD.length, FIELD, 0, FIELD.length)) {
            start++;
        }
        return start + FIELD.length;
    }
}
