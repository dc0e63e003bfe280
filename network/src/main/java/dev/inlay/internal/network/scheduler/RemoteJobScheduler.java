package dev.inlay.internal.network.scheduler;

import dev.inlay.component.AppIdentity;
import dev.inlay.internal.app.JobMessages;
import dev.inlay.internal.concurrent.Limiter;
import dev.inlay.internal.concurrent.QueueLimit;
import dev.inlay.internal.health.Readiness;
import dev.inlay.internal.job.control.JobControl;
import dev.inlay.internal.job.model.ExtraFields;
import dev.inlay.internal.job.model.MethodOffer;
import dev.inlay.internal.network.grpc.ReactiveCalls;
import dev.inlay.internal.network.peer.GoStatus;
import dev.inlay.internal.schedule.FailedTriggers;
import dev.inlay.internal.schedule.JobHandler;
import dev.inlay.internal.schedule.JobHandlers;
import dev.inlay.internal.schedule.JobKey;
import dev.inlay.internal.schedule.JobScheduler;
import dev.inlay.internal.schedule.JobSpec;
import dev.inlay.internal.schedule.JobTarget;
import dev.inlay.internal.schedule.TriggerLog;
import dev.inlay.internal.support.ErrorMessages;
import dev.inlay.protocol.internal.scheduler.DeleteByMetadataRequest;
import dev.inlay.protocol.internal.scheduler.DeleteByNamePrefixRequest;
import dev.inlay.protocol.internal.scheduler.DeleteJobRequest;
import dev.inlay.protocol.internal.scheduler.GetJobRequest;
import dev.inlay.protocol.internal.scheduler.ListJobsRequest;
import dev.inlay.protocol.internal.scheduler.ScheduleJobRequest;
import dev.inlay.protocol.internal.scheduler.SchedulerGrpc;
import dev.inlay.protocol.internal.scheduler.WatchJobsRequest;
import dev.inlay.scheduler.JobSchedulerException;
import dev.inlay.scheduler.JobSchedulerException.Reason;
import dev.inlay.time.TimeSource;
import io.grpc.CallOptions;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.util.retry.Retry;

/**
 * A {@link JobScheduler} that is the client of Dapr's scheduler protocol. Any instance of the scheduler accepts any call, and
 * each triggers a part of the jobs, so there are streams of due jobs from all of them. They are opened again if a connection
 * breaks, if the instances change, and if other jobs are accepted.
 */
public final class RemoteJobScheduler implements JobScheduler {

    /** Dapr's limit for a call. */
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private static final CallOptions WAIT_FOR_CONNECTION = CallOptions.DEFAULT.withWaitForReady();
    private static final int PARALLEL_DELETES = 16;

    /** Jobs with more data wait for each other, because a scheduler refuses them when too many arrive at once. */
    private static final int LARGE_DATA = 64 << 10;

    private static final int PARALLEL_UPLOADS = 4;
    private static final QueueLimit UPLOAD_QUEUE =
            new QueueLimit(10_000, Runtime.getRuntime().maxMemory() / 4);

    private static final Logger LOG = LoggerFactory.getLogger(RemoteJobScheduler.class);

    private final SchedulerMessages messages;
    private final TriggerLog log;
    private final Limiter uploads = new Limiter("the upload of jobs", PARALLEL_UPLOADS, UPLOAD_QUEUE);
    private final List<String> configured;
    private final Function<String, ManagedChannel> connect;
    private final Readiness.Part readiness;
    private final TimeSource time;
    private final JobHandlers handlers = new JobHandlers();
    private final Disposable.Swap watch = Disposables.swap();
    private final Sinks.Empty<Void> firstHosts = Sinks.empty();
    private final AtomicInteger calls = new AtomicInteger();
    private volatile List<SchedulerHost> hosts = List.of();
    private Consumer<List<ManagedChannel>> channelListener = channels -> {};

    private List<MethodOffer> methods = List.of();

    /** What the streams accept; null for nothing. */
    private @Nullable WatchJobsRequest accepted;

    /**
     * Creates the client without connecting.
     *
     * @param addresses some of the schedulers, which know the others
     * @param connect creates a channel to the scheduler at an address
     */
    public RemoteJobScheduler(
            AppIdentity app,
            List<String> addresses,
            Function<String, ManagedChannel> connect,
            Readiness readiness,
            TimeSource time) {
        this.configured = List.copyOf(addresses);
        this.messages = new SchedulerMessages(app);
        this.connect = connect;
        this.log = new TriggerLog(time);
        this.readiness =
                readiness.part("scheduler-watch-hosts").waitingFor("the scheduler at " + String.join(", ", addresses));
        this.time = time;
    }

