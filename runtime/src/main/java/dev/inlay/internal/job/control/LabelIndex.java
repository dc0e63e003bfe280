package dev.inlay.internal.job.control;

import dev.inlay.internal.job.model.DocumentStore;
import dev.inlay.internal.job.model.KeyRange;
import dev.inlay.internal.job.model.SchedulerDocuments;
import dev.inlay.internal.job.store.JobListing;
import dev.inlay.internal.schedule.TriggerRule;
import dev.inlay.internal.text.Sha256;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Stream;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Finds tasks by their labels if their names have a key in place of the label's {@linkplain SearchTags tag}. An entry is only a hint: it is written
 * apart from the task's transaction, and stays after the task has ended. Each write therefore also deletes some entries whose tasks are gone.
 */
public final class LabelIndex {

    /** A younger entry may belong to a task that is not committed yet, or that waits in the outbox. */
    private static final Duration MIN_AGE = Duration.ofDays(1);

    /** A local store has the entries in memory. It gets each task from its own process, whose outbox writes the entry again. */
    private static final Duration MIN_AGE_IN_MEMORY = Duration.ofSeconds(10);

    private static final int NAME_DIGITS = 16;

    /** @param task its name */
    public record Entry(String task, String tag) {}

    /** The document of an entry. */
    record Stored(String task, Instant written) {}

    private LabelIndex() {}

    static Mono<Boolean> add(ApplicationStore store, Entry[] entries) {
        Instant now = store.time().now();
        List<DocumentStore.Document> documents = Stream.of(entries)
                .distinct()
                .map(entry -> new DocumentStore.Document(
                        store.key(
                                SchedulerDocuments.LABELS,
                                entry.tag() + Sha256.hex(entry.task()).substring(0, NAME_DIGITS)),
                        SchedulerDocuments.encode(new Stored(entry.task(), now))))
                .toList();
        return store.documents()
                .writeAll(documents, TriggerRule.NEVER)
                .then(sweep(store, Math.min(2 * documents.size(), JobListing.PAGE), now))
                .thenReturn(true);
    }

    /** The keys are hashes, so a random key gives a fair sample, and no instance has to remember where it was. */
    private static Mono<Void> sweep(ApplicationStore store, int size, Instant now) {
        Instant young = now.minus(store.jobs().isLocal() ? MIN_AGE_IN_MEMORY : MIN_AGE);
        KeyRange all = store.all(SchedulerDocuments.LABELS);
        String from = all.from()
                + HexFormat.of().toHexDigits(ThreadLocalRandom.current().nextInt());
        return store.documents()
                .read(new KeyRange(from, all.to()), size)
                .flatMapIterable(sample -> sample)
                .concatWith(store.documents()
                        .read(new KeyRange(all.from(), from), size)
                        .flatMapIterable(rest -> rest))
                .take(size)
                .filter(entry -> decode(entry).written().isBefore(young))
                .concatMap(entry -> new TaskLookup(store)
                        .named(decode(entry).task())
                        .hasElements()
                        .flatMap(exists ->
                                exists ? Mono.empty() : store.documents().delete(KeyRange.only(entry.key()))))
                .then();
    }

    private static Stored decode(DocumentStore.Document entry) {
        return SchedulerDocuments.decode(entry.key(), entry.content(), Stored.class);
    }

    /** The names of the tasks whose tags begin with this one. */
    static Flux<String> names(ApplicationStore store, String tag, int limit, Runnable cut) {
        return store.documents()
                .read(KeyRange.of(store.key(SchedulerDocuments.LABELS, tag)), limit)
                .doOnNext(found -> {
                    if (found.size() == limit) {
                        cut.run();
                    }
                })
                .flatMapIterable(found -> found)
                .map(entry -> decode(entry).task());
    }
}
