package dev.inlay.spring.internal.call;

import dev.inlay.internal.call.AdmittedCall;
import dev.inlay.internal.call.BackgroundMethod;
import dev.inlay.internal.call.Invocation;
import dev.inlay.internal.call.MethodInvoker;
import dev.inlay.internal.call.ReturnStyle;
import dev.inlay.internal.call.RunAbortedException;
import dev.inlay.internal.call.RunSupervisor;
import dev.inlay.internal.call.SupervisedRun;
import dev.inlay.internal.delivery.HandBackException;
import dev.inlay.internal.support.ErrorMessages;
import dev.inlay.internal.time.CallerContext;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.support.AopUtils;
import org.springframework.core.ReactiveAdapter;
import org.springframework.core.ReactiveAdapterRegistry;
import org.springframework.util.ReflectionUtils;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;

/** Calls a method of a bean in a {@link SupervisedRun}. Ignores values. Thread-safe. */
public final class BeanInvoker implements MethodInvoker {

    private final BackgroundMethod background;
    private final Method method;
    private final Supplier<Object> bean;
    private final Scheduler threads;
    private final ReturnStyle style;
    private final @Nullable ReactiveAdapter publisher;
    private final Map<Class<?>, Method> invocable = new ConcurrentHashMap<>();

    /** @param threads for a method that may block */
    public BeanInvoker(BackgroundMethod background, Method method, Supplier<Object> bean, Scheduler threads) {
        this.background = background;
        this.method = method;
        this.bean = bean;
        this.threads = threads;
        this.style = styleOf(method);
        this.publisher = style == ReturnStyle.PUBLISHER ? adapterOf(method) : null;
    }

    /** Spring converts the types of other reactive libraries to publishers. */
    static ReturnStyle styleOf(Method method) {
        ReturnStyle style = ReturnStyle.of(method);
        return style == ReturnStyle.SUSPENDING || style == ReturnStyle.STAGE || adapterOf(method) == null
                ? style
                : ReturnStyle.PUBLISHER;
    }

    private static @Nullable ReactiveAdapter adapterOf(Method method) {
        return ReactiveAdapterRegistry.getSharedInstance().getAdapter(method.getReturnType());
    }

    @Override
    public int capacity() {
        return background.capacity();
    }

    @Override
    public int currentCapacity() {
        return background.currentCapacity();
    }

    @Override
    public void onCapacityChange(Runnable listener) {
        background.onCapacityChange(listener);
    }

    @Override
    public <T> Mono<T> admit(int priority, Mono<T> work) {
        return background.admit(priority, work);
    }

    @Override
    public Mono<Void> invoke(Invocation invocation, @Nullable Object... arguments) {
        Mono<Void> call = Mono.deferContextual(subscriber -> {
            AdmittedCall admittedCall = subscriber.get(AdmittedCall.class);
            SupervisedRun run = new SupervisedRun(background.name());
            invocation.run().accept(run);
            return call(run, new RunSupervisor.Limits(invocation.timeout(), null), arguments)
                    .doOnTerminate(admittedCall::releaseConnection)
                    .contextWrite(outer -> CallerContext.withScope(outer, invocation.scope()));
        });
        Mono<Void> restored = background.inContext(invocation.context(), call);
        return invocation.mayBeRepeat()
                ? background.repeat(invocation.id(), restored)
                : background.begin(invocation::id, restored);
    }

    /** See {@link BackgroundMethod#readForeignContext}. */
    public Map<String, String> readForeignContext(String text) {
        return background.readForeignContext(text);
    }

    /** Admits and calls the method for an event. See {@link BackgroundMethod#deliver}. */
    public Mono<Void> deliver(Supplier<String> id, Map<String, String> context, @Nullable Object[] arguments) {
        return background
                .deliver(id, context, call(arguments))
                .onErrorMap(RunAbortedException.class, aborted -> new HandBackException(ErrorMessages.of(aborted)));
    }

    /** Admits and calls the method for work without an identity. */
    public Mono<Void> run(@Nullable Object[] arguments) {
        return admit(0, call(arguments));
    }

    private Mono<Void> call(@Nullable Object[] arguments) {
        return Mono.defer(() -> call(new SupervisedRun(background.name()), RunSupervisor.Limits.NONE, arguments));
    }

    private Mono<Void> call(SupervisedRun run, RunSupervisor.Limits limits, @Nullable Object[] arguments) {
        Mono<Object> call =
                run.call(style, this::callBean, arguments, code -> background.onThread(threads, bean, code));
        return background.supervisor().supervise(run, limits, call).then();
    }

    private @Nullable Object callBean(@Nullable Object[] arguments) throws Exception {
        Object target = bean.get();
        if (style.isReactive()) {
            Object result = invokeOn(target, arguments);
            return publisher == null
                    ? result
                    : Flux.from(publisher.toPublisher(result)).then();
        }
        Object result = background.advice().callReportingSuccess(target, () -> invokeOn(target, arguments));
        // That is the handle of a later task, and never ends if the task is periodic.
        return result instanceof ScheduledFuture<?> && !(result instanceof CompletionStage<?>) ? null : result;
    }

    private @Nullable Object invokeOn(Object target, @Nullable Object[] arguments) throws Exception {
        try {
            return invocable.computeIfAbsent(target.getClass(), this::select).invoke(target, arguments);
        } catch (InvocationTargetException e) {
            ReflectionUtils.rethrowException(e.getTargetException());
            throw e;
        }
    }

    private Method select(Class<?> type) {
        Method selected =
                Modifier.isStatic(method.getModifiers()) ? method : AopUtils.selectInvocableMethod(method, type);
        ReflectionUtils.makeAccessible(selected);
        return selected;
    }
}
