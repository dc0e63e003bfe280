package dev.inlay.controlplane.scheduler;

import dev.inlay.internal.job.model.JobKeys;
import dev.inlay.internal.job.store.FailedTriggerStore;
import dev.inlay.internal.network.scheduler.FailedTriggerMethods;
import dev.inlay.internal.network.scheduler.FailedTriggerMethods.Item;
import dev.inlay.internal.network.scheduler.FailedTriggerMethods.Reply;
import dev.inlay.internal.network.scheduler.FailedTriggerMethods.Request;
import dev.inlay.time.TimeSource;
import io.grpc.BindableService;
import io.grpc.ServerCallHandler;
import io.grpc.ServerServiceDefinition;
import io.grpc.stub.ServerCalls;
import java.util.List;
import java.util.Objects;
import java.util.function.BiFunction;
import reactor.core.publisher.Mono;

/** Lets an application list, retry and discard its own failed triggers. Thread-safe and non-blocking. */
record FailedTriggerService(
        FailedTriggerStore store, SchedulerService calls, AppAuthorization authorization, TimeSource time)
        implements BindableService {

    @Override
    public ServerServiceDefinition bindService() {
        return ServerServiceDefinition.builder(FailedTriggerMethods.SERVICE)
                .addMethod(FailedTriggerMethods.LIST, handler(this::list))
                .addMethod(
                        FailedTriggerMethods.RETRY,
                        handler((prefix, request) -> changed(store.retry(prefix, request.id(), time.now()))))
                .addMethod(
                        FailedTriggerMethods.DISCARD,
                        handler((prefix, request) -> changed(store.discard(prefix, request.id(), time.now()))))
                .build();
    }

    private Mono<Reply> list(String prefix, Request request) {
        return store.list(prefix, request.limit(), time.now())
                .map(page -> new Reply(
                        page.total(), page.triggers().stream().map(Item::of).toList()));
    }

    private static Mono<Reply> changed(Mono<Integer> count) {
        return count.map(changed -> new Reply(changed, List.of()));
    }

    private ServerCallHandler<Request, Reply> handler(BiFunction<String, Request, Mono<Reply>> method) {
        return ServerCalls.asyncUnaryCall((request, caller) -> calls.respond(caller, () -> {
            String namespace = Objects.requireNonNullElse(request.namespace(), "");
            String appId = Objects.requireNonNullElse(request.appId(), "");
            authorization.check(namespace, appId);
            return method.apply(JobKeys.failedOf(namespace, appId), request);
        }));
    }
}
