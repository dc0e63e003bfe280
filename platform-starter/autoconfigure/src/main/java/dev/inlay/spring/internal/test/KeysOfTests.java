package dev.inlay.spring.internal.test;

import dev.inlay.internal.job.model.TaskNames;
import dev.inlay.job.JobClient;
import dev.inlay.job.TaskReceipt.Outcome;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import reactor.core.publisher.Mono;

/**
 * Keeps the task of an earlier test from making that of the current test a duplicate, where no reset lies between them. The earlier task is
 * deleted only when its key is needed, because tests that build on each other may wait for it. Thread-safe.
 */
public final class KeysOfTests {

    /** A name has a few hundred bytes at most. The keys beyond this number stay taken. */
    private static final int MAX_NAMES = 20_000;

    private final JobClient jobs;
    private final Set<String> ofCurrentTest = new HashSet<>();

    /** Each deletion happens once, and all tasks with its name wait for it. */
    private final Map<String, Mono<Void>> deletions = new HashMap<>();

    /** The tasks of the start belong to the application, and so to all tests. */
    private boolean isInTest;

    public KeysOfTests(JobClient jobs) {
        this.jobs = jobs;
    }

    /** Frees the key of a task, and then stores the task. */
    Mono<Outcome> storing(String task, Mono<Outcome> write) {
        return TaskNames.hasKey(task)
                ? Mono.defer(() -> deletionOf(task)).then(write).doOnNext(outcome -> stored(task, outcome))
                : write;
    }

    private synchronized Mono<Void> deletionOf(String task) {
        return isInTest ? deletions.getOrDefault(task, Mono.empty()) : Mono.empty();
    }

    private synchronized void stored(String task, Outcome outcome) {
        if (isInTest && outcome == Outcome.ENQUEUED && ofCurrentTest.size() + deletions.size() < MAX_NAMES) {
            ofCurrentTest.add(task);
        }
    }

    public synchronized void beginTest() {
        isInTest = true;
    }

    public synchronized void endTest() {
        isInTest = false;
        ofCurrentTest.forEach(task -> deletions.put(
                task,
                Mono.defer(() -> jobs.immediately().delete(task))
                        .onErrorComplete()
                        .cache()));
        ofCurrentTest.clear();
    }

    /** After a reset, which has deleted the tasks of all tests. */
    synchronized void clear() {
        ofCurrentTest.clear();
        deletions.clear();
    }
}
