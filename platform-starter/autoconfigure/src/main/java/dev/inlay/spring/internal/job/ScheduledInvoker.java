package dev.inlay.spring.internal.job;

import dev.inlay.internal.call.Invocation;
import dev.inlay.internal.call.MethodInvoker;
import dev.inlay.internal.call.RunAbortedException;
import dev.inlay.internal.call.RunStop;
import dev.inlay.internal.call.StopCause;
import dev.inlay.internal.call.SupervisedRun;
import dev.inlay.internal.time.FatalErrorException;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationRegistry;
import io.micrometer.observation.contextpropagation.ObservationThreadLocalAccessor;
import java.util.Objects;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.springframework.scheduling.SchedulingAwareRunnable;
import org.springframework.scheduling.TaskScheduler;
import org.springframework.scheduling.config.ScheduledTaskRegistrar;
import org.springframework.scheduling.support.DefaultScheduledTaskObservationConvention;
import org.springframework.scheduling.support.ScheduledTaskObservationContext;
import org.springframework.scheduling.support.ScheduledTaskObservationDocumentation;
import org.springframework.util.ReflectionUtils;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/** Shows the runs of a durable {@code @Scheduled} method to what a team has set up for Spring's: the observation and the error handler. */
final class ScheduledInvoker implements MethodInvoker {

    /** Spring's scheduler may be busy for long. Each failure is in the log anyway. */
    private static final int MAX_WAITING_FAILURES = 16;

    private final MethodInvoker invoker;
    private final AnnotatedJob job;
    private final ScheduledTaskRegistrar spring;
    private final String schedulerName;
    private final Semaphore waitingFailures = new Semaphore(MAX_WAITING_FAILURES);

    ScheduledInvoker(MethodInvoker invoker, AnnotatedJob job, ScheduledTaskRegistrar spring) {
        this.invoker = invoker;
        this.job = job;
        this.spring = spring;
        this.schedulerName = job.scheduled().iterator().next().scheduler();
    }

    @Override
    public int capacity() {
        return invoker.capacity();
    }

    @Override
    public int currentCapacity() {
        return invoker.currentCapacity();
    }

    @Override
    public void onCapacityChange(Runnable listener) {
        invoker.onCapacityChange(listener);
    }

    @Override
    public <T> Mono<T> admit(int priority, Mono<T> work) {
        return invoker.admit(priority, work);
    }

    @Override
    public Mono<Void> invoke(Invocation invocation, @Nullable Object... arguments) {
        return Mono.deferContextual(subscriber -> {
            ScheduledTaskObservationContext context = newContext();
            Observation observation = ScheduledTaskObservationDocumentation.TASKS_SCHEDULED_EXECUTION
                    .observation(
                            null,
                            new DefaultScheduledTaskObservationConvention(),
                            () -> context,
                            Objects.requireNonNullElse(spring.getObservationRegistry(), ObservationRegistry.NOOP))
                    .parentObservation(subscriber.getOrDefault(ObservationThreadLocalAccessor.KEY, null));
            AtomicReference<@Nullable SupervisedRun> run = new AtomicReference<>();
            Mono<Void> call = invoker.invoke(invocation.alsoShownTo(run::set).alsoIn(observation::openScope), arguments)
                    .doOnSuccess(done -> context.setComplete(true))
                    .doOnError(failure -> isFailure(failure, run.get()), failure -> {
                        observation.error(FatalErrorException.unwrap(failure));
                        passToErrorHandler(forErrorHandler(failure, run.get()));
                    });
            return Mono.using(observation::start, started -> call, Observation::stop);
        });
    }

    /** Spring takes only the class of the target, and the bean may be lazy. */
    private ScheduledTaskObservationContext newContext() {
        return new ScheduledTaskObservationContext(this, job.method().method()) {
            @Override
            public Class<?> getTargetClass() {
                return job.beanClass();
            }
        };
    }

    private static boolean isFailure(Throwable failure, @Nullable SupervisedRun run) {
        RunStop stop = run == null ? null : run.stopOrder();
        return !(failure instanceof RunAbortedException) && (stop == null || stop.cause() != StopCause.CANCELLATION);
    }

    /** The stack trace of a timeout does not show the method. */
    private Throwable forErrorHandler(Throwable failure, @Nullable SupervisedRun run) {
        return run != null && run.stopOrder() != null
                ? new TimeoutException(job.method() + " was stopped, because " + failure.getMessage())
                : FatalErrorException.unwrap(failure);
    }

    /** No scheduler exposes its error handler, but each passes it what a task throws. */
    private void passToErrorHandler(Throwable failure) {
        TaskScheduler scheduler = spring.getScheduler();
        if (scheduler != null && waitingFailures.tryAcquire()) {
            // The lookup of a scheduler may create a bean.
            Mono.fromCallable(() -> scheduler.schedule(
                            new FailingTask(failure), scheduler.getClock().instant()))
                    .subscribeOn(Schedulers.boundedElastic())
                    .subscribe(null, rejected -> waitingFailures.release());
        }
    }

    private final class FailingTask implements SchedulingAwareRunnable {

        private final Throwable failure;

        FailingTask(Throwable failure) {
            this.failure = failure;
        }

        @Override
        public void run() {
            waitingFailures.release();
            ReflectionUtils.rethrowRuntimeException(failure);
        }

        @Override
        public String getQualifier() {
            return schedulerName;
        }
    }
}
