package dev.inlay.spring.outbox;

import dev.inlay.internal.concurrent.Batcher;
import dev.inlay.internal.concurrent.QueueLimit;
import dev.inlay.job.internal.JobChanges;
import dev.inlay.job.internal.JobOutbox;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import reactor.core.publisher.Mono;

/** Looks for changes of jobs in the outbox. Lookups that wait at the same time share one query. Thread-safe. */
final class JobChangeLookups {

    /** Every database accepts a list of so many parameters. */
    private static final int BATCH = 500;

    private final OutboxTable table;
    private final Batcher<Lookup> lookups = Batcher.<Lookup>builder(
                    "the lookups of jobs in the outbox",
                    lookup -> lookup.topic().length(),
                    this::query)
            .batchCount(BATCH)
            .queueLimit(new QueueLimit(10_000, 8 << 20))
            .build();

    private record Lookup(String topic, AtomicBoolean isFound) {}

    JobChangeLookups(OutboxTable table) {
        this.table = table;
    }

    /** Whether a change that concerns the topic was committed before this call, and still waits. */
    Mono<Boolean> hasChange(String topic) {
        return Mono.defer(() -> {
            Lookup lookup = new Lookup(topic, new AtomicBoolean());
            return lookups.add(lookup).then(Mono.fromSupplier(lookup.isFound()::get));
        });
    }

    private Mono<Void> query(List<Lookup> batch) {
        List<Lookup> ofAnyJob = batch.stream()
                .filter(lookup -> lookup.topic().equals(JobOutbox.ANY_JOB))
                .toList();
        if (ofAnyJob.isEmpty()) {
            return queryTopics(batch);
        }
        return table.hasEvents(JobChanges.DESTINATION).filter(hasAny -> hasAny).flatMap(hasAny -> queryTopics(batch)
                .doOnSuccess(done -> ofAnyJob.forEach(lookup -> lookup.isFound().set(true))));
    }

    private Mono<Void> queryTopics(List<Lookup> batch) {
        List<String> topics = Stream.concat(
                        Stream.of(JobOutbox.ANY_JOB), batch.stream().map(Lookup::topic))
                .distinct()
                .toList();
        return table.topicsWithEvents(JobChanges.DESTINATION, topics)
                .map(Set::copyOf)
                .doOnNext(found -> batch.forEach(lookup ->
                        lookup.isFound().set(found.contains(lookup.topic()) || found.contains(JobOutbox.ANY_JOB))))
                .then();
    }
}
