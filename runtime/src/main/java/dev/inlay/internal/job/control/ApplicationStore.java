package dev.inlay.internal.job.control;

import dev.inlay.internal.encryption.Keyring;
import dev.inlay.internal.job.model.DocumentStore;
import dev.inlay.internal.job.model.JobKeys;
import dev.inlay.internal.job.model.KeyRange;
import dev.inlay.internal.job.model.QueueTarget;
import dev.inlay.internal.job.store.JobListing;
import dev.inlay.internal.job.store.JobStore;
import dev.inlay.internal.job.store.QueuedJob;
import dev.inlay.time.TimeSource;
import java.util.function.UnaryOperator;
import reactor.core.publisher.Mono;

/**
 * The part of a store that belongs to one application.
 *
 * @param target that of the application
 * @param keyOf gives the key of a job by its name
 * @param reloadPauses lets the triggers of this process act on a pause without waiting for their poll
 * @param wake the same for a job that has become due
 * @param keys let a search read encrypted arguments and reasons. The scheduler of the control plane has none
 */
public record ApplicationStore(
        JobStore jobs,
        QueueTarget.Application target,
        UnaryOperator<String> keyOf,
        Mono<Void> reloadPauses,
        Runnable wake,
        TimeSource time,
        Keyring keys) {

    public ApplicationStore(
            JobStore jobs,
            QueueTarget.Application target,
            UnaryOperator<String> keyOf,
            Mono<Void> reloadPauses,
            Runnable wake,
            TimeSource time) {
        this(jobs, target, keyOf, reloadPauses, wake, time, Keyring.NONE);
    }

    ApplicationStore with(Keyring others) {
        return new ApplicationStore(jobs, target, keyOf, reloadPauses, wake, time, others);
    }

    private static final int MAX_NAME = 512;

    DocumentStore documents() {
        return jobs.documents();
    }

    JobListing listing() {
        return jobs.listing();
    }

    /** What the keys of the failed triggers begin with. */
    String failedPrefix() {
        return JobKeys.failedOf(target);
    }

    /** Empty also for a name that no job can have. */
    Mono<QueuedJob> find(String job) {
        return Mono.fromSupplier(() -> keyOf.apply(job))
                .onErrorComplete(IllegalArgumentException.class)
                .flatMap(jobs::find);
    }

    /** The key of a document. */
    String key(String prefix, String name) {
        checkName(name);
        return prefix + target.text() + name;
    }

    /** What the keys of all jobs begin with. */
    String keyPrefix() {
        // No job has the empty name, so there is no key for it.
        String key = keyOf.apply("x");
        return key.substring(0, key.length() - 1);
    }

    static void checkName(String name) {
        if (name.length() > MAX_NAME || name.chars().anyMatch(Character::isISOControl)) {
            throw new IllegalArgumentException(
                    "the name is invalid (expected: at most " + MAX_NAME + " characters, and no control character)");
        }
    }

    KeyRange all(String prefix) {
        return KeyRange.of(prefix + target.text());
    }
}