    /**
     * Shares the connections with another service of the schedulers. To be called before {@link #start}.
     *
     * @param listener receives a channel to each scheduler after each change, and none on {@link #close}; it must not block
     */
    public synchronized void onChannels(Consumer<List<ManagedChannel>> listener) {
        channelListener = listener;
    }

    @Override
    public void start() {
        LOG.info("Using Scheduler service for reminders.");
        watch.update(
                new HostWatch(configured, connect, this::setHosts).run(time).subscribe());
    }

    private synchronized void setHosts(List<String> addresses) {
        if (watch.isDisposed()) {
            return;
        }
        List<SchedulerHost> next = new ArrayList<>();
        Set<String> added = new HashSet<>(addresses);
        for (SchedulerHost host : hosts) {
            if (added.remove(host.address())) {
                next.add(host);
            } else {
                host.leave();
            }
        }
        for (String address : added) {
            SchedulerHost host = new SchedulerHost(address, connect.apply(address), handlers, log, time);
            host.watch(accepted);
            next.add(host);
        }
        hosts = List.copyOf(next);
        channelListener.accept(next.stream().map(SchedulerHost::channel).toList());
        readiness.ready();
        firstHosts.tryEmitEmpty();
    }

    @Override
    public List<String> addresses() {
        return hosts.stream().map(SchedulerHost::address).sorted().toList();
    }

    /** The next host in turn, if possible one with a connection. */
    private SchedulerHost host() {
        List<SchedulerHost> all = hosts;
        List<SchedulerHost> reachable =
                all.stream().filter(SchedulerHost::isReachable).toList();
        List<SchedulerHost> choice = reachable.isEmpty() ? all : reachable;
        if (choice.isEmpty()) {
            throw Status.UNAVAILABLE.withDescription("there is no scheduler").asRuntimeException();
        }
        return choice.get(Math.floorMod(calls.getAndIncrement(), choice.size()));
    }

    private <Q, A> Mono<A> callOnce(MethodDescriptor<Q, A> method, Q request) {
        return firstHosts
                .asMono()
                .then(Mono.defer(() -> ReactiveCalls.unary(host().channel(), method, request, WAIT_FOR_CONNECTION)));
    }

    /** Repeats the call if a connection breaks. */
    private <Q, A> Mono<A> call(MethodDescriptor<Q, A> method, Q request) {
        return call(method, request, RemoteJobScheduler::isDisconnection);
    }

    private <Q, A> Mono<A> call(MethodDescriptor<Q, A> method, Q request, Predicate<Throwable> isRetried) {
        return limited(callOnce(method, request)
                .retryWhen(Retry.backoff(Long.MAX_VALUE, Duration.ofMillis(250))
                        .maxBackoff(Duration.ofSeconds(2))
                        .scheduler(time.scheduler())
                        .filter(isRetried)));
    }

    /** Whether the scheduler has rejected a call without executing it, because it restarts. */
    private static boolean isShuttingDown(Throwable error) {
        Status status = Status.fromThrowable(error);
        return status.getCode() == Status.Code.UNAVAILABLE
                && "the scheduler is shutting down".equals(status.getDescription());
    }

    private static boolean isDisconnection(Throwable error) {
        Status.Code code = Status.fromThrowable(error).getCode();
        return code == Status.Code.UNAVAILABLE || code == Status.Code.CANCELLED;
    }

    private <T> Mono<T> limited(Mono<T> call) {
        return call.timeout(TIMEOUT, time.scheduler())
                .onErrorMap(
                        TimeoutException.class,
                        late -> Status.UNAVAILABLE
                                .withDescription("no scheduler has responded within " + TIMEOUT.toSeconds() + " s")
                                .asRuntimeException())
                .onErrorMap(error -> !(error instanceof JobSchedulerException), RemoteJobScheduler::failure);
    }

    private static JobSchedulerException failure(Throwable error) {
        Reason reason = switch (Status.fromThrowable(error).getCode()) {
            case INVALID_ARGUMENT -> Reason.INVALID;
            case ALREADY_EXISTS -> Reason.EXISTS;
            case UNAVAILABLE, CANCELLED, DEADLINE_EXCEEDED -> Reason.UNAVAILABLE;
            default -> Reason.FAILED;
        };
        return new JobSchedulerException(reason, GoStatus.text(error), error);
    }

    @Override
    public Mono<Void> schedule(JobSpec job, boolean overwrite) {
        ScheduleJobRequest request = ScheduleJobRequest.newBuilder()
                .setName(job.key().name())
                .setJob(JobMessages.write(job, dev.inlay.protocol.internal.scheduler.Job.newBuilder()))
                .setMetadata(messages.metadata(job.key().target()))
                .setOverwrite(overwrite)
                .build();
        // Without overwrite, a repeated call could fail because the first one was successful.
        Mono<?> call = overwrite
                ? call(SchedulerGrpc.getScheduleJobMethod(), request)
                : call(SchedulerGrpc.getScheduleJobMethod(), request, RemoteJobScheduler::isShuttingDown);
        int size = job.data().value().length;
        return (size <= LARGE_DATA ? call : uploads.run(size, call))
                .onErrorMap(
                        RejectedExecutionException.class,
                        full -> new JobSchedulerException(Reason.UNAVAILABLE, ErrorMessages.of(full), full))
                .then();
    }

