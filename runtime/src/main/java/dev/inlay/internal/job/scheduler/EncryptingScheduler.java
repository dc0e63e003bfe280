package dev.inlay.internal.job.scheduler;

import dev.inlay.internal.encryption.KeySource;
import dev.inlay.internal.encryption.Keyring;
import dev.inlay.internal.encryption.UndecryptableException;
import dev.inlay.internal.job.control.ControlCall;
import dev.inlay.internal.job.control.JobControl;
import dev.inlay.internal.job.control.RunReport;
import dev.inlay.internal.job.model.TaskTable;
import dev.inlay.internal.schedule.DueJob;
import dev.inlay.internal.schedule.FailedTriggers;
import dev.inlay.internal.schedule.JobData;
import dev.inlay.internal.schedule.JobHandler;
import dev.inlay.internal.schedule.JobKey;
import dev.inlay.internal.schedule.JobScheduler;
import dev.inlay.internal.schedule.JobSpec;
import dev.inlay.internal.schedule.JobTarget;
import dev.inlay.internal.schedule.OutcomeException;
import dev.inlay.internal.schedule.TriggerOutcome;
import dev.inlay.internal.schedule.UndeliveredException;
import dev.inlay.internal.support.ErrorMessages;
import dev.inlay.scheduler.JobSchedulerException;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Applies a {@link JobCipher} to everything that passes between an application and its scheduler. An application without a key has it, too,
 * so that it leaves encrypted jobs to other instances. Thread-safe.
 */
public final class EncryptingScheduler implements JobScheduler {

    private final JobScheduler delegate;
    private final KeySource keys;

    public EncryptingScheduler(JobScheduler delegate, KeySource keys) {
        this.delegate = delegate;
        this.keys = keys;
    }

    private <T> Mono<T> withCipher(Function<JobCipher, Mono<T>> work) {
        return withCipher(UnaryOperator.identity(), work);
    }

    private <T> Mono<T> withCipher(UnaryOperator<Mono<Keyring>> wait, Function<JobCipher, Mono<T>> work) {
        return keys.use(
                read -> wait.apply(read.onErrorMap(error -> new JobSchedulerException(
                        JobSchedulerException.Reason.UNAVAILABLE,
                        "the encryption key is not available: " + ErrorMessages.of(error),
                        error))),
                keyring -> work.apply(new JobCipher(keyring)));
    }

    @Override
    public Mono<Void> schedule(JobSpec job, boolean overwrite) {
        return withCipher(cipher -> delegate.schedule(cipher.encrypt(job), overwrite));
    }

    @Override
    public Mono<JobSpec> get(JobKey key) {
        return delegate.get(key).flatMap(this::decrypt);
    }

    @Override
    public Flux<JobSpec> list(JobTarget target) {
        return delegate.list(target).concatMap(this::decrypt);
    }

    private Mono<JobSpec> decrypt(JobSpec job) {
        return withCipher(cipher -> Mono.just(cipher.decrypt(job)))
                .onErrorMap(
                        UndecryptableException.class,
                        error -> new JobSchedulerException(
                                JobSchedulerException.Reason.FAILED,
                                "the job '" + job.key().name() + "' cannot be read: " + error.getMessage(),
                                error));
    }

    @Override
    public void startJobs(JobHandler handler) {
        delegate.startJobs(decrypting(handler));
    }

    @Override
    public void deliverReminders(Set<String> actorTypes, JobHandler handler) {
        delegate.deliverReminders(actorTypes, decrypting(handler));
    }

    private JobHandler decrypting(JobHandler handler) {
        return job -> keys.use(
                read -> read.onErrorMap(UndeliveredException::new),
                keyring -> deliver(job, new JobCipher(keyring), handler));
    }

    private static Mono<Void> deliver(DueJob job, JobCipher cipher, JobHandler handler) {
        JobData plain;
        try {
            plain = cipher.decrypt(job.data());
        } catch (UndecryptableException e) {
            return Mono.error(UndeliveredException.undecryptable(e));
        }
        Mono<Void> delivery = handler.trigger(new DueJob(job.key(), plain, job.isRetry(), job.data()));
        return cipher.keys().encrypts() ? delivery.onErrorMap(error -> encrypted(error, cipher)) : delivery;
    }

    private static Throwable encrypted(Throwable error, JobCipher cipher) {
        TriggerOutcome outcome = TriggerOutcome.of(error);
        return outcome.kind() == TriggerOutcome.Kind.FAILED ? new OutcomeException(cipher.encrypt(outcome)) : error;
    }

    @Override
    public <T> @Nullable T extension(Class<T> type) {
        T found = delegate.extension(type);
        if (type == TaskTable.class && found instanceof TaskTable table) {
            return type.cast(table.inserting((caller, tasks) -> withCipher(
                    caller::await,
                    cipher -> table.insert(
                            caller, tasks.stream().map(cipher::encrypt).toList()))));
        } else if (type == JobControl.class && found instanceof JobControl control) {
            return type.cast(new JobControl() {
                @Override
                public <Q, A> Mono<A> call(ControlCall<Q, A> operation, Q request) {
                    return ControlCall.WITH_TEXTS.contains(operation)
                            ? withCipher(cipher -> callWith(cipher, control, operation, request))
                            : control.call(operation, request);
                }
            });
        }
        return found;
    }

    private static <Q, A> Mono<A> callWith(
            JobCipher cipher, JobControl control, ControlCall<Q, A> operation, Q request) {
        if (cipher.keys().isEmpty()) {
            return control.call(operation, request);
        } else if (request instanceof RunReport report) {
            return control.call(operation, operation.requestType().cast(cipher.encrypt(report)));
        }
        return control.call(operation, request)
                .map(reply -> cipher.readable(reply, operation.replyType()))
                .contextWrite(context -> context.put(Keyring.class, cipher.keys()));
    }

    @Override
    public FailedTriggers failedTriggers() {
        FailedTriggers stored = delegate.failedTriggers();
        return new FailedTriggers() {
            @Override
            public Mono<Page> list(int limit) {
                return withCipher(cipher -> stored.list(limit)
                        .map(page -> new Page(
                                page.total(),
                                page.triggers().stream().map(cipher::readable).toList())));
            }

            @Override
            public Mono<Integer> retry(@Nullable String id) {
                return stored.retry(id);
            }

            @Override
            public Mono<Integer> discard(@Nullable String id) {
                return stored.discard(id);
            }
        };
    }

    @Override
    public void start() {
        delegate.start();
    }

    @Override
    public void checkStore() {
        delegate.checkStore();
    }

    @Override
    public @Nullable Instant nextTime(JobSpec job) {
        return delegate.nextTime(job);
    }

    @Override
    public Mono<Void> delete(JobKey key) {
        return delegate.delete(key);
    }

    @Override
    public Mono<Void> deleteAll(JobTarget target, String namePrefix) {
        return delegate.deleteAll(target, namePrefix);
    }

    @Override
    public Mono<Void> stopJobs() {
        return delegate.stopJobs();
    }

    @Override
    public void onFailedTrigger(Consumer<JobKey> listener) {
        delegate.onFailedTrigger(listener);
    }

    @Override
    public Mono<String> epoch() {
        return delegate.epoch();
    }

    @Override
    public List<String> addresses() {
        return delegate.addresses();
    }

    @Override
    public boolean isShared() {
        return delegate.isShared();
    }

    @Override
    public Mono<Void> reload() {
        return delegate.reload();
    }

    @Override
    public Mono<Void> close() {
        return delegate.close();
    }
}
