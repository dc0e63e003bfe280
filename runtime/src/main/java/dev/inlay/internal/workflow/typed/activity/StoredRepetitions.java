package dev.inlay.internal.workflow.typed.activity;

import dev.inlay.internal.block.BlockContext;
import dev.inlay.internal.call.ContextText;
import dev.inlay.internal.call.CrashCounter;
import dev.inlay.internal.call.HintStore;
import dev.inlay.protocol.internal.workflow.Repetitions;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import reactor.core.publisher.Mono;

/** Keeps the records of a {@link CrashCounter} in the format that steps and activities have. */
public record StoredRepetitions(HintStore store) implements HintStore {

    public static CrashCounter counter(BlockContext context) {
        return new CrashCounter(
                new StoredRepetitions(SideStore.of(context, "repetitions", CrashCounter.MEMORY)), context.time());
    }

    @Override
    public Mono<byte[]> read(String id) {
        return store.read(id)
                .flatMap(stored -> Mono.fromCallable(() -> Repetitions.parseFrom(stored)))
                .map(known -> {
                    Map<String, Long> numbers = new HashMap<>(Map.of(CrashCounter.CRASHES, (long) known.getCount()));
                    if (known.getNotBefore() != 0) {
                        numbers.put(CrashCounter.NOT_BEFORE, known.getNotBefore());
                    }
                    return ContextText.write(numbers).getBytes(StandardCharsets.UTF_8);
                });
    }

    @Override
    public Mono<Void> write(String id, byte[] value) {
        Map<String, String> numbers = ContextText.read(new String(value, StandardCharsets.UTF_8));
        return store.write(
                id,
                Repetitions.newBuilder()
                        .setCount(Integer.parseInt(numbers.getOrDefault(CrashCounter.CRASHES, "0")))
                        .setNotBefore(Long.parseLong(numbers.getOrDefault(CrashCounter.NOT_BEFORE, "0")))
                        .build()
                        .toByteArray());
    }

    @Override
    public Mono<Void> delete(String id) {
        return store.delete(id);
    }
}
