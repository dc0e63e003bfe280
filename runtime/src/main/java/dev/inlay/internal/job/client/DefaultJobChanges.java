package dev.inlay.internal.job.client;

import dev.inlay.error.ErrorCode.GrpcStatus;
import dev.inlay.error.InlayException;
import dev.inlay.error.JobError;
import dev.inlay.internal.job.model.EnvelopeCodec;
import dev.inlay.internal.job.model.TaskTable;
import dev.inlay.internal.pubsub.TurnMessages;
import dev.inlay.internal.schedule.JobSpec;
import dev.inlay.job.JobClient;
import dev.inlay.job.JobException;
import dev.inlay.pubsub.PublishRequest;
import dev.inlay.scheduler.JobSchedulerException;
import dev.inlay.time.TimeSource;
import java.util.List;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** {@link JobChanges} of the runtime's scheduler. */
record DefaultJobChanges(DefaultJobClient immediate, TimeSource time) implements JobChanges {

    private static final Logger LOG = LoggerFactory.getLogger(DefaultJobChanges.class);

    @Override
    public JobClient client(JobOutbox outbox) {
        TaskSink inOutbox = sinkOf(outbox);
        return new TransactionalJobClient(immediate, outbox, () -> Mono.just(inOutbox), Mono.empty(), time);
    }

    @Override
    public JobClient client(JobOutbox outbox, TaskSink.Source transactions) {
        Mono<TaskSink> ofTurn = Mono.deferContextual(subscriber -> Mono.justOrEmpty(TurnMessages.of(subscriber)))
                .map(turn -> sinkOf((_, change) -> TurnMessages.offer(turn, change)));
        return new TransactionalJobClient(immediate, outbox, transactions, ofTurn, time);
    }

    private TaskSink sinkOf(JobOutbox outbox) {
        return new TaskSink() {
            @Override
            public Mono<Void> add(List<JobSpec> tasks, Supplier<List<PublishRequest>> events) {
                return Flux.fromIterable(events.get())
                        .concatMap(event -> outbox.offer(event.topic(), () -> event)
                                .flatMap(isStored -> isStored ? Mono.empty() : apply(event)))
                        .then();
            }

            @Override
            public <T> Mono<T> await(Mono<T> read) {
                return outbox.keepTransaction(read.flux()).singleOrEmpty();
            }
        };
    }

    @Override
    public TaskTable taskTable() {
        TaskTable table = immediate.scheduler().extension(TaskTable.class);
        return (caller, tasks) -> table == null
                ? Mono.empty()
                : table.insert(caller, tasks)
                        .onErrorMap(
                                JobSchedulerException.class,
                                error -> DefaultJobClient.explain(
                                        "enqueue",
                                        tasks.get(0).key().name(),
                                        JobException.of(JobError.SCHEDULE, error)));
    }

    @Override
    public Mono<Void> checkRights(TaskTable.Caller caller) {
        TaskTable table = immediate.scheduler().extension(TaskTable.class);
        return table == null ? Mono.empty() : table.checkRights(caller);
    }

    @Override
    public Mono<Void> apply(PublishRequest stored) {
        return Mono.defer(() -> {
            JobChange change = JobChange.of(stored);
            String dataType = JobChange.dataTypeOf(stored);
            return change.applyTo(immediate.writer(), dataType)
                    // The entry that was written at the call may have been swept while the task waited in the outbox.
                    .doOnSuccess(done -> immediate
                            .handlers()
                            .tasks()
                            .indexLabel(
                                    change.name(),
                                    EnvelopeCodec.decodeBeginning(dataType).label()))
                    .onErrorResume(DefaultJobChanges::isInvalid, error -> {
                        LOG.error(
                                "The committed change of the job '{}' is skipped: {}",
                                change.name(),
                                error.getMessage());
                        return Mono.empty();
                    });
        });
    }

    private static boolean isInvalid(Throwable error) {
        return error instanceof InlayException rejected && rejected.grpcStatus() == GrpcStatus.INVALID_ARGUMENT;
    }
}
