package com.example.runs.contract;

import dev.inlay.job.JobContext;
import dev.inlay.workflow.ActivityContext;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;

/** What the runs of one case have seen. */
final class Probe {
    private static final Map<String, Probe> ALL = new ConcurrentHashMap<>();

    /** A scheduled method has no argument that could name its case. */
    private static volatile Case.Cause currentCause;

    final Case row;
    final AtomicInteger runs = new AtomicInteger();
    final List<Integer> attempts = new CopyOnWriteArrayList<>();
    final CountDownLatch repeated = new CountDownLatch(1);

    volatile String job;
    volatile boolean isWaiting;
    volatile boolean hasLearned;
    volatile boolean hasEnded;
    volatile boolean hasOverlapped;
    volatile boolean isDeadLetter;
    volatile Throwable cleanUpFailure;
    volatile Throwable callerFailure;
    volatile List<Integer> committed;
    volatile boolean isSettled;

    private Probe(Case row) {
        this.row = row;
    }

    static List<Probe> createAll(Case.Cause cause) {
        List<Probe> probes = Case.allFor(cause).stream().map(Probe::new).toList();
        probes.forEach(each -> ALL.put(each.row.id(), each));
        currentCause = cause;
        return probes;
    }

    static Probe of(String id) {
        return ALL.get(id);
    }

    static String scheduled(Case.Returns returns, Case.Place place) {
        return new Case(Case.Kind.SCHEDULED, returns, currentCause, place).id();
    }

    /** Returns the number of the run, from 1. */
    int begin() {
        if (row.hasAttempts()) {
            attempts.add(
                    row.isJob()
                            ? JobContext.current().attempt()
                            : ActivityContext.current().attempt());
        }
        int run = runs.incrementAndGet();
        if (run > 1) {
            if (!hasEnded) {
                hasOverlapped = true;
            }
            repeated.countDown();
        }
        return run;
    }

    @Override
    public String toString() {
        return row.id();
    }
}
