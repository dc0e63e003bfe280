package dev.inlay.spring.internal.call;

import dev.inlay.internal.call.AdmittedCall;
import dev.inlay.internal.call.BackgroundMethod;
import dev.inlay.internal.call.CallStop;
import dev.inlay.internal.call.Invocation;
import dev.inlay.internal.call.MethodInvoker;
import dev.inlay.internal.kotlin.Coroutines;
import dev.inlay.internal.kotlin.KotlinMethods;
import dev.inlay.time.Durations;
import dev.inlay.time.internal.ApplicationCode;
import dev.inlay.time.internal.CallerContext;
import dev.inlay.time.internal.FatalErrorException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.support.AopUtils;
import org.springframework.core.ReactiveAdapter;
import org.springframework.core.ReactiveAdapterRegistry;
import org.springframework.util.ReflectionUtils;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;

/** Calls a method of a bean, and waits for what it returns. Ignores values. Thread-safe. */
public final class BeanInvoker implements MethodInvoker {

    private final BackgroundMethod background;
    private final Method method;
    private final Supplier<Object> bean;
    private final Scheduler threads;
    private final boolean isSuspending;
    private final @Nullable ReactiveAdapter publisher;
    private final Map<Class<?>, Method> invocable = new ConcurrentHashMap<>();

    /** @param threads for a method that may block */
    public BeanInvoker(BackgroundMethod background, Method method, Supplier<Object> bean, Scheduler threads) {
        this.background = background;
        this.method = method;
        this.bean = bean;
        this.threads = threads;
        this.isSuspending = KotlinMethods.isSuspending(method);
        this.publisher = publisherOf(method);
    }

    /** A method that returns a future may block before it does. */
    static @Nullable ReactiveAdapter publisherOf(Method method) {
        return returnsStage(method)
                ? null
                : ReactiveAdapterRegistry.getSharedInstance().getAdapter(method.getReturnType());
    }

    static boolean returnsStage(Method method) {
        return CompletionStage.class.isAssignableFrom(method.getReturnType());
    }

    @Override
    public int capacity() {
        return background.capacity();
    }

    @Override
    public <T> Mono<T> admit(int priority, Mono<T> work) {
        return background.admit(priority, work);
    }

    @Override
    public Mono<Void> invoke(Invocation invocation, @Nullable Object... arguments) {
        Mono<Void> call = Mono.deferContextual(subscriber -> {
            AdmittedCall admittedCall = subscriber.get(AdmittedCall.class);
            CallStop stop = new CallStop();
            return stop.on(
                            reasons(invocation, admittedCall).doOnNext(reason -> admittedCall.stop()),
                            call(stop, arguments),
                            background::reportIgnoredStop)
                    .doOnTerminate(admittedCall::releaseConnection)
                    .contextWrite(outer -> CallerContext.withScope(outer, invocation.scope()));
        });
        Mono<Void> restored = background.inContext(invocation.context(), call);
        return invocation.mayBeRepeat()
                ? background.repeat(invocation.id(), restored)
                : background.begin(invocation::id, restored);
    }

    private static Mono<Throwable> reasons(Invocation invocation, AdmittedCall admittedCall) {
        Duration timeout = invocation.timeout();
        return timeout == null
                ? invocation.stop()
                : invocation
                        .stop()
                        .switchIfEmpty(Mono.never())
                        .or(admittedCall
                                .after(timeout)
                                .map(elapsed ->
                                        new TimeoutException("it has not ended within " + Durations.format(timeout))));
    }

    /** See {@link BackgroundMethod#readForeignContext}. */
    public Map<String, String> readForeignContext(String text) {
        return background.readForeignContext(text);
    }

    /** Admits and calls the method for an event. See {@link BackgroundMethod#deliver}. */
    public Mono<Void> deliver(Supplier<String> id, Map<String, String> context, @Nullable Object[] arguments) {
        return background.deliver(id, context, call(null, arguments));
    }

    /** Admits and calls the method for work without an identity. */
    public Mono<Void> run(@Nullable Object[] arguments) {
        return admit(0, call(null, arguments));
    }

    private Mono<Void> call(@Nullable CallStop stop, @Nullable Object[] arguments) {
        if (isSuspending) {
            return ApplicationCode.run(
                    Coroutines.call(this::callBean, arguments).then());
        } else if (publisher != null) {
            return ApplicationCode.run(Mono.fromCallable(() -> publisher.toPublisher(callBean(arguments)))
                    .flatMapMany(result -> result)
                    .then());
        }
        Callable<@Nullable Object> code = () -> unfinishedPart(callBean(arguments));
        Callable<@Nullable Object> stoppable = stop == null ? code : () -> stop.run(code);
        return Mono.deferContextual(
                        caller -> background.onThread(threads, bean, () -> ApplicationCode.call(caller, stoppable)))
                .flatMap(stage -> Mono.fromCompletionStage((CompletionStage<?>) stage)
                        .onErrorMap(FatalErrorException::wrap)
                        .then());
    }

    /** Only a thread can wait for a future that is no stage. */
    private static @Nullable CompletionStage<?> unfinishedPart(@Nullable Object result) throws Exception {
        if (result instanceof CompletionStage<?> stage) {
            return stage;
        } else if (result instanceof Future<?> future && !(future instanceof ScheduledFuture<?>)) {
            // A scheduled one is the handle of a later task, and never ends if that is periodic.
            try {
                future.get();
            } catch (InterruptedException e) {
                future.cancel(true);
                throw e;
            } catch (ExecutionException e) {
                ReflectionUtils.rethrowException(Objects.requireNonNullElse(e.getCause(), e));
            }
        }
        return null;
    }

    private @Nullable Object callBean(@Nullable Object[] arguments) throws Exception {
        Object target = bean.get();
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
