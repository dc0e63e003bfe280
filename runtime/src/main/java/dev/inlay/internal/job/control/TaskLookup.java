package dev.inlay.internal.job.control;

import dev.inlay.internal.job.model.KeyRange;
import dev.inlay.internal.job.model.SearchTags;
import dev.inlay.internal.job.model.TaskNames;
import dev.inlay.internal.job.store.FailedJobs;
import dev.inlay.internal.job.store.JobListing;
import dev.inlay.internal.job.store.QueueNames;
import dev.inlay.internal.support.StoredLabels;
import java.util.List;
import java.util.stream.Stream;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Finds the jobs and failed triggers that a text may name, through the index of the keys; see {@link SearchTags}. */
record TaskLookup(ApplicationStore store) {

    private static final int FEW = 100;

    /** The methods that have stored tasks. It reads one task of each. */
    Flux<String> methods() {
        String tasks = store.keyPrefix() + TaskNames.PREFIX;
        return firstMethodAfter(tasks, tasks)
                .expand(method -> firstMethodAfter(
                        tasks,
                        KeyRange.of(store.keyPrefix() + TaskNames.prefixOf(method))
                                .to()));
    }

    /** The methods that have stored tasks, failed triggers or a history. */
    Mono<String[]> methodsWithWork() {
        Flux<String> ofFailed = store.jobs()
                .failedTriggers()
                .queues(store.failedPrefix(), store.time().now())
                .flatMapIterable(queues -> queues)
                .map(QueueNames::methodOfFailed);
        return Flux.concat(methods(), ofFailed, RunHistory.methods(store))
                .distinct()
                .collectList()
                .map(names -> names.toArray(String[]::new));
    }

    private Mono<String> firstMethodAfter(String tasks, String key) {
        // A job that was scheduled with the prefix of tasks may name no method.
        return store.jobs()
                .scan(key, 1)
                .flatMapIterable(found -> found)
                .singleOrEmpty()
                .filter(job -> job.key().startsWith(tasks))
                .flatMap(job -> Mono.justOrEmpty(TaskNames.methodOf(job.name()))
                        .switchIfEmpty(Mono.defer(() -> firstMethodAfter(tasks, job.key()))));
    }

    /**
     * The candidates for a text. They may be repeated, and may not have the text.
     *
     * @param cut is called if a range has more than was read
     */
    Flux<JobListing.Listed> candidates(TaskFilter filter, Runnable cut) {
        String text = filter.text().strip();
        String tag = SearchTags.of(StoredLabels.of(text));
        List<String> tags = List.of(tag, SearchTags.ofMainWord(text));
        Flux<String> ofTasks = methods()
                .filter(filter::hasMethod)
                .concatMapIterable(method -> Stream.concat(
                                Stream.of(TaskNames.of(method, filter.text())),
                                tags.stream().map(each -> TaskNames.withTag(method, each)))
                        .toList());
        Flux<String> waiting = ofTasks.concatWith(isName(text) ? Mono.just(text) : Mono.empty())
                .map(name -> store.keyPrefix() + name);
        Flux<String> failed = Flux.fromIterable(tags)
                .concatWithValues(TaskNames.tagOf(text), TaskNames.tagOf(TaskNames.of("any", filter.text())))
                .concatWith(FailedJobs.isId(text) ? Mono.just(text) : Mono.empty())
                .distinct()
                .map(id -> store.failedPrefix() + id);
        return Flux.concat(waiting, failed)
                .concatMap(prefix -> withPrefix(prefix, cut))
                .concatWith(Flux.fromIterable(tags)
                        .concatMap(each -> LabelIndex.names(store, each, FEW, cut))
                        .distinct()
                        .concatMap(this::named));
    }

    private static boolean isName(String text) {
        return text.codePoints()
                .noneMatch(point -> Character.isISOControl(point) || Character.getType(point) == Character.SURROGATE);
    }

    private Flux<JobListing.Listed> withPrefix(String prefix, Runnable cut) {
        return store.listing()
                .withPrefix(prefix, JobListing.PAGE)
                .doOnNext(found -> {
                    if (found.size() == JobListing.PAGE) {
                        cut.run();
                    }
                })
                .flatMapIterable(found -> found);
    }

    /** The job with a name, and its failed triggers. */
    Flux<JobListing.Listed> named(String name) {
        return store.listing()
                .withKey(store.keyPrefix() + name)
                .concatWith(withPrefix(store.failedPrefix() + TaskNames.tagOf(name), () -> {})
                        .filter(failed -> failed.trigger().name().equals(name)));
    }
}
