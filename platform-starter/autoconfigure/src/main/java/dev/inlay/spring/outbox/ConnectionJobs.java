package dev.inlay.spring.outbox;

import dev.inlay.job.JobClient;
import dev.inlay.job.internal.JobChanges;
import dev.inlay.job.internal.JobOutbox;
import dev.inlay.job.internal.TaskSink;
import dev.inlay.pubsub.PublishRequest;
import dev.inlay.scheduler.Job;
import java.sql.Connection;
import java.util.List;
import java.util.function.Supplier;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Stores tasks and changes of jobs in the transaction of a given connection. */
record ConnectionJobs(CallerConnection given, JobChanges changes, TaskOutbox outbox)
        implements JobOutbox, TaskSink, TaskSink.Source {

    JobClient client() {
        return changes.client(this, this);
    }

    @Override
    public JobClient clientWith(Connection connection) {
        return new ConnectionJobs(new CallerConnection(connection), changes, outbox).client();
    }

    @Override
    public Mono<TaskSink> current() {
        return Mono.just(this);
    }

    @Override
    public Mono<Void> add(List<Job> tasks, Supplier<List<PublishRequest>> events) {
        return given.use(Mono.defer(
                        () -> changes.taskTable().insert(new JdbcCaller(ConnectionTemplate.of(given)), tasks))
                .switchIfEmpty(Mono.defer(() -> outbox.relayOf(given).flatMap(relay -> relay.storeAll(events.get()))))
                .flatMap(given::afterPossibleCommit));
    }

    @Override
    public <T> Mono<T> await(Mono<T> read) {
        return keepTransaction(read.flux()).singleOrEmpty();
    }

    @Override
    public Mono<Boolean> offer(String topic, Supplier<PublishRequest> change) {
        return given.use(Mono.defer(() -> {
                    PublishRequest stored = JobChangeGroups.orderedByJob(change.get());
                    return outbox.relayOf(given).flatMap(relay -> relay.store(stored));
                }))
                .thenReturn(true);
    }

    @Override
    public <T> Flux<T> keepTransaction(Flux<T> read) {
        return Flux.deferContextual(
                context -> SideCalls.onCallerThread(read.collectList().contextWrite(context), "a read of jobs")
                        .flatMapIterable(all -> all));
    }
}
