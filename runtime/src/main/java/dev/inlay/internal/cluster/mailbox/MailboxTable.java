package dev.inlay.internal.cluster.mailbox;

import dev.inlay.internal.cluster.mailbox.MailboxStore.Key;
import dev.inlay.internal.cluster.mailbox.MailboxStore.Row;
import dev.inlay.internal.delivery.Backoff;
import dev.inlay.internal.support.ErrorMessages;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;
import reactor.util.retry.Retry;

/**
 * One mailbox's use of the store. It repeats operations that fail, and gives the mailbox up if they do so for too long. Before the first
 * one it inserts a <em>marker</em>, a row whose absence shows that the table has been emptied, as PostgreSQL does after a crash.
 */
final class MailboxTable {

    private static final Logger LOG = LoggerFactory.getLogger(CallMailbox.class);

    private static final Backoff BACKOFF = new Backoff(Duration.ofMillis(20), Duration.ofSeconds(1), 2);

    private final MailboxStore store;
    private final Key marker;
    private final Duration patience;
    private final Scheduler.Worker worker;
    private final Consumer<String> giveUp;
    private final TimeSource time;
    private final Mono<Void> marked;

    private volatile boolean isClosed;

    /** @param giveUp is called on the worker, with the reason */
    MailboxTable(
            MailboxStore store,
            String address,
            Duration patience,
            Scheduler.Worker worker,
            Consumer<String> giveUp,
            TimeSource time) {
        this.store = store;
        this.marker = new Key(address, address, 0);
        this.patience = patience;
        this.worker = worker;
        this.giveUp = giveUp;
        this.time = time;
        this.marked = repeated(same -> same.insert(List.of(new Row(marker, Frame.write(List.of())))))
                // The last members of an earlier cluster may have left rows.
                .doOnSuccess(done -> tidy(same -> same.sweep(key -> false)))
                .cache();
    }

    Key marker() {
        return marker;
    }

    /** Ends on any thread. After a failure, the mailbox is given up. */
    <T> Mono<T> run(Function<MailboxStore, Mono<T>> operation) {
        return marked.then(repeated(operation))
                .doOnError(error -> worker.schedule(() -> giveUp.accept(ErrorMessages.of(error))));
    }

    /** Continues on the worker, unless the mailbox has ended by then. An exception of the continuation gives the mailbox up. */
    <T> void run(Function<MailboxStore, Mono<T>> operation, Consumer<T> next) {
        run(operation)
                .onErrorComplete()
                .subscribe(result -> worker.schedule(() -> {
                    try {
                        if (!isClosed) {
                            next.accept(result);
                        }
                    } catch (RuntimeException | Error e) {
                        giveUp.accept(ErrorMessages.of(e));
                    }
                }));
    }

    private <T> Mono<T> repeated(Function<MailboxStore, Mono<T>> operation) {
        return Mono.defer(() -> {
            long start = time.nanoTime();
            return Mono.defer(() -> isClosed ? Mono.<T>empty() : operation.apply(store))
                    .retryWhen(Retry.from(failures ->
                            failures.concatMap(failure -> time.since(start).compareTo(patience) < 0
                                    ? Mono.delay(
                                            BACKOFF.after((int) failure.totalRetries() + 1), time.detachedScheduler())
                                    : Mono.error(failure.failure()))));
        });
    }

    /** Makes one attempt at work on which no call depends. */
    void tidy(Function<MailboxStore, Mono<Void>> operation) {
        if (!isClosed) {
            Mono.defer(() -> operation.apply(store))
                    .subscribe(null, error -> LOG.debug("The mailbox table keeps rows that nobody needs", error));
        }
    }

    /** Later operations do nothing. */
    void close() {
        isClosed = true;
    }
}
