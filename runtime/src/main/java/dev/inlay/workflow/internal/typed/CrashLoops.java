package dev.inlay.workflow.internal.typed;

import dev.inlay.block.BlockContext;
import dev.inlay.internal.call.CrashGuard;
import dev.inlay.protocol.internal.workflow.Repetitions;
import dev.inlay.time.TimeSource;
import dev.inlay.workflow.internal.CrashCount;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.UUID;
import reactor.core.publisher.Mono;

/**
 * Keeps the {@link CrashCount} of a step or an activity in the store, for code that ends the process. Thread-safe.
 */
record CrashLoops(SideStore store, TimeSource time) {

    CrashLoops(BlockContext context) {
        this(SideStore.of(context, "repetitions", CrashGuard.MEMORY), context.time());
    }

    /**
     * Counts a repetition in advance, as if it crashed too. Returns the count instead if the repetition has to wait.
     *
     * @param work differs between all steps and attempts of all workflows
     */
    Mono<CrashCount> repeat(String work) {
        String id =
                UUID.nameUUIDFromBytes(work.getBytes(StandardCharsets.UTF_8)).toString();
        return store.read(id)
                .flatMap(stored -> Mono.fromCallable(() -> Repetitions.parseFrom(stored)))
                .defaultIfEmpty(Repetitions.getDefaultInstance())
                .flatMap(known -> {
                    Instant now = time.now();
                    // The first crash precedes the first repetition.
                    CrashCount before =
                            new CrashCount(known.getCount() + 1, Instant.ofEpochSecond(known.getNotBefore()));
                    if (before.isQuarantined(now)) {
                        return Mono.just(before);
                    }
                    CrashCount after = before.plusOne(now, time.nanoTime());
                    Repetitions next = Repetitions.newBuilder()
                            .setCount(after.crashes() - 1)
                            .setNotBefore(after.notBefore().getEpochSecond())
                            .build();
                    return store.write(id, next.toByteArray()).then(Mono.empty());
                });
    }
}
