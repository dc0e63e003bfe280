package dev.inlay.internal.job.store;

import dev.inlay.internal.job.model.DocumentStore;
import dev.inlay.internal.job.model.Trigger;
import dev.inlay.internal.schedule.FailedTrigger;
import dev.inlay.internal.schedule.FailedTriggers;
import dev.inlay.internal.schedule.TriggerLog;
import dev.inlay.internal.schedule.TriggerRule;
import dev.inlay.internal.support.ErrorMessages;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** The failed triggers of a shared store. An operation on many of them works in pages, so that it holds up no other job. Thread-safe. */
public final class QueuedFailedTriggers implements FailedTriggerStore {

    private static final Logger LOG = LoggerFactory.getLogger(QueuedFailedTriggers.class);

    private static final int PAGE = 250;
    private static final int FIRST_PAGE = 50;
    private static final int ALL = Integer.MAX_VALUE;
    private static final Instant ANY_TIME = TriggerRule.NEVER;

    private final FailedQueues store;
    private final JobListing listing;
    private final DocumentStore documents;
    private final FailureGrowth growth = new FailureGrowth();

    private record Ruled(String queue, RetentionRules.Rule rule) {}

    public QueuedFailedTriggers(FailedQueues store, JobListing listing, DocumentStore documents) {
        this.store = store;
        this.listing = listing;
        this.documents = documents;
    }

    @Override
    public Mono<List<String>> queues(String prefix, Instant now) {
        return afterExpiry(prefix, now).map(Ruled::queue).collectList();
    }

    /** Only one application's rules are in memory at a time. */
    private Flux<Ruled> afterExpiry(String prefix, Instant now) {
        return adopt(prefix)
                .then(listing.queues(QueueNames.failed(prefix, "")))
                .flatMapIterable(queues -> queues.stream()
                        .collect(Collectors.groupingBy(QueueNames::prefixOfFailed))
                        .entrySet())
                .concatMap(ofApp -> RetentionRules.read(documents, ofApp.getKey())
                        .flatMapIterable(rules -> ofApp.getValue().stream()
                                .map(queue -> new Ruled(queue, rules.of(QueueNames.methodOfFailed(queue))))
                                .toList()))
                .delayUntil(each -> expire(each, now));
    }

    /** Moves the triggers that are stored in {@link QueueNames#FORMER_FAILED} to the queues of their methods. */
    private Mono<Void> adopt(String prefix) {
        return store.former(prefix, PAGE)
                .flatMap(page -> Flux.fromIterable(page)
                        .flatMap(former -> store.adopt(former, queueOf(former.trigger())), PAGE)
                        .then(Mono.just(page.size())))
                .repeat()
                .takeUntil(found -> found < PAGE)
                .then();
    }

    private static String queueOf(Trigger kept) {
        String prefix = kept.key().substring(0, kept.key().length() - FailedJobs.ID_LENGTH);
        return QueueNames.failed(prefix, FailedJobs.methodOf(kept));
    }

    private Mono<Integer> expire(Ruled each, Instant now) {
        Duration maxAge = each.rule().maxAge();
        return maxAge == null
                ? Mono.empty()
                : discardOldest(each.queue(), now.minus(maxAge)).doOnNext(TriggerLog::discarded);
    }

    private Mono<Integer> discardOldest(String queue, Instant until) {
        return changeOldest(queue, until, ALL, key -> store.discard(queue, key, until));
    }

    /** Changes triggers, which thereby leave their queue, until it has taken so many. Returns how many it has changed. */
    private Mono<Integer> changeOldest(
            String queue, Instant until, long count, Function<String, Mono<Boolean>> change) {
        return Mono.defer(() -> {
            AtomicLong countLeft = new AtomicLong(count);
            AtomicBoolean hasMore = new AtomicBoolean();
            return store.oldest(queue, until, PAGE)
                    .doOnNext(page -> hasMore.set(page.size() == PAGE))
                    .flatMapIterable(page -> page)
                    .takeWhile(_ -> countLeft.getAndDecrement() > 0)
                    .flatMap(change, PAGE)
                    .repeat(() -> hasMore.get() && countLeft.get() > 0)
                    .reduce(0, (sum, isChanged) -> isChanged ? sum + 1 : sum);
        });
    }

    @Override
    public Mono<FailedTriggers.Page> list(String prefix, int limit, Instant now) {
        int size = Math.max(0, Math.min(limit, FailedTriggers.MAX_LISTED));
        return queues(prefix, now)
                .flatMap(queues -> Mono.zip(
                        Flux.fromIterable(queues)
                                .concatMap(queue -> listing.count(queue, ALL))
                                .reduce(0L, Long::sum),
                        newest(queues, Math.max(1, Math.min(size, FIRST_PAGE)))
                                .take(size)
                                .collectList(),
                        (total, newest) -> new FailedTriggers.Page(Math.max(total.intValue(), newest.size()), newest)));
    }

    private Flux<FailedTrigger> newest(List<String> queues, int firstPage) {
        return JobListing.merge(
                queues.stream()
                        .map(queue -> listing.walk(queue, JobListing.Place.FIRST, firstPage, true)
                                .map(JobListing.Step::job)
                                .map(kept -> FailedJobs.listed(kept.trigger(), kept.at(), kept.data())))
                        .toList(),
                Comparator.comparing(FailedTrigger::failed).reversed());
    }

    @Override
    public Mono<Integer> retry(String prefix, @Nullable String id, Instant now) {
        return change(prefix, id, now, (queue, key) -> store.retry(queue, key, now));
    }

    @Override
    public Mono<Integer> discard(String prefix, @Nullable String id, Instant now) {
        return change(prefix, id, now, (queue, key) -> store.discard(queue, key, ANY_TIME));
    }

    private Mono<Integer> change(
            String prefix, @Nullable String id, Instant now, BiFunction<String, String, Mono<Boolean>> change) {
        Flux<String> queues = afterExpiry(prefix, now).map(Ruled::queue);
        if (id == null) {
            // The number is fixed first, because retries that fail at once return to the queue.
            return queues.concatMap(queue -> listing.count(queue, ALL)
                            .flatMap(count -> changeOldest(queue, ANY_TIME, count, key -> change.apply(queue, key))))
                    .reduce(0, Integer::sum);
        }
        return queues.then(FailedJobs.isId(id) ? listing.withKey(prefix + id) : Mono.empty())
                .filter(found -> QueueNames.isFailed(found.queue()))
                .flatMap(found -> change.apply(found.queue(), prefix + id))
                .map(isChanged -> isChanged ? 1 : 0)
                .defaultIfEmpty(0);
    }

    @Override
    public Mono<Void> retain(String prefix, RetentionRules rules) {
        return rules.mergeInto(documents, prefix).then();
    }

    @Override
    public Mono<Void> trim(String prefix, Instant now) {
        return logFailure(afterExpiry(prefix, now).concatMap(each -> reportGrowth(each.queue(), now)));
    }

    /** An outage is reported elsewhere. Any other failure, such as a retention that cannot be read, lets the store grow unnoticed. */
    private static Mono<Void> logFailure(Flux<?> trimming) {
        return trimming.doOnError(error -> LOG.atLevel(error instanceof StoreException ? Level.DEBUG : Level.WARN)
                        .log("Old failed triggers cannot be deleted: {}", ErrorMessages.of(error)))
                .onErrorComplete()
                .then();
    }

    private Mono<Void> reportGrowth(String queue, Instant now) {
        return growth.isDue(queue, now)
                ? listing.count(queue, ALL)
                        .doOnNext(count -> growth.counted(queue, count, now))
                        .then()
                : Mono.empty();
    }
}
