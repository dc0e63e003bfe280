package dev.inlay.controlplane.scheduler;

import dev.inlay.protocol.internal.scheduler.DeleteByMetadataRequest;
import dev.inlay.protocol.internal.scheduler.DeleteByNamePrefixRequest;
import dev.inlay.protocol.internal.scheduler.DeleteJobRequest;
import dev.inlay.protocol.internal.scheduler.GetJobRequest;
import dev.inlay.protocol.internal.scheduler.Job;
import dev.inlay.protocol.internal.scheduler.JobMetadata;
import dev.inlay.protocol.internal.scheduler.ListJobsRequest;
import dev.inlay.protocol.internal.scheduler.NamedJob;
import dev.inlay.protocol.internal.scheduler.ScheduleJobRequest;
import dev.inlay.protocol.internal.scheduler.SchedulerGrpc;
import dev.inlay.protocol.internal.scheduler.WatchJobsRequest;
import dev.inlay.protocol.internal.scheduler.WatchJobsRequestInitial;
import dev.inlay.protocol.internal.scheduler.WatchJobsRequestResult;
import dev.inlay.protocol.internal.scheduler.WatchJobsRequestResultStatus;
import dev.inlay.protocol.internal.scheduler.WatchJobsResponse;
import dev.inlay.testkit.internal.job.TestJobs;
import io.grpc.ManagedChannel;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.StreamObserver;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** An application that talks with a scheduler as a sidecar does. Calls block. */
final class TestApp implements AutoCloseable {

    private final ManagedChannel channel;
    private final JobMetadata metadata;
    private final Queue<WatchJobsResponse> received = new ConcurrentLinkedQueue<>();

    TestApp(String appId, int port) {
        this(TestJobs.ofApp(appId), port);
    }

    /** @param metadata the target of the jobs that it schedules */
    TestApp(JobMetadata metadata, int port) {
        this.metadata = metadata;
        this.channel =
                NettyChannelBuilder.forAddress("127.0.0.1", port).usePlaintext().build();
    }

    SchedulerGrpc.SchedulerBlockingStub api() {
        return SchedulerGrpc.newBlockingStub(channel);
    }

    SchedulerGrpc.SchedulerStub asynchronousApi() {
        return SchedulerGrpc.newStub(channel);
    }

    JobMetadata metadata() {
        return metadata;
    }

    ScheduleJobRequest request(String name, Job job) {
        return ScheduleJobRequest.newBuilder()
                .setName(name)
                .setMetadata(metadata)
                .setJob(job)
                .build();
    }

    void schedule(String name, Job job) {
        var unused = api().scheduleJob(request(name, job));
    }

    Job get(String name) {
        return api().getJob(GetJobRequest.newBuilder()
                        .setName(name)
                        .setMetadata(metadata)
                        .build())
                .getJob();
    }

    List<String> names() {
        return api().listJobs(ListJobsRequest.newBuilder().setMetadata(metadata).build()).getJobsList().stream()
                .map(NamedJob::getName)
                .toList();
    }

    void delete(String name) {
        var unused = api().deleteJob(DeleteJobRequest.newBuilder()
                .setName(name)
                .setMetadata(metadata)
                .build());
    }

    void deleteByNamePrefix(String prefix) {
        var unused = api().deleteByNamePrefix(DeleteByNamePrefixRequest.newBuilder()
                .setNamePrefix(prefix)
                .setMetadata(metadata)
                .build());
    }

    /** Deletes the jobs of all targets whose actor ids start with that of the metadata. */
    void deleteByMetadataPrefix(JobMetadata target) {
        var unused = api().deleteByMetadata(DeleteByMetadataRequest.newBuilder()
                .setMetadata(target)
                .setIdPrefixMatch(true)
                .build());
    }

    /** The triggers that have arrived on all streams, oldest first. */
    List<WatchJobsResponse> received() {
        return List.copyOf(received);
    }

    List<String> receivedNames() {
        return received.stream().map(WatchJobsResponse::getName).toList();
    }

    /** Accepts jobs of this application. */
    Stream watch(Answer answer) {
        return watch(
                WatchJobsRequestInitial.newBuilder()
                        .setAppId(metadata.getAppId())
                        .setNamespace(metadata.getNamespace())
                        .build(),
                answer);
    }

    Stream watch(WatchJobsRequestInitial initial, Answer answer) {
        Stream stream = new Stream(answer);
        stream.requests = asynchronousApi().watchJobs(stream);
        stream.requests.onNext(WatchJobsRequest.newBuilder().setInitial(initial).build());
        return stream;
    }

    /** The result of a trigger; null for none. */
    @FunctionalInterface
    interface Answer {
        Answer SUCCESS = trigger -> true;
        Answer FAILURE = trigger -> false;
        Answer NONE = trigger -> null;

        @Nullable Boolean of(WatchJobsResponse trigger);

        /** Returns success for some triggers, and nothing for the others. */
        static Answer successIf(Predicate<WatchJobsResponse> condition) {
            return trigger -> condition.test(trigger) ? Boolean.TRUE : null;
        }
    }

    /** A stream of triggers. */
    final class Stream implements StreamObserver<WatchJobsResponse> {

        private final Answer answer;
        private @Nullable StreamObserver<WatchJobsRequest> requests;
        private volatile @Nullable Throwable failure;

        private Stream(Answer answer) {
            this.answer = answer;
        }

        @Override
        public void onNext(WatchJobsResponse trigger) {
            received.add(trigger);
            Boolean succeeded = answer.of(trigger);
            if (succeeded != null) {
                finish(trigger.getId(), succeeded);
            }
        }

        synchronized void finish(long id, boolean succeeded) {
            StreamObserver<WatchJobsRequest> open = requests;
            if (open != null) {
                open.onNext(WatchJobsRequest.newBuilder()
                        .setResult(WatchJobsRequestResult.newBuilder()
                                .setId(id)
                                .setStatus(
                                        succeeded
                                                ? WatchJobsRequestResultStatus.SUCCESS
                                                : WatchJobsRequestResultStatus.FAILED))
                        .build());
            }
        }

        @Override
        public void onError(Throwable error) {
            failure = error;
        }

        @Override
        public void onCompleted() {}

        @Nullable Throwable failure() {
            return failure;
        }

        synchronized void close() {
            StreamObserver<WatchJobsRequest> open = requests;
            requests = null;
            if (open != null) {
                open.onCompleted();
            }
        }
    }

    @Override
    public void close() {
        channel.shutdownNow();
    }
}