    @Override
    public Mono<JobSpec> get(JobKey key) {
        GetJobRequest request = GetJobRequest.newBuilder()
                .setName(key.name())
                .setMetadata(messages.metadata(key.target()))
                .build();
        return call(SchedulerGrpc.getGetJobMethod(), request)
                .map(response -> JobMessages.read(key, response.getJob()))
                .onErrorResume(RemoteJobScheduler::isNotFound, missing -> Mono.empty());
    }

    private static boolean isNotFound(Throwable error) {
        return error.getCause() != null
                && Status.fromThrowable(error.getCause()).getCode() == Status.Code.NOT_FOUND;
    }

    @Override
    public Mono<Void> delete(JobKey key) {
        DeleteJobRequest request = DeleteJobRequest.newBuilder()
                .setName(key.name())
                .setMetadata(messages.metadata(key.target()))
                .build();
        return call(SchedulerGrpc.getDeleteJobMethod(), request).then();
    }

    @Override
    public Flux<JobSpec> list(JobTarget target) {
        ListJobsRequest request = ListJobsRequest.newBuilder()
                .setMetadata(messages.metadata(target))
                .build();
        return call(SchedulerGrpc.getListJobsMethod(), request)
                .flatMapIterable(response -> response.getJobsList().stream()
                        .map(SchedulerMessages::job)
                        .toList());
    }

    @Override
    public Mono<Void> deleteAll(JobTarget target, String namePrefix) {
        if (namePrefix.isEmpty()) {
            DeleteByMetadataRequest request = DeleteByMetadataRequest.newBuilder()
                    .setMetadata(messages.metadata(target))
                    .build();
            return call(SchedulerGrpc.getDeleteByMetadataMethod(), request).then();
        }
        if (target instanceof JobTarget.Actor actor && actor.id().isEmpty()) {
            // The scheduler would take the prefix for that of the id.
            return list(target)
                    .map(JobSpec::key)
                    .filter(key -> key.name().startsWith(namePrefix))
                    .flatMap(this::delete, PARALLEL_DELETES)
                    .then();
        }
        DeleteByNamePrefixRequest request = DeleteByNamePrefixRequest.newBuilder()
                .setNamePrefix(namePrefix)
                .setMetadata(messages.metadata(target))
                .build();
        return call(SchedulerGrpc.getDeleteByNamePrefixMethod(), request).then();
    }

    @Override
    public void onFailedTrigger(Consumer<JobKey> listener) {
        handlers.onFailedTrigger(listener);
    }

    @Override
    public FailedTriggers failedTriggers() {
        return new RemoteFailedTriggers(messages.app(), this::call);
    }

    @Override
    public <T> @Nullable T extension(Class<T> type) {
        if (type == JobControl.class) {
            return type.cast(new RemoteJobControl(messages.app(), this::call));
        }
        return type == MethodOffer.Receiver.class
                ? type.cast((MethodOffer.Receiver) this::offer)
                : JobScheduler.super.extension(type);
    }

    private synchronized void offer(List<MethodOffer> offered) {
        methods = offered;
        updateStreams();
    }

    // What is accepted and the streams change together: a job that arrives for nobody gets no result until its stream
    // ends.

    @Override
    public synchronized void startJobs(JobHandler handler) {
        handlers.startJobs(handler);
        updateStreams();
    }

    @Override
    public Mono<Void> stopJobs() {
        return Mono.defer(() -> {
            synchronized (this) {
                Mono<Void> end = handlers.stopJobs();
                updateStreams();
                return end;
            }
        });
    }

    @Override
    public synchronized void deliverReminders(Set<String> actorTypes, JobHandler handler) {
        handlers.deliverReminders(actorTypes, handler);
        updateStreams();
    }

    private synchronized void updateStreams() {
        WatchJobsRequest next = messages.initial(handlers);
        if (next != null && handlers.acceptsJobs() && !methods.isEmpty()) {
            next = ExtraFields.withMethods(next, methods);
        }
        if (!Objects.equals(next, accepted)) {
            accepted = next;
            hosts.forEach(host -> host.watch(accepted));
        }
    }

    @Override
    public Mono<Void> close() {
        return Mono.fromRunnable(() -> {
            watch.dispose();
            List<SchedulerHost> closing;
            synchronized (this) {
                closing = hosts;
                hosts = List.of();
                channelListener.accept(List.of());
            }
            closing.forEach(SchedulerHost::close);
        });
    }
}
