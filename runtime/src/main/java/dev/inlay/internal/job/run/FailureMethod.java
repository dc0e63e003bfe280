package dev.inlay.internal.job.run;

import dev.inlay.internal.job.control.TaskText;
import dev.inlay.internal.job.model.EnvelopeCodec;
import dev.inlay.internal.job.model.TaskEnvelope;
import dev.inlay.internal.job.model.TaskNames;
import dev.inlay.internal.json.JsonText;
import dev.inlay.internal.schedule.JobData;
import dev.inlay.internal.schedule.JobKey;
import dev.inlay.internal.schedule.JobSpec;
import dev.inlay.internal.schedule.JobTarget;
import dev.inlay.internal.schedule.UndeliveredException;
import dev.inlay.internal.support.ErrorMessages;
import dev.inlay.internal.time.FatalErrorException;
import dev.inlay.job.OnDuplicate;
import dev.inlay.job.TaskFailure;
import dev.inlay.scheduler.JobSchedulerException;
import dev.inlay.scheduler.JobSchedulerException.Reason;
import dev.inlay.time.TimeSource;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Mono;
import reactor.util.retry.Retry;

/**
 * The method that is called after the last attempt of another one. The call is a background task, so it is in the contract, has its own
 * attempts, and outlasts a crash.
 *
 * @param arguments how many parameters precede that of the failure
 * @param encode gives the JSON of the last argument
 */
public record FailureMethod(JobDefinition method, int arguments, Function<TaskFailure, byte[]> encode) {

    private static final Logger LOG = LoggerFactory.getLogger(FailureMethod.class);
    private static final Duration RETRY_INTERVAL = Duration.ofSeconds(1);

    /** A file that cannot be written, or memory that is full, may recover. A call that is too large never fits, so there is a limit. */
    private static final int RETRIES_AFTER_REFUSAL = 10;

    private static final int MAX_MESSAGE = 1000;

    /**
     * Stores the call before the failure is recorded, so a crash in between repeats the last attempt instead of losing the call.
     *
     * @param data the arguments of the failed method
     */
    Mono<Void> enqueue(JobRegistry registry, ActiveRun run, byte[] data, Throwable failure, TimeSource time) {
        return Mono.defer(() -> registry.scheduler().schedule(task(registry, run, data, failure), false))
                .retryWhen(retries(Long.MAX_VALUE, Reason.UNAVAILABLE, registry, time))
                .retryWhen(retries(RETRIES_AFTER_REFUSAL, Reason.FAILED, registry, time))
                .onErrorResume(error -> {
                    if (registry.isShuttingDown()
                            && (hasReason(error, Reason.UNAVAILABLE) || hasReason(error, Reason.FAILED))) {
                        return Mono.error(new UndeliveredException(error));
                    }
                    if (!hasReason(error, Reason.EXISTS)) {
                        LOG.error(
                                "The job '{}' has failed for good, but the call of '{}' cannot be stored (cure: retry the failed trigger): {}",
                                run.name(),
                                method.name(),
                                ErrorMessages.of(error));
                    }
                    return Mono.empty();
                });
    }

    private static Retry retries(long count, Reason reason, JobRegistry registry, TimeSource time) {
        return Retry.fixedDelay(count, RETRY_INTERVAL)
                .filter(error -> hasReason(error, reason) && !registry.isShuttingDown())
                .onRetryExhaustedThrow((spec, last) -> last.failure())
                .scheduler(time.scheduler());
    }

    private static boolean hasReason(Throwable error, Reason reason) {
        return error instanceof JobSchedulerException failure && failure.reason() == reason;
    }

    /** Has the context and the concurrency key of the failed task, and is found by its key and its label. Its name is the same if the last attempt is repeated. */
    private JobSpec task(JobRegistry registry, ActiveRun run, byte[] data, Throwable failure) {
        String type = run.job().data().type();
        TaskEnvelope failed = EnvelopeCodec.decode(type);
        String name = TaskNames.of(method.name(), run.workId() + ":" + run.dueTime());
        TaskText text = TaskText.withoutArguments(run.name(), type);
        Stream.concat(Stream.ofNullable(text.key()), Stream.ofNullable(text.label()))
                .forEach(each -> registry.tasks().index(name, each));
        TaskEnvelope envelope = TaskEnvelope.ofContext(failed.context())
                .withOptions(failed.concurrencyKey(), OnDuplicate.DROP)
                .withTexts(text.label(), text.key())
                .withStamp(registry.tasks().stampOf(method));
        return new JobSpec(
                new JobKey(JobTarget.APPLICATION, name),
                null,
                "0s",
                null,
                null,
                new JobData(EnvelopeCodec.encode(envelope), argumentsFor(run, data, failure)),
                method.policy().fallback());
    }

    private byte[] argumentsFor(ActiveRun run, byte[] data, Throwable failure) {
        List<byte[]> stored = arguments == 0 || data.length == 0 ? List.of() : JsonText.elements(data);
        List<byte[]> all = new ArrayList<>();
        for (int i = 0; i < arguments; i++) {
            all.add(i < stored.size() ? stored.get(i) : "null".getBytes(StandardCharsets.UTF_8));
        }
        Throwable thrown = FatalErrorException.unwrap(failure);
        all.add(encode.apply(new TaskFailure(
                run.name(),
                run.attempt(),
                thrown.getClass().getName(),
                FailureText.shorten(Objects.requireNonNullElse(thrown.getMessage(), ""), MAX_MESSAGE),
                run.traceOf(failure))));
        return JsonText.list(all);
    }
}
