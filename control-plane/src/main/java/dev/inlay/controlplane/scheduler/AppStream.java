package dev.inlay.controlplane.scheduler;

import com.google.protobuf.Any;
import dev.inlay.internal.job.model.ExtraFields;
import dev.inlay.internal.job.model.JobKeys;
import dev.inlay.internal.job.model.JobTimes;
import dev.inlay.internal.job.model.MethodOffer;
import dev.inlay.internal.job.model.QueueTarget;
import dev.inlay.internal.job.trigger.Limit;
import dev.inlay.internal.job.trigger.Outlet;
import dev.inlay.internal.job.trigger.TriggerDelivery;
import dev.inlay.internal.job.trigger.TriggerLoop;
import dev.inlay.internal.job.trigger.TriggerSubscription;
import dev.inlay.internal.schedule.JobKey;
import dev.inlay.internal.schedule.JobNames;
import dev.inlay.internal.schedule.JobTarget;
import dev.inlay.protocol.internal.scheduler.ConcurrencyLimit;
import dev.inlay.protocol.internal.scheduler.JobTargetType;
import dev.inlay.protocol.internal.scheduler.NamedJob;
import dev.inlay.protocol.internal.scheduler.WatchJobsRequest;
import dev.inlay.protocol.internal.scheduler.WatchJobsRequestInitial;
import dev.inlay.protocol.internal.scheduler.WatchJobsRequestResult;
import dev.inlay.protocol.internal.scheduler.WatchJobsResponse;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The stream on which an application receives due jobs and returns their results. gRPC calls the methods for requests one at a
 * time, the {@link TriggerLoop} those for responses.
 */
final class AppStream implements StreamObserver<WatchJobsRequest>, Outlet {

    private static final Logger LOG = LoggerFactory.getLogger("dapr.scheduler.server");

    private static final int MAX_METHODS_BYTES = 256 << 10;

    private final TriggerLoop triggers;
    private final AppAuthorization authorization;
    private final SchedulerMetrics metrics;
    private final ServerCallStreamObserver<WatchJobsResponse> app;
    private final BooleanSupplier isShuttingDown;
    private volatile TriggerLoop.@Nullable Connection connection;
    private boolean isRejected;

    AppStream(
            TriggerLoop triggers,
            AppAuthorization authorization,
            SchedulerMetrics metrics,
            ServerCallStreamObserver<WatchJobsResponse> app,
            BooleanSupplier isShuttingDown) {
        this.triggers = triggers;
        this.authorization = authorization;
        this.metrics = metrics;
        this.app = app;
        this.isShuttingDown = isShuttingDown;
        app.setOnReadyHandler(this::ready);
        app.setOnCancelHandler(this::disconnect);
    }

    @Override
    public void onNext(WatchJobsRequest request) {
        TriggerLoop.Connection current = connection;
        if (current != null) {
            // A second initial request has no result; Dapr ignores unknown ids, too.
            WatchJobsRequestResult result = request.getResult();
            current.finish(result.getId(), ExtraFields.outcome(result));
            return;
        }
        if (isRejected) {
            return;
        }
        try {
            connection = triggers.connect(subscription(request), this);
        } catch (StatusRuntimeException rejected) {
            isRejected = true;
            app.onError(rejected);
        }
    }

    private TriggerSubscription subscription(WatchJobsRequest request) {
        if (isShuttingDown.getAsBoolean()) {
            throw SchedulerService.shuttingDown();
        }
        if (!request.hasInitial()) {
            throw invalid("initial request is required on stream connection");
        }
        WatchJobsRequestInitial initial = request.getInitial();
        authorization.check(initial);
        Set<QueueTarget> targets = targets(initial);
        if (targets.isEmpty()) {
            throw invalid("the application accepts no jobs (expected: actor types, or jobs of the application)");
        }
        LOG.info("Sidecar connected: {}/{} accepts {}", initial.getNamespace(), initial.getAppId(), targets);
        List<Limit> limits = initial.getConcurrencyLimitsList().stream()
                .filter(limit -> limit.hasActor() && limit.getMaxConcurrent() > 0)
                .map(limit -> limit(initial.getNamespace(), limit))
                .toList();
        return new TriggerSubscription(targets, limits, ExtraFields.instanceOf(request))
                .withMethods(new QueueTarget.Application(initial.getNamespace(), initial.getAppId()), methods(request));
    }

