package dev.inlay.controlplane.scheduler;

import com.google.protobuf.Message;
import dev.inlay.internal.job.model.JobKeys;
import dev.inlay.internal.job.model.JobTimes;
import dev.inlay.internal.job.model.QueueTarget;
import dev.inlay.internal.job.store.JobStore;
import dev.inlay.internal.job.store.ListTooLongException;
import dev.inlay.internal.job.store.StoreException;
import dev.inlay.internal.job.trigger.JobCreation;
import dev.inlay.internal.job.trigger.TriggerLoop;
import dev.inlay.internal.memory.MemoryBudget;
import dev.inlay.protocol.internal.scheduler.DeleteByMetadataRequest;
import dev.inlay.protocol.internal.scheduler.DeleteByMetadataResponse;
import dev.inlay.protocol.internal.scheduler.DeleteByNamePrefixRequest;
import dev.inlay.protocol.internal.scheduler.DeleteByNamePrefixResponse;
import dev.inlay.protocol.internal.scheduler.DeleteJobRequest;
import dev.inlay.protocol.internal.scheduler.DeleteJobResponse;
import dev.inlay.protocol.internal.scheduler.GetJobRequest;
import dev.inlay.protocol.internal.scheduler.GetJobResponse;
import dev.inlay.protocol.internal.scheduler.Host;
import dev.inlay.protocol.internal.scheduler.JobMetadata;
import dev.inlay.protocol.internal.scheduler.ListJobsRequest;
import dev.inlay.protocol.internal.scheduler.ListJobsResponse;
import dev.inlay.protocol.internal.scheduler.ScheduleJobRequest;
import dev.inlay.protocol.internal.scheduler.ScheduleJobResponse;
import dev.inlay.protocol.internal.scheduler.SchedulerGrpc;
import dev.inlay.protocol.internal.scheduler.WatchHostsRequest;
import dev.inlay.protocol.internal.scheduler.WatchHostsResponse;
import dev.inlay.protocol.internal.scheduler.WatchJobsRequest;
import dev.inlay.protocol.internal.scheduler.WatchJobsResponse;
import dev.inlay.time.TimeSource;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.util.List;
import java.util.function.Supplier;
import reactor.core.Disposable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

/** Dapr's scheduler API. Thread-safe and non-blocking. */
final class SchedulerService extends SchedulerGrpc.SchedulerImplBase {

    private final JobStore store;
    private final TriggerLoop triggers;
    private final JobCreation creation;
    private final Flux<List<String>> addresses;
    private final Mono<Void> joined;
    private final AppAuthorization authorization;
    private final SchedulerMetrics metrics;
    private final Sinks.Empty<Void> shutdown = Sinks.empty();
    private volatile boolean isShuttingDown;

    /** @param addresses host and port of all replicas, now and after each change */
    SchedulerService(
            JobStore store,
            TriggerLoop triggers,
            JobTimes times,
            Flux<List<String>> addresses,
            AppAuthorization authorization,
            SchedulerMetrics metrics,
            TimeSource time) {
        this.store = store;
        this.triggers = triggers;
        this.creation = new JobCreation(store, triggers, times, time);
        this.addresses = addresses;
        this.joined = addresses.next().then().cache();
        this.authorization = authorization;
        this.metrics = metrics;
    }

    /** Rejects further calls. */
    void shutDown() {
        isShuttingDown = true;
        shutdown.tryEmitEmpty();
    }

    @Override
    public void scheduleJob(ScheduleJobRequest request, StreamObserver<ScheduleJobResponse> caller) {
        respond(caller, () -> {
            authorization.check(request.getMetadata());
            String key = JobKeys.key(request.getName(), request.getMetadata());
            QueueTarget target = JobKeys.target(request.getMetadata());
            return create(request, key)
                    .doOnSuccess(created -> metrics.created(target))
                    .doOnError(error -> metrics.rejected(target))
                    .thenReturn(ScheduleJobResponse.getDefaultInstance());
        });
    }

    private Mono<Void> create(ScheduleJobRequest request, String key) {
        return creation.create(request)
                .filter(Boolean::booleanValue)
                .switchIfEmpty(Mono.error(() -> Status.ALREADY_EXISTS
                        .withDescription("job already exists: '" + key + "'")
                        .asRuntimeException()))
                .then();
    }

    @Override
    public void getJob(GetJobRequest request, StreamObserver<GetJobResponse> caller) {
        respond(caller, () -> {
            authorization.check(request.getMetadata());
            return store.get(JobKeys.key(request.getName(), request.getMetadata()))
                    .map(found -> ifRoom(
                            GetJobResponse.newBuilder().setJob(found.getJob()).build()))
                    .switchIfEmpty(Mono.error(() -> Status.NOT_FOUND
                            .withDescription("job not found: " + request.getName())
                            .asRuntimeException()));
        });
    }

