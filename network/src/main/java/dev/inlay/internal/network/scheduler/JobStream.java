package dev.inlay.internal.network.scheduler;

import dev.inlay.internal.job.model.ExtraFields;
import dev.inlay.internal.job.model.TriggerAttempt;
import dev.inlay.internal.job.trigger.TriggerClaim;
import dev.inlay.internal.schedule.DueJob;
import dev.inlay.internal.schedule.JobHandlers;
import dev.inlay.internal.schedule.JobKey;
import dev.inlay.internal.schedule.TriggerLog;
import dev.inlay.internal.schedule.TriggerOutcome;
import dev.inlay.protocol.internal.scheduler.SchedulerGrpc;
import dev.inlay.protocol.internal.scheduler.WatchJobsRequest;
import dev.inlay.protocol.internal.scheduler.WatchJobsResponse;
import io.grpc.Channel;
import io.grpc.stub.ClientCallStreamObserver;
import io.grpc.stub.ClientResponseObserver;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;
import reactor.core.publisher.MonoSink;
import reactor.core.publisher.Sinks;

/**
 * A stream of due jobs from one scheduler, and of their results in the other direction.
 *
 * <p>A job without a result belongs to the stream until it ends; then the scheduler delivers it again. So when the stream is
 * no longer wanted, it stays open until the results of the deliveries in progress are sent. New jobs that arrive until then are
 * delivered, too, if there is still a handler for them: a long delivery must not hold up others.
 *
 * <p>The stream is not read while the deliveries in progress have too many bytes. The other jobs then wait in the scheduler.
 */
final class JobStream implements ClientResponseObserver<WatchJobsRequest, WatchJobsResponse> {

    private final JobHandlers handlers;
    private final TriggerLog log;
    private final long maxBytes;
    private final Runnable connected;
    private final MonoSink<Void> end;
    private final Sinks.Empty<Void> broken = Sinks.empty();
    private final TriggerClaim claim = broken::asMono;

    private @Nullable ClientCallStreamObserver<WatchJobsRequest> requests;
    private int inProgress;
    private long bytesInProgress;
    private boolean isPaused;
    private boolean isDraining;
    private boolean hasEnded;

    private record Delivery(long id, JobKey key, int bytes, boolean isLastAttempt) {}

    private JobStream(JobHandlers handlers, TriggerLog log, long maxBytes, Runnable connected, MonoSink<Void> end) {
        this.handlers = handlers;
        this.log = log;
        this.maxBytes = maxBytes;
        this.connected = connected;
        this.end = end;
    }

    /**
     * Opens a stream.
     *
     * @param initial the jobs to receive
     * @param maxBytes no further job is read while those in progress have this size
     * @param connected is called when the scheduler is connected
     * @return ends with the stream. If it is cancelled, deliveries in progress continue, and then the stream ends
     */
    static Mono<Void> open(
            Channel scheduler,
            WatchJobsRequest initial,
            JobHandlers handlers,
            TriggerLog log,
            long maxBytes,
            Runnable connected) {
        return Mono.create(sink -> {
            JobStream stream = new JobStream(handlers, log, maxBytes, connected, sink);
            SchedulerGrpc.newStub(scheduler).watchJobs(stream);
            stream.send(initial);
            sink.onCancel(stream::drain);
        });
    }

    @Override
    public void beforeStart(ClientCallStreamObserver<WatchJobsRequest> requestStream) {
        requests = requestStream;
        requestStream.disableAutoRequestWithInitial(1);
        requestStream.setOnReadyHandler(connected);
    }

    private synchronized void send(WatchJobsRequest message) {
        if (requests != null && !hasEnded) {
            requests.onNext(message);
        }
    }

    @Override
    public void onNext(WatchJobsResponse message) {
        // Only the job stays in memory during the delivery, not its message.
        DueJob job = SchedulerMessages.dueJob(message);
        TriggerAttempt attempt = ExtraFields.attemptOf(message);
        Delivery delivery = new Delivery(
                message.getId(), job.key(), message.getSerializedSize(), ExtraFields.isLastAttempt(message));
        synchronized (this) {
            if (hasEnded) {
                // Its result could not be sent, so the scheduler delivers it on another stream.
                Objects.requireNonNull(requests).request(1);
                return;
            }
            inProgress++;
            bytesInProgress += delivery.bytes();
            isPaused = true;
            requestIfRoom();
        }
        handlers.trigger(job)
                .contextWrite(context -> (attempt == null ? context : context.put(TriggerAttempt.class, attempt))
                        .put(TriggerClaim.class, claim))
                .subscribe(
                        accepted -> ended(delivery, accepted ? TriggerOutcome.SUCCEEDED : null),
                        error -> failed(delivery, TriggerOutcome.of(error)));
    }

    private void requestIfRoom() {
        if (isPaused && bytesInProgress < maxBytes && requests != null) {
            isPaused = false;
            requests.request(1);
        }
    }

    private void failed(Delivery delivery, TriggerOutcome outcome) {
        TriggerOutcome.RetryDecision retry = outcome.retry();
        if (!outcome.isAttempt()) {
            log.undelivered(delivery.key(), outcome);
        } else if ((retry == null ? delivery.isLastAttempt() : retry.delay() == null) && !outcome.isDelivered()) {
            handlers.triggerFailed(delivery.key());
            TriggerLog.usedUp(TriggerLog.nameOf(delivery.key()), outcome);
        }
        ended(delivery, outcome);
    }

    /** @param outcome null if nobody accepts the job */
    private synchronized void ended(Delivery delivery, @Nullable TriggerOutcome outcome) {
        if (outcome != null) {
            send(WatchJobsRequest.newBuilder()
                    .setResult(ExtraFields.result(delivery.id(), outcome))
                    .build());
        }
        inProgress--;
        bytesInProgress -= delivery.bytes();
        requestIfRoom();
        endIfDrained();
    }

    private synchronized void drain() {
        isDraining = true;
        endIfDrained();
    }

    private void endIfDrained() {
        if (isDraining && inProgress == 0 && requests != null && !hasEnded) {
            hasEnded = true;
            requests.onCompleted();
        }
    }

    @Override
    public void onError(Throwable failure) {
        // After a cancellation nobody would get the error.
        if (!ended()) {
            end.error(failure);
        }
    }

    @Override
    public void onCompleted() {
        ended();
        end.success();
    }

    /** Returns whether the end was intended. */
    private boolean ended() {
        boolean wasIntended;
        synchronized (this) {
            hasEnded = true;
            wasIntended = isDraining;
        }
        // The scheduler delivers the jobs in progress again.
        broken.tryEmitEmpty();
        return wasIntended;
    }
}
