package dev.inlay.workflow.internal.typed;

import dev.inlay.block.BlockContext;
import dev.inlay.internal.call.CrashGuard;
import dev.inlay.internal.call.Quarantine;
import dev.inlay.protocol.internal.workflow.Repetitions;
import dev.inlay.time.TimeSource;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.UUID;
import reactor.core.publisher.Mono;

/**
 * Counts in the store how often a step or an activity was begun again after its instance had ended. Poison, whose code ends the process, would
 * otherwise crash each instance as soon as that starts. Thread-safe.
 */
record CrashLoops(SideStore store, TimeSource time) {

    CrashLoops(BlockContext context) {
        this(SideStore.of(context, "repetitions", CrashGuard.MEMORY), context.time());
    }

    /**
     * Counts a repetition. Returns their number instead if it has to wait.
     *
     * @param work differs between all steps and attempts of all workflows
     */
    Mono<Integer> repeat(String work) {
        String id =
                UUID.nameUUIDFromBytes(work.getBytes(StandardCharsets.UTF_8)).toString();
        return store.read(id)
                .flatMap(stored -> Mono.fromCallable(() -> Repetitions.parseFrom(stored)))
                .defaultIfEmpty(Repetitions.getDefaultInstance())
                .flatMap(known -> {
                    Instant now = time.now();
                    if (now.getEpochSecond() < known.getNotBefore()) {
                        return Mono.just(known.getCount());
                    }
                    int count = known.getCount() + 1;
                    Repetitions next = Repetitions.newBuilder()
                            .setCount(count)
                            .setNotBefore(now.plus(Quarantine.after(count + 1)).getEpochSecond())
                            .build();
                    return store.write(id, next.toByteArray()).then(Mono.empty());
                });
    }
}
