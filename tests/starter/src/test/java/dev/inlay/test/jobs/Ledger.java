package dev.inlay.test.jobs;

import dev.inlay.job.Durable;
import dev.inlay.job.JobClient;
import dev.inlay.job.TaskFailure;
import dev.inlay.job.TaskOptions;
import dev.inlay.test.jobs.Office.Calls;
import dev.inlay.test.jobs.Office.Letter;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/** Methods for tasks with keys, and one whose failure calls another one. */
class Ledger {

    /** The seconds after which a payment throws an error. */
    static final int FATAL = 7;

    private final Calls calls;
    private final JobClient jobs;
    private final List<TaskFailure> failures = new CopyOnWriteArrayList<>();

    Ledger(Calls calls, JobClient jobs) {
        this.calls = calls;
        this.jobs = jobs;
    }

    List<TaskFailure> failures() {
        return failures;
    }

    @Durable
    void book(String entry) throws InterruptedException {
        calls.add(entry, Duration.ofMinutes(1));
    }

    @Durable(concurrencyPerKey = 2)
    void export(String entry) throws InterruptedException {
        calls.add(entry, Duration.ofMinutes(1));
    }

    /** Enqueues its successor on another thread. */
    @Durable
    Mono<String> poll(int round) {
        calls.add("poll");
        return Mono.just(round + 1)
                .filter(next -> next <= 3)
                .publishOn(Schedulers.boundedElastic())
                .flatMap(next -> jobs.enqueue(
                        Ledger.class,
                        ledger -> ledger.poll(next),
                        TaskOptions.after(Duration.ofMinutes(1)).withKey("payment")));
    }

    @Durable(
            attempts = 3,
            noRetryFor = {IOException.class, LinkageError.class},
            timeout = "1m",
            onFailure = "notPaid")
    void pay(List<Letter> invoices, int seconds) throws IOException, InterruptedException {
        calls.add("pay", Duration.ofSeconds(seconds));
        if (invoices.isEmpty()) {
            throw new IOException("no invoice");
        } else if (seconds == FATAL) {
            throw new NoClassDefFoundError("com/example/Bank");
        }
        throw new IllegalStateException("no money");
    }

    @Durable(attempts = 2)
    void notPaid(List<Letter> invoices, int seconds, TaskFailure failure) {
        calls.add("not paid " + invoices.stream().map(Letter::to).toList() + " " + seconds);
        failures.add(failure);
        if (invoices.isEmpty()) {
            throw new IllegalStateException("nobody to tell");
        }
    }
}
