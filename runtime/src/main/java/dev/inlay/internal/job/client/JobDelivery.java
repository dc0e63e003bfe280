package dev.inlay.internal.job.client;

import dev.inlay.internal.app.AppChannel;
import dev.inlay.internal.app.JobCallbacks;
import dev.inlay.internal.app.RouteHeader;
import dev.inlay.internal.app.Unreachable;
import dev.inlay.internal.block.BlockContext;
import dev.inlay.internal.call.RunAbortedException;
import dev.inlay.internal.deadletter.KeptEvents;
import dev.inlay.internal.job.model.EnvelopeCodec;
import dev.inlay.internal.job.model.TaskNames;
import dev.inlay.internal.job.model.TriggerAttempt;
import dev.inlay.internal.job.run.ActiveRun;
import dev.inlay.internal.job.run.JobMethodRunner;
import dev.inlay.internal.job.run.JobRegistry;
import dev.inlay.internal.job.trigger.TriggerClaim;
import dev.inlay.internal.schedule.DueJob;
import dev.inlay.internal.schedule.JobHandler;
import dev.inlay.internal.schedule.JobNotFoundException;
import dev.inlay.internal.schedule.OutcomeException;
import dev.inlay.internal.schedule.TriggerLog;
import dev.inlay.internal.schedule.TriggerOutcome;
import dev.inlay.internal.schedule.UndeliveredException;
import dev.inlay.internal.support.ErrorMessages;
import dev.inlay.internal.time.ApplicationCode;
import dev.inlay.job.JobMethodStatus;
import dev.inlay.message.InvokeRequest;
import dev.inlay.message.InvokeResponse;
import dev.inlay.message.MessageHeaders;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Mono;

/**
 * Delivers due jobs to the application.
 *
 * @param handlers the handlers in this process
 */
