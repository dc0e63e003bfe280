package dev.inlay.internal.job.client;

import dev.inlay.internal.schedule.JobSpec;
import dev.inlay.job.JobClient;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import reactor.core.publisher.Flux;

/**
 * The tasks of one {@link JobClient#enqueueAll}, in chunks that fit a statement. They must be made on the caller's thread, because the
 * items and the functions may need it, as lazy entities do.
 */
record TaskChunks(BooleanSupplier hasNext, Supplier<JobSpec> next) {

    private static final int MAX_TASKS = 500;
    private static final int MAX_BYTES = 1 << 20;

    /** The objects of a task, with its name. */
    private static final int OVERHEAD = 300;

    /** For a subscriber that requests each chunk on the caller's thread. */
    Flux<List<JobSpec>> readOnDemand() {
        return Flux.generate(sink -> {
            if (hasNext.getAsBoolean()) {
                sink.next(nextChunk());
            } else {
                sink.complete();
            }
        });
    }

    /** @throws IllegalArgumentException if the tasks need too much memory */
    Flux<List<JobSpec>> readAtOnce() {
        return Flux.fromIterable(readAll());
    }

    /** As {@link #readAtOnce}. The tasks of a list have the same key, and must be stored in their order. */
    Collection<List<JobSpec>> readByName() {
        Map<String, List<JobSpec>> byName = new LinkedHashMap<>();
        readAll()
                .forEach(chunk ->
                        chunk.forEach(task -> byName.computeIfAbsent(task.key().name(), absent -> new ArrayList<>(1))
                                .add(task)));
        return byName.values();
    }

    private List<List<JobSpec>> readAll() {
        long limit = Runtime.getRuntime().maxMemory() / 4;
        List<List<JobSpec>> chunks = new ArrayList<>();
        long bytes = 0;
        while (hasNext.getAsBoolean()) {
            List<JobSpec> chunk = nextChunk();
            chunks.add(chunk);
            bytes += chunk.stream().mapToLong(TaskChunks::size).sum();
            if (bytes > limit) {
                throw new IllegalArgumentException("the tasks of one enqueueAll need more than " + limit
                        + " bytes, a quarter of the heap, so none was enqueued"
                        + " (cure: pass the items in several calls, or call it in a JDBC or JPA transaction)");
            }
        }
        return chunks;
    }

    private List<JobSpec> nextChunk() {
        List<JobSpec> chunk = new ArrayList<>();
        long bytes = 0;
        while (chunk.size() < MAX_TASKS && bytes < MAX_BYTES && hasNext.getAsBoolean()) {
            JobSpec task = next.get();
            chunk.add(task);
            bytes += size(task);
        }
        return chunk;
    }

    private static long size(JobSpec task) {
        return (long) OVERHEAD + task.data().value().length;
    }
}
