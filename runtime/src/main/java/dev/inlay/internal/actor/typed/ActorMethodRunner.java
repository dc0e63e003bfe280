package dev.inlay.internal.actor.typed;

import dev.inlay.internal.call.AdmittedCall;
import dev.inlay.internal.call.BackgroundMethod;
import dev.inlay.internal.call.ReturnStyle;
import dev.inlay.internal.call.RunSupervisor;
import dev.inlay.internal.call.SupervisedRun;
import dev.inlay.internal.pubsub.TurnMessages;
import dev.inlay.internal.support.DetachedScheduler;
import dev.inlay.internal.time.Handoff;
import dev.inlay.internal.time.InterruptibleCall;
import dev.inlay.pubsub.PublishRequest;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;

/**
 * Runs methods of actors, with the context of their callers. Reactive ones run on the current thread, which is that of their own caller
 * or of none, the others on a thread of the scheduler, because they may block: a caller that blocks as well could not be notified of a
 * timeout, and would also run the calls that wait for its own.
 */
record ActorMethodRunner(
        Scheduler scheduler,
        ActorDependencies dependencies,
        Function<ActorMethod, @Nullable BackgroundMethod> reminders) {

    private static final Logger LOG = LoggerFactory.getLogger(ActorMethodRunner.class);

    /**
     * Runs a method. The result is empty if it returns nothing, and a list if it returns a {@code Flux}.
     *
     * @param turn gets what the method gives to the clients of the application; null to let those act at once
     */
    Mono<Object> run(
            ActorMethod method,
            Object actor,
            @Nullable Object[] arguments,
            RunningMethods usage,
            @Nullable Consumer<PublishRequest> turn) {
        Mono<Object> call = Mono.deferContextual(context -> {
            BackgroundMethod declared = reminders.apply(method);
            BackgroundMethod reminder = declared == null || AdmittedCall.of(context) == null ? null : declared;
            SupervisedRun run = new SupervisedRun(method.qualifiedName());
            RunSupervisor.cancelStatementsOnStop(run);
            usage.enter();
            TurnMessages messages = new TurnMessages(turn);
            run.onEnd(() -> {
                messages.end();
                usage.exit();
            });
            Mono<Object> result = run.call(
                    method.style(),
                    all -> required(
                            method,
                            messages.call(() -> CallContext.runInChain(
                                    CallContext.chain(context), () -> method.invoke(actor, all)))),
                    arguments,
                    code -> reminder == null
                            ? InterruptibleCall.on(scheduler, code)
                            : reminder.onThread(scheduler, () -> actor, code));
            if (method.isReactive()) {
                result = result.contextWrite(messages::addTo);
            }
            return reminder == null
                    ? result
                    : reminder.supervisor()
                            .supervise(run, RunSupervisor.Limits.NONE, result)
                            .onErrorResume(
                                    _ -> run.transactions().hasCommitted(), failure -> notRepeated(method, failure));
        });
        // Another caller may complete a stage.
        return dependencies.intercept(
                method.style() == ReturnStyle.STAGE ? Handoff.fromCaller(call, DetachedScheduler.INSTANCE) : call,
                method.isReactive());
    }

    /** A retry would commit again. */
    private static Mono<Object> notRepeated(ActorMethod reminder, Throwable failure) {
        LOG.error(
                "The reminder {} has failed after its transaction had committed, so it is not repeated",
                reminder.qualifiedName(),
                failure);
        return Mono.empty();
    }

    private static @Nullable Object required(ActorMethod method, @Nullable Object result) {
        ReturnStyle style = method.style();
        if (result == null
                && (style == ReturnStyle.STAGE || style == ReturnStyle.PUBLISHER || style == ReturnStyle.FLOW)) {
            throw new IllegalStateException("the method " + method.name() + " has returned null instead of a "
                    + (method.isReactive() ? "publisher" : "future"));
        }
        return result;
    }
}
