package dev.inlay.actor.typed;

import dev.inlay.internal.call.AdmittedCall;
import dev.inlay.internal.call.BackgroundMethod;
import dev.inlay.internal.kotlin.Coroutines;
import dev.inlay.time.internal.ApplicationCode;
import dev.inlay.time.internal.DetachedScheduler;
import dev.inlay.time.internal.FatalErrorException;
import dev.inlay.time.internal.Handoff;
import dev.inlay.time.internal.InterruptibleCall;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Publisher;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;
import reactor.util.context.ContextView;

/**
 * Runs methods of actors, with the context of their callers. Reactive ones run on the current thread, which is that of their own caller
 * or of none, the others on a thread of the scheduler, because they may block: a caller that blocks as well could not be notified of a
 * timeout, and would also run the calls that wait for its own.
 */
record MethodRunner(
        Scheduler scheduler,
        ActorDependencies dependencies,
        Function<ActorMethod, @Nullable BackgroundMethod> reminders) {

    /** Runs a method. The result is empty if it returns nothing, and a list if it returns a {@code Flux}. */
    Mono<Object> run(ActorMethod method, Object actor, @Nullable Object[] arguments, Usage usage) {
        Mono<Object> call = Mono.deferContextual(context -> {
            CallContext.Code code = () -> method.invoke(actor, arguments);
            return switch (method.style()) {
                case VALUE -> runPlain(method, actor, context, code, usage);
                case FUTURE -> runPlain(method, actor, context, () -> valueOf(code.run()), usage);
                case STAGE ->
                    runPlain(method, actor, context, () -> whenEnded(method, code.run(), usage), usage)
                            .flatMap(MethodRunner::await);
                case PUBLISHER -> runReactive(method, context, code, usage);
                case FLOW ->
                    runReactive(method, context, () -> Coroutines.fromFlow(required(method, code.run())), usage);
                case SUSPENDING ->
                    runReactive(
                            method, context, () -> Coroutines.call(all -> method.invoke(actor, all), arguments), usage);
            };
        });
        return dependencies.intercept(call, method.isReactive());
    }

    private Mono<Object> runPlain(
            ActorMethod method, Object actor, ContextView context, CallContext.Code code, Usage usage) {
        Callable<@Nullable Object> call = () -> {
            usage.enter();
            try {
                return ApplicationCode.call(context, () -> CallContext.runInChain(CallContext.chain(context), code));
            } finally {
                usage.exit();
            }
        };
        BackgroundMethod reminder = reminders.apply(method);
        return reminder == null || AdmittedCall.of(context) == null
                ? InterruptibleCall.on(scheduler, call)
                : reminder.onThread(scheduler, () -> actor, call);
    }

    private static @Nullable Object valueOf(@Nullable Object future) throws Throwable {
        try {
            return future == null ? null : ((Future<?>) future).get();
        } catch (ExecutionException e) {
            throw e.getCause() == null ? e : e.getCause();
        }
    }

    /** Cancelling a stage does not stop its work, so the object is in use until the stage has completed. */
    private static CompletableFuture<?> whenEnded(ActorMethod method, @Nullable Object result, Usage usage) {
        CompletionStage<?> stage = (CompletionStage<?>) required(method, result);
        usage.extend();
        return stage.whenComplete((value, error) -> usage.exit()).toCompletableFuture();
    }

    private static Mono<Object> await(Object future) {
        Mono<Object> result = Mono.fromFuture((CompletableFuture<?>) future, true);
        return Handoff.fromCaller(result.onErrorMap(FatalErrorException::wrap), DetachedScheduler.INSTANCE);
    }

    @SuppressWarnings("unchecked")
    private static Mono<Object> runReactive(
            ActorMethod method, ContextView context, CallContext.Code code, Usage usage) {
        Mono<Object> result = ApplicationCode.run(Mono.defer(() -> {
            try {
                Object publisher = required(method, CallContext.runInChain(CallContext.chain(context), code));
                return publisher instanceof Mono<?> mono
                        ? (Mono<Object>) mono
                        : Flux.from((Publisher<Object>) publisher).collectList().cast(Object.class);
            } catch (Exception e) {
                return Mono.error(e);
            }
        }));
        usage.enter();
        return result.doFinally(signal -> usage.exit());
    }

    private static Object required(ActorMethod method, @Nullable Object result) {
        if (result == null) {
            throw new IllegalStateException("the method " + method.name() + " has returned null instead of a "
                    + (method.isReactive() ? "publisher" : "future"));
        }
        return result;
    }
}
