package dev.inlay.spring.internal.job;

import dev.inlay.internal.support.ErrorMessages;
import dev.inlay.job.JobClient;
import dev.inlay.job.JobRun;
import dev.inlay.job.JobStatus;
import dev.inlay.time.TimeSource;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.scheduling.config.CronTask;
import org.springframework.scheduling.config.FixedDelayTask;
import org.springframework.scheduling.config.FixedRateTask;
import org.springframework.scheduling.config.OneTimeTask;
import org.springframework.scheduling.config.ScheduledTask;
import org.springframework.scheduling.config.ScheduledTaskRegistrar;
import org.springframework.scheduling.config.Task;
import org.springframework.scheduling.config.TaskExecutionOutcome;
import org.springframework.scheduling.support.CronTrigger;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/** A durable schedule as Spring's tools see it, such as {@code /actuator/scheduledtasks}. Its executions are those of all instances. */
record ListedSchedule(JobClient client, TimeSource time, String job, Method method) implements Runnable {

    private static final Logger LOG = LoggerFactory.getLogger(ListedSchedule.class);
    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    /** For tools that start the tasks which Spring lists. */
    @Override
    public void run() {
        client.runNow(job).subscribe(null, error -> LOG.warn("The job '{}' cannot be started", job, error));
    }

    /** Actuator shows this text. */
    @Override
    public String toString() {
        return method.getDeclaringClass().getName() + "." + method.getName();
    }

    /** Only a registrar can create the result. It takes the next execution from the future that its scheduler returns. */
    ScheduledTask toScheduledTask(Task declared) {
        ScheduledTaskRegistrar registrar = new ScheduledTaskRegistrar();
        registrar.setTaskScheduler(new ListingScheduler(this::untilNextExecution));
        return Objects.requireNonNull(register(declared, registrar));
    }

    /** Actuator recognizes the kind of a task by its class. */
    private @Nullable ScheduledTask register(Task declared, ScheduledTaskRegistrar registrar) {
        if (declared instanceof CronTask cron) {
            return registrar.scheduleCronTask(new CronTask(this, (CronTrigger) cron.getTrigger()) {
                @Override
                public TaskExecutionOutcome getLastExecutionOutcome() {
                    return lastOutcome();
                }
            });
        } else if (declared instanceof FixedDelayTask delay) {
            return registrar.scheduleFixedDelayTask(
                    new FixedDelayTask(this, delay.getIntervalDuration(), delay.getInitialDelayDuration()) {
                        @Override
                        public TaskExecutionOutcome getLastExecutionOutcome() {
                            return lastOutcome();
                        }
                    });
        } else if (declared instanceof FixedRateTask rate) {
            return registrar.scheduleFixedRateTask(
                    new FixedRateTask(this, rate.getIntervalDuration(), rate.getInitialDelayDuration()) {
                        @Override
                        public TaskExecutionOutcome getLastExecutionOutcome() {
                            return lastOutcome();
                        }
                    });
        }
        return registrar.scheduleOneTimeTask(new OneTimeTask(this, ((OneTimeTask) declared).getInitialDelayDuration()) {
            @Override
            public TaskExecutionOutcome getLastExecutionOutcome() {
                return lastOutcome();
            }
        });
    }

    private Duration untilNextExecution() {
        JobStatus status = read(client.status(job));
        return status == null || status.state() != JobStatus.State.SCHEDULED
                ? Duration.ZERO
                : Duration.between(time.now(), status.nextTime());
    }

    private TaskExecutionOutcome lastOutcome() {
        JobRun run = read(client.runs(job, 1).next());
        if (run == null) {
            return new TaskExecutionOutcome(null, TaskExecutionOutcome.Status.NONE, null);
        }
        return switch (run.state()) {
            case RUNNING -> new TaskExecutionOutcome(run.started(), TaskExecutionOutcome.Status.STARTED, null);
            case SUCCEEDED -> new TaskExecutionOutcome(run.started(), TaskExecutionOutcome.Status.SUCCESS, null);
            case FAILED, CANCELLED, LOST ->
                new TaskExecutionOutcome(
                        run.started(),
                        TaskExecutionOutcome.Status.ERROR,
                        new ExecutionException(
                                Objects.toString(run.failure(), "")
                                        .lines()
                                        .findFirst()
                                        .orElse(run.state().name()),
                                null));
        };
    }

    /** Null also if the scheduler does not answer, so that the schedule is still listed. */
    private <T> @Nullable T read(Mono<T> call) {
        return Schedulers.isInNonBlockingThread()
                ? null
                : call.timeout(TIMEOUT, time.uncontrolled().scheduler())
                        .doOnError(error -> LOG.debug("The job '{}' cannot be read: {}", job, ErrorMessages.of(error)))
                        .onErrorComplete()
                        .block();
    }
}
