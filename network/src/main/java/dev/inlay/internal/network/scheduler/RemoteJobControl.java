package dev.inlay.internal.network.scheduler;

import dev.inlay.component.AppIdentity;
import dev.inlay.internal.job.control.ControlCall;
import dev.inlay.internal.job.control.JobControl;
import dev.inlay.internal.job.model.SchedulerDocuments;
import dev.inlay.scheduler.JobSchedulerException;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.util.function.BiFunction;
import reactor.core.publisher.Mono;

/** Sends {@link ControlCall}s to the scheduler of the control plane. */
record RemoteJobControl(
        AppIdentity app,
        BiFunction<
                        MethodDescriptor<ControlMethods.Request, ControlMethods.Reply>,
                        ControlMethods.Request,
                        Mono<ControlMethods.Reply>>
                scheduler)
        implements JobControl {

    @Override
    public <Q, A> Mono<A> call(ControlCall<Q, A> operation, Q request) {
        return scheduler
                .apply(
                        ControlMethods.of(operation),
                        new ControlMethods.Request(
                                app.namespaceOrDefault(), app.appId(), SchedulerDocuments.encode(request)))
                .flatMap(reply -> Mono.justOrEmpty(reply.body()))
                .map(body -> SchedulerDocuments.decode(operation.name(), body, operation.replyType()))
                .onErrorMap(
                        error -> Status.fromThrowable(error).getCode() == Status.Code.UNIMPLEMENTED,
                        error -> new JobSchedulerException(
                                JobSchedulerException.Reason.FAILED,
                                "the scheduler keeps no runs, and cannot pause, start or cancel them (cure: Inlay's scheduler, of this release or a later one)",
                                new UnsupportedOperationException(operation.name(), error)));
    }
}
