package dev.inlay.spring.internal.job;

import dev.inlay.internal.job.client.JobChanges;
import dev.inlay.internal.job.client.JobOutbox;
import dev.inlay.spring.internal.outbox.OutboxTable;
import dev.inlay.spring.internal.transaction.BatchedLookups;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import reactor.core.publisher.Mono;

/** Looks for changes of jobs in the outbox. Lookups that wait at the same time share one query. Thread-safe. */
public final class JobChangeLookups {

    /** Every database accepts a list of so many parameters. */
    private static final int BATCH = 500;

    private final OutboxTable table;
    private final BatchedLookups lookups = new BatchedLookups("the lookups of jobs in the outbox", BATCH, this::query);

    public JobChangeLookups(OutboxTable table) {
        this.table = table;
    }

    /** Whether a change that concerns the topic was committed before this call, and still waits. */
    public Mono<Boolean> hasChange(String topic) {
        return lookups.has(topic);
    }

    private Mono<Predicate<String>> query(List<String> topics) {
        if (!topics.contains(JobOutbox.ANY_JOB)) {
            return queryTopics(topics);
        }
        return table.hasEvents(JobChanges.DESTINATION)
                .filter(hasAny -> hasAny)
                .flatMap(hasAny -> queryTopics(topics))
                .map(found -> found.or(JobOutbox.ANY_JOB::equals))
                .defaultIfEmpty(topic -> false);
    }

    private Mono<Predicate<String>> queryTopics(List<String> topics) {
        List<String> all = Stream.concat(Stream.of(JobOutbox.ANY_JOB), topics.stream())
                .distinct()
                .toList();
        return table.topicsWithEvents(JobChanges.DESTINATION, all)
                .map(Set::copyOf)
                .map(found -> topic -> found.contains(topic) || found.contains(JobOutbox.ANY_JOB));
    }
}