    @Override
    public void deleteJob(DeleteJobRequest request, StreamObserver<DeleteJobResponse> caller) {
        respond(caller, () -> {
            authorization.check(request.getMetadata());
            return store.delete(JobKeys.key(request.getName(), request.getMetadata()))
                    .doOnSuccess(done -> metrics.deleted(JobKeys.target(request.getMetadata())))
                    .thenReturn(DeleteJobResponse.getDefaultInstance());
        });
    }

    @Override
    public void listJobs(ListJobsRequest request, StreamObserver<ListJobsResponse> caller) {
        respond(caller, () -> {
            authorization.check(request.getMetadata());
            return store.list(JobKeys.prefix(request.getMetadata()))
                    .map(jobs -> ifRoom(
                            ListJobsResponse.newBuilder().addAllJobs(jobs).build()));
        });
    }

    /** Small requests that were admitted together can have large responses, which the database reads faster than the network sends. */
    private static <T extends Message> T ifRoom(T response) {
        MemoryBudget memory = MemoryBudget.PROCESS;
        int size = response.getSerializedSize();
        if (size > SchedulerLimits.SMALL_RESPONSE && memory.used() + size > memory.limit()) {
            throw Status.UNAVAILABLE
                    .withDescription("the scheduler is busy with large jobs (cure: retry the call)")
                    .asRuntimeException();
        }
        return response;
    }

    /** The flag {@code id_prefix_match} only concerns the ids of actors: other jobs are never deleted by a part of an app id. */
    @Override
    public void deleteByMetadata(DeleteByMetadataRequest request, StreamObserver<DeleteByMetadataResponse> caller) {
        JobMetadata metadata = request.getMetadata();
        String actor = metadata.getTarget().getActor().getId();
        respond(
                caller,
                () -> deleteAll(
                                metadata,
                                () -> request.getIdPrefixMatch()
                                        ? JobKeys.target(metadata).text() + actor
                                        : JobKeys.prefix(metadata))
                        .thenReturn(DeleteByMetadataResponse.getDefaultInstance()));
    }

    @Override
    public void deleteByNamePrefix(
            DeleteByNamePrefixRequest request, StreamObserver<DeleteByNamePrefixResponse> caller) {
        JobMetadata metadata = request.getMetadata();
        respond(
                caller,
                () -> deleteAll(metadata, () -> JobKeys.prefix(metadata) + request.getNamePrefix())
                        .thenReturn(DeleteByNamePrefixResponse.getDefaultInstance()));
    }

    private Mono<Void> deleteAll(JobMetadata metadata, Supplier<String> prefix) {
        authorization.check(metadata);
        return store.deleteAll(prefix.get()).doOnSuccess(done -> metrics.bulkDeleted());
    }

    @Override
    public void watchHosts(WatchHostsRequest request, StreamObserver<WatchHostsResponse> caller) {
        Disposable subscription = addresses
                .map(SchedulerService::hosts)
                .takeUntilOther(shutdown.asMono())
                .subscribe(caller::onNext, caller::onError, caller::onCompleted);
        ((ServerCallStreamObserver<WatchHostsResponse>) caller).setOnCancelHandler(subscription::dispose);
    }

    private static WatchHostsResponse hosts(List<String> addresses) {
        WatchHostsResponse.Builder hosts = WatchHostsResponse.newBuilder();
        addresses.forEach(address -> hosts.addHosts(Host.newBuilder().setAddress(address)));
        return hosts.build();
    }

    @Override
    public StreamObserver<WatchJobsRequest> watchJobs(StreamObserver<WatchJobsResponse> caller) {
        return new AppStream(
                triggers,
                authorization,
                metrics,
                (ServerCallStreamObserver<WatchJobsResponse>) caller,
                () -> isShuttingDown);
    }

    /**
     * Calls the method on this thread, which has the identity of the caller, and sends its result. Waits until this replica
     * has joined the others.
     */
    <T> void respond(StreamObserver<T> caller, Supplier<Mono<T>> method) {
        Mono<T> result;
        try {
            if (isShuttingDown) {
                throw shuttingDown();
            }
            result = joined.then(method.get());
        } catch (RuntimeException e) {
            result = Mono.error(e);
        }
        // With a handler, a response to a caller that has gone is ignored instead of failing.
        ((ServerCallStreamObserver<T>) caller).setOnCancelHandler(() -> {});
        result.subscribe(caller::onNext, error -> caller.onError(toStatus(error)), caller::onCompleted);
    }

    static StatusRuntimeException shuttingDown() {
        return Status.UNAVAILABLE
                .withDescription("the scheduler is shutting down")
                .asRuntimeException();
    }

    private static Status status(Throwable error) {
        if (error instanceof IllegalArgumentException) {
            return Status.INVALID_ARGUMENT;
        } else if (error instanceof ListTooLongException) {
            return Status.RESOURCE_EXHAUSTED;
        }
        return error instanceof StoreException ? Status.UNAVAILABLE : Status.INTERNAL;
    }

    private static Throwable toStatus(Throwable error) {
        if (error instanceof StatusRuntimeException known) {
            return known;
        }
        return status(error)
                .withDescription(error.getMessage())
                .withCause(error)
                .asRuntimeException();
    }
}
