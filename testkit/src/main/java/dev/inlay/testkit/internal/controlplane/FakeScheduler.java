package dev.inlay.testkit.internal.controlplane;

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
import dev.inlay.protocol.internal.scheduler.NamedJob;
import dev.inlay.protocol.internal.scheduler.ScheduleJobRequest;
import dev.inlay.protocol.internal.scheduler.ScheduleJobResponse;
import dev.inlay.protocol.internal.scheduler.SchedulerGrpc;
import dev.inlay.protocol.internal.scheduler.WatchHostsRequest;
import dev.inlay.protocol.internal.scheduler.WatchHostsResponse;
import dev.inlay.protocol.internal.scheduler.WatchJobsRequest;
import dev.inlay.protocol.internal.scheduler.WatchJobsRequestInitial;
import dev.inlay.protocol.internal.scheduler.WatchJobsResponse;
import io.grpc.Server;
import io.grpc.Status;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Dapr's scheduler in the process of the test, on a loopback port without TLS. It stores jobs as the real one does, but
 * triggers them only when the test says so. It can stop and start again on the same port. Thread-safe.
 */
public final class FakeScheduler extends SchedulerGrpc.SchedulerImplBase implements AutoCloseable {

    /** The result of a trigger. */
    public enum Result {
        SUCCESS,
        FAILED,
        /** The stream has ended without a result. */
        UNDELIVERABLE
    }

    private final Map<String, NamedJob> jobs = new ConcurrentSkipListMap<>();
    private final List<JobsWatcher> watchers = new CopyOnWriteArrayList<>();
    private final List<StreamObserver<WatchHostsResponse>> hostWatchers = new CopyOnWriteArrayList<>();
    private volatile @Nullable List<String> hosts;
    private volatile @Nullable Server server;
    private volatile int port;

    /** Starts a scheduler. */
    public FakeScheduler() {
        start();
    }