    /** Their names become those of queues, so one that the database refuses would hold up the claims of all applications. */
    private static List<MethodOffer> methods(WatchJobsRequest request) {
        try {
            List<MethodOffer> methods = ExtraFields.methodsOf(request);
            if (!methods.isEmpty() && request.getSerializedSize() > MAX_METHODS_BYTES) {
                throw new IllegalArgumentException("they have more than " + MAX_METHODS_BYTES + " bytes");
            }
            methods.forEach(method -> JobNames.check(new JobKey(JobTarget.APPLICATION, method.name())));
            return methods;
        } catch (RuntimeException e) {
            throw invalid("the job methods are invalid: " + e.getMessage());
        }
    }

    private static Limit limit(String namespace, ConcurrencyLimit limit) {
        return new Limit(
                new QueueTarget.ActorType(namespace, limit.getActor().getType()),
                limit.getName(),
                limit.getMaxConcurrent());
    }

    private static Set<QueueTarget> targets(WatchJobsRequestInitial initial) {
        List<JobTargetType> accepted = initial.getAcceptJobTypesList();
        if (new HashSet<>(accepted).size() < accepted.size()) {
            throw invalid("duplicate target type specified: " + accepted);
        }
        Set<QueueTarget> targets = new HashSet<>();
        if (accepted.isEmpty() || accepted.contains(JobTargetType.JOB_TARGET_TYPE_JOB)) {
            targets.add(new QueueTarget.Application(initial.getNamespace(), initial.getAppId()));
        }
        if (accepted.isEmpty() || accepted.contains(JobTargetType.JOB_TARGET_TYPE_ACTOR_REMINDER)) {
            initial.getActorTypesList()
                    .forEach(type -> targets.add(new QueueTarget.ActorType(initial.getNamespace(), type)));
        }
        return targets;
    }

    private static StatusRuntimeException invalid(String reason) {
        return Status.INVALID_ARGUMENT.withDescription(reason).asRuntimeException();
    }

    @Override
    public void onError(Throwable interrupted) {
        metrics.disconnected();
        disconnect();
    }

    @Override
    public void onCompleted() {
        if (connection == null && !isRejected) {
            app.onCompleted();
        }
        disconnect();
    }

    private void ready() {
        TriggerLoop.Connection current = connection;
        if (current != null) {
            current.ready();
        }
    }

    private void disconnect() {
        TriggerLoop.Connection current = connection;
        if (current != null) {
            current.close();
        }
    }

    @Override
    public boolean isReady() {
        return app.isReady();
    }

    @Override
    public void send(TriggerDelivery delivery, Any data) {
        NamedJob job = delivery.trigger().job();
        WatchJobsResponse.Builder response = WatchJobsResponse.newBuilder()
                .setName(job.getName())
                .setId(delivery.id())
                .setMetadata(job.getMetadata());
        // daprd cannot pass empty data on to another host.
        if (!data.equals(Any.getDefaultInstance())) {
            response.setData(data);
        }
        if (JobTimes.isLastAttempt(delivery.trigger())) {
            ExtraFields.markLastAttempt(response);
        }
        if (JobKeys.isFailed(delivery.trigger().key())) {
            ExtraFields.markRetry(response);
        }
        if (job.getMetadata().getTarget().hasJob()) {
            ExtraFields.setAttempt(response, delivery.trigger().attempt());
        }
        app.onNext(response.build());
    }

    @Override
    public void close() {
        if (isShuttingDown.getAsBoolean()) {
            app.onError(SchedulerService.shuttingDown());
        } else {
            app.onCompleted();
        }
    }
}
