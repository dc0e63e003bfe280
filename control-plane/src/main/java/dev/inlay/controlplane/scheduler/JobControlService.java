package dev.inlay.controlplane.scheduler;

import dev.inlay.internal.job.control.ApplicationStore;
import dev.inlay.internal.job.control.ControlCall;
import dev.inlay.internal.job.model.QueueTarget;
import dev.inlay.internal.job.model.SchedulerDocuments;
import dev.inlay.internal.job.store.JobStore;
import dev.inlay.internal.job.trigger.TriggerLoop;
import dev.inlay.internal.network.scheduler.ControlMethods;
import dev.inlay.internal.schedule.JobKey;
import dev.inlay.internal.schedule.JobNames;
import dev.inlay.internal.schedule.JobTarget;
import dev.inlay.time.TimeSource;
import io.grpc.BindableService;
import io.grpc.ServerServiceDefinition;
import io.grpc.stub.ServerCalls;
import java.util.Objects;
import java.util.function.UnaryOperator;
import reactor.core.publisher.Mono;

/** Lets an application pause, start and cancel its own jobs, and keeps their runs. Thread-safe and non-blocking. */
record JobControlService(
        JobStore store, TriggerLoop triggers, SchedulerService calls, AppAuthorization authorization, TimeSource time)
        implements BindableService {

    @Override
    public ServerServiceDefinition bindService() {
        ServerServiceDefinition.Builder service = ServerServiceDefinition.builder(ControlMethods.SERVICE);
        for (ControlCall<?, ?> call : ControlCall.ALL) {
            service.addMethod(
                    ControlMethods.of(call),
                    ServerCalls.asyncUnaryCall(
                            (request, caller) -> calls.respond(caller, () -> execute(call, request))));
        }
        return service.build();
    }

    private <Q, A> Mono<ControlMethods.Reply> execute(ControlCall<Q, A> call, ControlMethods.Request request) {
        String namespace = Objects.requireNonNullElse(request.namespace(), "");
        String appId = Objects.requireNonNullElse(request.appId(), "");
        authorization.check(namespace, appId);
        QueueTarget.Application target = new QueueTarget.Application(namespace, appId);
        UnaryOperator<String> keyOf = name -> {
            JobNames.check(new JobKey(JobTarget.APPLICATION, name));
            return target.text() + name;
        };
        ApplicationStore own = new ApplicationStore(
                store, target, keyOf, triggers.reloadPauses(), () -> triggers.wakeAt(time.now()), time);
        return call.execute(own, SchedulerDocuments.decode(call.name(), request.body(), call.requestType()))
                .map(reply -> new ControlMethods.Reply(SchedulerDocuments.encode(reply)))
                .defaultIfEmpty(new ControlMethods.Reply(null));
    }
}