    /** Starts again after {@link #close()}, on the same port and with the same jobs. */
    public void start() {
        try {
            Server started = NettyServerBuilder.forAddress(
                            new InetSocketAddress(InetAddress.getLoopbackAddress(), port))
                    .directExecutor()
                    // By default, gRPC disconnects an idle runtime for its pings.
                    .permitKeepAliveTime(1, TimeUnit.SECONDS)
                    .addService(this)
                    .build()
                    .start();
            port = started.getPort();
            server = started;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Host and port. */
    public String address() {
        return "127.0.0.1:" + port;
    }

    /** Announces these schedulers to all clients; by default there is only this one. */
    public void setHosts(List<String> addresses) {
        hosts = List.copyOf(addresses);
        hostWatchers.forEach(this::sendHosts);
    }

    /** The jobs by their keys, as {@code app||default||orders||job}. */
    public Map<String, NamedJob> jobs() {
        return Map.copyOf(jobs);
    }

    /** What the connected streams accept. */
    public List<WatchJobsRequestInitial> streams() {
        return watchers.stream().map(watcher -> watcher.accepted).toList();
    }

    /**
     * Sends a job to one stream that accepts it, each time to another one.
     *
     * @param key as in {@link #jobs()}
     * @return completes with the result
     * @throws IllegalStateException if no stream accepts it
     */
    public CompletableFuture<Result> trigger(String key) {
        NamedJob job = jobs.get(key);
        if (job == null) {
            throw new IllegalArgumentException("there is no job " + key + " (there are: " + jobs.keySet() + ")");
        }
        for (JobsWatcher watcher : watchers) {
            if (watcher.accepts(job.getMetadata())) {
                watchers.remove(watcher);
                watchers.add(watcher);
                return watcher.send(job);
            }
        }
        throw new IllegalStateException("no stream accepts " + key + " (there are: " + streams() + ")");
    }

    /** Breaks all connections. */
    @Override
    public void close() {
        Server stopping = server;
        if (stopping != null) {
            stopping.shutdownNow();
            hostWatchers.clear();
            watchers.forEach(JobsWatcher::ended);
        }
    }

    private static String prefix(JobMetadata metadata) {
        if (!metadata.getTarget().hasActor()) {
            return "app||" + metadata.getNamespace() + "||" + metadata.getAppId() + "||";
        }
        String id = metadata.getTarget().getActor().getId();
        return "actorreminder||" + metadata.getNamespace() + "||"
                + metadata.getTarget().getActor().getType() + "||" + (id.isEmpty() ? "" : id + "||");
    }

    private static <A> void respond(StreamObserver<A> caller, A response) {
        caller.onNext(response);
        caller.onCompleted();
    }

    @Override
    public void scheduleJob(ScheduleJobRequest request, StreamObserver<ScheduleJobResponse> caller) {
        String key = prefix(request.getMetadata()) + request.getName();
        NamedJob job = NamedJob.newBuilder()
                .setName(request.getName())
                .setMetadata(request.getMetadata())
                .setJob(request.getJob())
                .build();
        if (request.getOverwrite()) {
            jobs.put(key, job);
        } else if (jobs.putIfAbsent(key, job) != null) {
            caller.onError(Status.ALREADY_EXISTS
                    .withDescription("job already exists: '" + key + "'")
                    .asRuntimeException());
            return;
        }
        respond(caller, ScheduleJobResponse.getDefaultInstance());
    }

    @Override
    public void getJob(GetJobRequest request, StreamObserver<GetJobResponse> caller) {
        NamedJob job = jobs.get(prefix(request.getMetadata()) + request.getName());
        if (job == null) {
            caller.onError(Status.NOT_FOUND
                    .withDescription("job not found: " + request.getName())
                    .asRuntimeException());
        } else {
            respond(caller, GetJobResponse.newBuilder().setJob(job.getJob()).build());
        }
    }

    @Override
    public void deleteJob(DeleteJobRequest request, StreamObserver<DeleteJobResponse> caller) {
        jobs.remove(prefix(request.getMetadata()) + request.getName());
        respond(caller, DeleteJobResponse.getDefaultInstance());
    }

    @Override
    public void listJobs(ListJobsRequest request, StreamObserver<ListJobsResponse> caller) {
        ListJobsResponse.Builder response = ListJobsResponse.newBuilder();
        jobs.forEach((key, job) -> {
            if (key.startsWith(prefix(request.getMetadata()))) {
                response.addJobs(job);
            }
        });
        respond(caller, response.build());
    }

    @Override
    public void deleteByMetadata(DeleteByMetadataRequest request, StreamObserver<DeleteByMetadataResponse> caller) {
        deleteAll(key -> key.startsWith(prefix(request.getMetadata())));
        respond(caller, DeleteByMetadataResponse.getDefaultInstance());
    }

    @Override
    public void deleteByNamePrefix(
            DeleteByNamePrefixRequest request, StreamObserver<DeleteByNamePrefixResponse> caller) {
        deleteAll(key -> key.startsWith(prefix(request.getMetadata()) + request.getNamePrefix()));
        respond(caller, DeleteByNamePrefixResponse.getDefaultInstance());
    }

    private void deleteAll(Predicate<String> keys) {
        jobs.keySet().removeIf(keys);
    }

    @Override
    public void watchHosts(WatchHostsRequest request, StreamObserver<WatchHostsResponse> caller) {
        ((ServerCallStreamObserver<WatchHostsResponse>) caller).setOnCancelHandler(() -> hostWatchers.remove(caller));
        hostWatchers.add(caller);
        sendHosts(caller);
    }

    private void sendHosts(StreamObserver<WatchHostsResponse> caller) {
        List<String> known = hosts;
        WatchHostsResponse.Builder response = WatchHostsResponse.newBuilder();
        for (String address : known == null ? List.of(address()) : known) {
            response.addHosts(Host.newBuilder().setAddress(address));
        }
        caller.onNext(response.build());
    }

    @Override
    public StreamObserver<WatchJobsRequest> watchJobs(StreamObserver<WatchJobsResponse> caller) {
        JobsWatcher watcher = new JobsWatcher(caller);
        ((ServerCallStreamObserver<WatchJobsResponse>) caller).setOnCancelHandler(watcher::ended);
        return watcher;
    }

    /** A stream of due jobs. */
    private final class JobsWatcher implements StreamObserver<WatchJobsRequest> {

        private final StreamObserver<WatchJobsResponse> caller;
        private final Map<Long, CompletableFuture<Result>> inProgress = new ConcurrentHashMap<>();
        private volatile WatchJobsRequestInitial accepted = WatchJobsRequestInitial.getDefaultInstance();
        private long lastId;

        JobsWatcher(StreamObserver<WatchJobsResponse> caller) {
            this.caller = caller;
        }

        boolean accepts(JobMetadata metadata) {
            boolean isReminder = metadata.getTarget().hasActor();
            return accepted.getAcceptJobTypesValueList().contains(isReminder ? 1 : 0)
                    && accepted.getNamespace().equals(metadata.getNamespace())
                    && (isReminder
                            ? accepted.getActorTypesList()
                                    .contains(metadata.getTarget().getActor().getType())
                            : accepted.getAppId().equals(metadata.getAppId()));
        }

        synchronized CompletableFuture<Result> send(NamedJob job) {
            CompletableFuture<Result> result = new CompletableFuture<>();
            inProgress.put(++lastId, result);
            caller.onNext(WatchJobsResponse.newBuilder()
                    .setId(lastId)
                    .setName(job.getName())
                    .setMetadata(job.getMetadata())
                    .setData(job.getJob().getData())
                    .build());
            return result;
        }

        @Override
        public void onNext(WatchJobsRequest request) {
            if (request.hasInitial()) {
                accepted = request.getInitial();
                watchers.add(this);
                return;
            }
            CompletableFuture<Result> result =
                    inProgress.remove(request.getResult().getId());
            if (result != null) {
                result.complete(Result.valueOf(request.getResult().getStatus().name()));
            }
        }

        @Override
        public void onError(Throwable cancelled) {
            ended();
        }

        @Override
        public void onCompleted() {
            ended();
            caller.onCompleted();
        }

        private void ended() {
            watchers.remove(this);
            new ArrayList<>(inProgress.values()).forEach(result -> result.complete(Result.UNDELIVERABLE));
        }
    }
}
