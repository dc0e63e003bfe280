package dev.inlay.internal.job.control;

import dev.inlay.internal.job.model.KeyRange;
import dev.inlay.internal.job.model.TaskNames;
import dev.inlay.internal.job.model.Trigger;
import dev.inlay.internal.job.store.QueuedJob;
import java.util.List;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Asks for a page of the stored jobs: the named ones, and then the tasks, each in the order of their names. A search reads a limited range of
 * keys, however many jobs there are.
 *
 * @param prefix the beginning of the name of a job, or of the method of a task
 * @param after the {@link Page#next} of the previous page; empty for the first page
 */
public record JobSearch(Kind kind, String prefix, String after, int limit) {

    public static final int MAX_LIMIT = 100;
    private static final int MAX_EXAMINED = 1000;
    private static final int KEYS_PER_READ = 100;
    private static final int CONCURRENT_READS = 10;

    /** Which jobs a search finds. */
    public enum Kind {
        ALL,
        NAMED,
        RECURRING
    }

    /** @param next empty on the last page. A page of recurring jobs can be short or empty although another page follows. */
    public record Page(List<JobEntry> jobs, String next) {}

    Mono<Page> execute(ApplicationStore store) {
        ApplicationStore.checkName(prefix);
        ApplicationStore.checkName(after);
        int size = Math.max(1, Math.min(limit, MAX_LIMIT));
        return candidates(store)
                .take((kind == Kind.RECURRING ? MAX_EXAMINED : size) + 1L)
                .collectList()
                .flatMap(examined -> {
                    List<Trigger> matches = examined.stream()
                            .filter(job -> kind != Kind.RECURRING || job.isRepeating())
                            .toList();
                    String next = matches.size() > size
                            ? matches.get(size - 1).name()
                            : examined.size() > MAX_EXAMINED
                                    ? examined.get(MAX_EXAMINED).name()
                                    : "";
                    return JobSnapshot.read(store)
                            .flatMapMany(snapshot -> Flux.fromIterable(matches)
                                    .take(size)
                                    .flatMapSequential(job -> store.jobs().find(job.key()), CONCURRENT_READS)
                                    .map(snapshot::entry))
                            .collectList()
                            .map(jobs -> new Page(jobs, next));
                });
    }

    private Flux<Trigger> candidates(ApplicationStore store) {
        Flux<Trigger> named = isTask(prefix) || isTask(after) ? Flux.empty() : scan(store, prefix, after);
        return kind != Kind.ALL
                ? named
                : named.concatWith(
                        scan(store, isTask(prefix) ? prefix : TaskNames.PREFIX + prefix, isTask(after) ? after : ""));
    }

    /** Skips the tasks unless the prefix is that of tasks. */
    private static Flux<Trigger> scan(ApplicationStore store, String prefix, String after) {
        String base = store.keyPrefix();
        Mono<Trigger> exact =
                after.isEmpty() && !prefix.isEmpty() ? store.find(prefix).map(QueuedJob::trigger) : Mono.empty();
        Flux<Trigger> following = store.jobs()
                .scan(base + (after.isEmpty() ? prefix : after), KEYS_PER_READ)
                .expand(page -> {
                    String last = page.size() < KEYS_PER_READ
                            ? ""
                            : page.get(KEYS_PER_READ - 1).key();
                    if (!last.startsWith(base + prefix)) {
                        return Mono.empty();
                    }
                    boolean skipsTasks = !isTask(prefix) && last.startsWith(base + TaskNames.PREFIX);
                    return store.jobs()
                            .scan(
                                    skipsTasks
                                            ? KeyRange.of(base + TaskNames.PREFIX)
                                                    .to()
                                            : last,
                                    KEYS_PER_READ);
                })
                .concatMapIterable(page -> page, 1);
        // A task that a transaction has staged has a longer key, and is no job yet.
        return exact.concatWith(following)
                .filter(job -> job.key().equals(base + job.name())
                        && job.name().startsWith(prefix)
                        && isTask(job.name()) == isTask(prefix));
    }

    private static boolean isTask(String name) {
        return name.startsWith(TaskNames.PREFIX);
    }
}
