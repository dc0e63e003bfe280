package dev.inlay.spring.internal.job;

import dev.inlay.internal.job.client.JobChanges;
import dev.inlay.internal.job.client.JobOutbox;
import dev.inlay.internal.job.client.TaskSink;
import dev.inlay.internal.schedule.JobSpec;
import dev.inlay.job.JobClient;
import dev.inlay.pubsub.PublishRequest;
import dev.inlay.spring.internal.transaction.CallerConnection;
import dev.inlay.spring.internal.transaction.ConnectionTemplate;
import dev.inlay.spring.internal.transaction.JdbcCaller;
import dev.inlay.spring.internal.transaction.SideCalls;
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
    public Mono<Void> add(List<JobSpec> tasks, Supplier<List<PublishRequest>> events) {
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