record JobDelivery(BlockContext context, JobRegistry handlers, DeclaredJobs declared, KeptEvents events)
        implements JobHandler {

    private static final Logger LOG = LoggerFactory.getLogger(JobDelivery.class);

    /** The operation in Dapr's metrics. */
    private static final String OPERATION = "job_trigger_op";

    private static final int NOT_FOUND = 404;

    /** The application has not accepted the job. */
    private static final class RejectedJobException extends RuntimeException {

        private static final long serialVersionUID = 1;

        private final int status;

        RejectedJobException(int status) {
            super("the application has responded with status " + status, null, false, false);
            this.status = status;
        }
    }

    @Override
    public Mono<Void> trigger(DueJob job) {
        String name = job.key().name();
        if (name.startsWith(KeptEvents.PREFIX)) {
            return deliverKeptEvent(job);
        }
        JobRegistry.Handler handler = handlers.handlerOf(name);
        if (handler == null && TaskNames.methodOf(name) != null) {
            return Mono.error(UndeliveredException.declined(
                    "the application has no method with @Durable(\"" + TaskNames.methodOf(name) + "\")"));
        }
        if (handler != null) {
            return run(job, handler.method(), handler.function());
        }
        return declared.isDeclaredElsewhere(job)
                .onErrorMap(UndeliveredException::new)
                .flatMap(isDeclared -> isDeclared
                        ? Mono.error(new OutcomeException(TriggerOutcome.DECLARED_ELSEWHERE))
                        : run(job, null, null));
    }

    /** The first trigger only makes the event a failed trigger, which Dapr's scheduler cannot. */
    private Mono<Void> deliverKeptEvent(DueJob job) {
        return Mono.deferContextual(scheduler -> {
            KeptEvents.Event event = KeptEvents.Event.of(job.data());
            Mono<Void> delivery = job.isRetry() || !scheduler.hasKey(TriggerAttempt.class)
                    ? events.deliverAgain(event)
                    : Mono.error(new IllegalStateException(event.describe()));
            return delivery.onErrorMap(error -> new OutcomeException(new TriggerOutcome(
                    TriggerOutcome.Kind.FAILED, ErrorMessages.of(error), new TriggerOutcome.RetryDecision(null))));
        });
    }

    private Mono<Void> run(DueJob job, @Nullable JobMethodRunner method, @Nullable JobHandler function) {
        return Mono.deferContextual(scheduler -> {
            TriggerAttempt attempt = scheduler.getOrDefault(TriggerAttempt.class, null);
            TriggerClaim claim =
                    scheduler.<TriggerClaim>getOrEmpty(TriggerClaim.class).orElse(TriggerClaim.PERMANENT);
            return method == null
                    ? handlers.track(job, attempt, claim, JobMethodStatus.OTHER, run -> callOther(job, function, run))
                    : handlers.track(
                            job, attempt, claim, method.definition().name(), run -> callMethod(job, method, run));
        });
    }

    private Mono<Void> callMethod(DueJob job, JobMethodRunner method, ActiveRun run) {
        boolean mayTakeLong =
                method.definition().isDurable() || method.definition().policy().timeout() != null;
        return method.run(run, call -> {
            Mono<Void> observed = observe(run, trace -> inProcess(job, call));
            return mayTakeLong ? observed : TriggerLog.warnIfStuck(job.key(), observed, context.time());
        });
    }

    /** @param function null for the application's route */
    private Mono<Void> callOther(DueJob job, @Nullable JobHandler function, ActiveRun run) {
        Mono<Void> observed = observe(
                run,
                trace -> function == null
                        ? deliver(job, trace)
                        : inProcess(job, Mono.defer(() -> function.trigger(job)))
                                .onErrorMap(failure -> handlers.isShuttingDown(), RunAbortedException::shutdown));
        return run.execute(TriggerLog.warnIfStuck(job.key(), observed, context.time())
                        .or(run.stopped().flatMap(Mono::error)))
                .onErrorResume(JobDelivery::isNotFound, error -> notFound(run.name()));
    }

    private static boolean isNotFound(Throwable error) {
        return error instanceof RejectedJobException rejected && rejected.status == NOT_FOUND;
    }

    private Mono<Void> observe(ActiveRun run, Function<MessageHeaders, Mono<Boolean>> call) {
        return context.telemetry()
                .observeInbound(JobBlock.TRIGGER, "scheduler", OPERATION, MessageHeaders.empty(), call)
                .then()
                .doOnError(error -> logFailure(run, error));
    }

    private void logFailure(ActiveRun run, Throwable error) {
        if (run.isCancelledByUser()) {
            LOG.info("The job '{}' was cancelled", run.name());
        } else if (error instanceof RunAbortedException) {
            LOG.warn(
                    "The job '{}' was cut off, and is repeated without using up an attempt: {}",
                    run.name(),
                    ErrorMessages.of(error));
        } else if (error instanceof RejectedJobException) {
            if (!isNotFound(error)) {
                LOG.error("An attempt of the job '{}' has failed: {}", run.name(), error.getMessage());
            }
        } else if (!(error instanceof UndeliveredException)) {
            LOG.error("An attempt of the job '{}' has failed", run.name(), error);
        }
    }

    private Mono<Boolean> inProcess(DueJob job, Mono<Void> call) {
        return context.time()
                .track(
                        () -> "the job '" + job.key().name() + "'",
                        ApplicationCode.guard(call).thenReturn(true));
    }

    private Mono<Boolean> deliver(DueJob job, MessageHeaders trace) {
        AppChannel application = context.application().get();
        if (application == null) {
            return Mono.error(noHandler(job, "the application has no method for this job"));
        }
        AppChannel routed =
                application.reportsRoutes() ? request -> invokeRoute(application, request, job) : application;
        DueJob plain = new DueJob(job.key(), EnvelopeCodec.withoutEnvelope(job.data()), job.isRetry());
        return JobCallbacks.deliver(routed, context.app().appId(), plain, trace)
                .onErrorMap(Unreachable::ofTrigger)
                .flatMap(status ->
                        status >= 200 && status < 300 ? Mono.just(true) : Mono.error(new RejectedJobException(status)));
    }

    /** Declines the job if no route has matched. */
    private static Mono<InvokeResponse> invokeRoute(AppChannel application, InvokeRequest request, DueJob job) {
        return application
                .invokeRoute(request.withHeader(RouteHeader.NAME, RouteHeader.VALUE))
                .switchIfEmpty(RouteHeader.notFound())
                .flatMap(response -> {
                    if (response.status() != NOT_FOUND || response.headers().contains(RouteHeader.NAME)) {
                        return Mono.just(response);
                    }
                    response.body().release();
                    return Mono.error(noHandler(job, "the application has no method or route for this job"));
                });
    }

    /** Status 404 is not retried, as in Dapr. It makes a failed trigger; unless it is known to come from a route, the other instances get the job first. */
    private Mono<Void> notFound(String name) {
        AppChannel application = context.application().get();
        boolean hasRoute = application != null && application.reportsRoutes();
        LOG.error(
                "non-retriable error returned from app while processing triggered job {}. status code returned: {}{}",
                name,
                NOT_FOUND,
                hasRoute ? "" : cure(name));
        return Mono.error(
                hasRoute
                        ? new OutcomeException(new TriggerOutcome(
                                TriggerOutcome.Kind.FAILED,
                                TriggerOutcome.NOT_FOUND.reason(),
                                new TriggerOutcome.RetryDecision(null)))
                        : new JobNotFoundException());
    }

    /** During a rolling deployment, an instance of the other version may have one. */
    private static UndeliveredException noHandler(DueJob job, String reason) {
        return UndeliveredException.declined(reason + cure(job.key().name()));
    }

    private static String cure(String name) {
        return " (cure: a method with @Job(\"" + name + "\"), or a handler for POST /job/" + name + ")";
    }
}
