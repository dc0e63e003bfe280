package dev.inlay.internal.network.scheduler;

import dev.inlay.component.AppIdentity;
import dev.inlay.internal.network.scheduler.FailedTriggerMethods.Item;
import dev.inlay.internal.network.scheduler.FailedTriggerMethods.Reply;
import dev.inlay.internal.network.scheduler.FailedTriggerMethods.Request;
import dev.inlay.internal.schedule.FailedTriggers;
import dev.inlay.scheduler.JobSchedulerException;
import dev.inlay.scheduler.JobSchedulerException.Reason;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/** The failed triggers that the scheduler of the control plane keeps for this application. */
record RemoteFailedTriggers(
        AppIdentity app, BiFunction<MethodDescriptor<Request, Reply>, Request, Mono<Reply>> scheduler)
        implements FailedTriggers {

    @Override
    public Mono<Page> list(int limit) {
        return call(FailedTriggerMethods.LIST, null, limit)
                .map(reply -> new Page(
                        reply.count(),
                        reply.triggers().stream().map(Item::trigger).toList()));
    }

    @Override
    public Mono<Integer> retry(@Nullable String id) {
        return call(FailedTriggerMethods.RETRY, id, 0).map(Reply::count);
    }

    @Override
    public Mono<Integer> discard(@Nullable String id) {
        return call(FailedTriggerMethods.DISCARD, id, 0).map(Reply::count);
    }

    private Mono<Reply> call(MethodDescriptor<Request, Reply> method, @Nullable String id, int limit) {
        return scheduler
                .apply(method, new Request(app.namespaceOrDefault(), app.appId(), id, limit))
                .onErrorMap(
                        error -> Status.fromThrowable(error).getCode() == Status.Code.UNIMPLEMENTED,
                        error -> new JobSchedulerException(
                                Reason.FAILED,
                                "the scheduler keeps no failed triggers (cure: Inlay's scheduler, of this release or a later one)",
                                error));
    }
}
