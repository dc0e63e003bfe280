package dev.inlay.workflow.internal.typed;

import dev.inlay.codec.JsonCodec;
import dev.inlay.internal.call.AdmittedCall;
import dev.inlay.protocol.internal.workflow.AttemptTimeouts;
import dev.inlay.time.Durations;
import dev.inlay.time.TimeSource;
import dev.inlay.workflow.ActivityContext;
import dev.inlay.workflow.internal.Activity;
import dev.inlay.workflow.internal.core.Events;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** One attempt of an activity in this instance, with its timeouts and heartbeats. Thread-safe. */
public final class Attempt implements ActivityContext {

    private static final ThreadLocal<@Nullable Attempt> CURRENT = new ThreadLocal<>();

    private static final Duration SAVE_INTERVAL = Duration.ofSeconds(2);
    private static final Duration RESULT_DELAY = Duration.ofMinutes(1);
    private static final int MAX_PROGRESS = 64 << 10;

    private final Activity activity;
    private final ActivityMethod method;
    private final AttemptCode running;
    private final BooleanSupplier isClosed;
    private final SideStore store;
    private final JsonCodec codec;
    private final TimeSource time;
    private final AtomicBoolean isUnsaved = new AtomicBoolean();
    private volatile byte @Nullable [] progress;
    private volatile @Nullable AdmittedCall admittedCall;
    private volatile long heartbeatNanos;
    private volatile long retryAfterMillis;

    Attempt(
            Activity activity,
            ActivityMethod method,
            AttemptCode running,
            BooleanSupplier isClosed,
            SideStore store,
            JsonCodec codec,
            TimeSource time) {
        this.activity = activity;
        this.method = method;
        this.running = running;
        this.isClosed = isClosed;
        this.store = store;
        this.codec = codec;
        this.time = time;
    }

    /** See {@link ActivityContext#current}. */
    public static Attempt current() {
        Attempt attempt = CURRENT.get();
        if (attempt == null) {
            throw new IllegalStateException(
                    "this thread is not in an activity (expected: a method of an @Activities bean that a workflow has called; a reactive one asks before it returns)");
        }
        return attempt;
    }

    /** Calls the method of the activity. */
    @Nullable Object invoke(Object bean, @Nullable Object[] arguments) throws Exception {
        Attempt outer = CURRENT.get();
        CURRENT.set(this);
        try {
            Signature signature = method.signature();
            return running.call(
                    () -> signature.invoke(bean, arguments),
                    signature.style() == Signature.Style.PLAIN || signature.style() == Signature.Style.FUTURE);
        } finally {
            CURRENT.set(outer);
        }
    }

    /** Also after a shutdown, which interrupts the code, too. */
    boolean isOver() {
        return running.isOver() || isClosed.getAsBoolean();
    }

    /** That of the workflow. */
    String storedContext() {
        return activity.task().getTaskScheduled().getInlayContext();
    }

    AttemptCode running() {
        return running;
    }

    private static @Nullable Duration orElse(long millisOfCall, @Nullable Duration ofMethod) {
        return millisOfCall > 0 ? Duration.ofMillis(millisOfCall) : ofMethod;
    }

    private AttemptTimeouts timeoutsOfCall() {
        return activity.task().getTaskScheduled().getInlayTimeouts();
    }

    @Nullable Duration timeout() {
        return orElse(timeoutsOfCall().getTimeoutMillis(), method.timeout());
    }

    private @Nullable Duration heartbeatTimeout() {
        return orElse(timeoutsOfCall().getHeartbeatMillis(), method.heartbeatTimeout());
    }

    /** Applies the timeouts to the code, gives it its progress, and awaits its end. */
    Mono<String> supervise(Mono<String> code) {
        return Mono.deferContextual(subscriber -> {
                    admittedCall = AdmittedCall.of(subscriber);
                    return limit(code.doOnCancel(running::abandon));
                })
                .onErrorResume(failure -> running.awaitEnd().then(Mono.error(failure)));
    }

    private Mono<String> limit(Mono<String> code) {
        Duration timeout = timeout();
        Duration silence = heartbeatTimeout();
        Mono<String> limited = timeout == null ? code : code.timeout(after(timeout), timedOut("ended within", timeout));
        if (silence == null) {
            return limited;
        }
        Mono<String> saves = Flux.interval(SAVE_INTERVAL, time.scheduler())
                .onBackpressureDrop()
                .concatMap(tick -> save(), 0)
                .then(Mono.never());
        return store.read(idempotencyKey())
                .doOnSuccess(stored -> {
                    progress = stored;
                    heartbeatNanos = nanoTime();
                })
                .then(Mono.firstWithSignal(limited, saves, awaitSilence(silence)))
                .onErrorResume(failure -> save().then(Mono.error(failure)))
                .doOnNext(result -> forgetProgress());
    }

    /** Without the time for which the admitted code has had to wait. */
    private long nanoTime() {
        AdmittedCall admitted = admittedCall;
        return admitted == null ? time.nanoTime() : admitted.nanoTime();
    }

    private Mono<Long> after(Duration duration) {
        AdmittedCall admitted = admittedCall;
        return admitted == null ? Mono.delay(duration, time.scheduler()) : admitted.after(duration);
    }

    /** Not at once: after a crash before its result is stored, the activity runs again. What is left expires. */
    private void forgetProgress() {
        if (progress != null) {
            Mono.delay(RESULT_DELAY, time.detachedScheduler())
                    .then(store.delete(idempotencyKey()))
                    .onErrorComplete()
                    .subscribe();
        }
    }

    private Mono<String> awaitSilence(Duration silence) {
        return Mono.defer(() -> {
                    Duration left = silence.minusNanos(nanoTime() - heartbeatNanos);
                    return left.compareTo(Duration.ZERO) > 0
                            ? after(left).then(Mono.<String>empty())
                            : timedOut("sent a heartbeat for", silence);
                })
                .repeatWhenEmpty(repeats -> repeats);
    }

    private static Mono<String> timedOut(String what, Duration limit) {
        return Mono.error(() -> new TimeoutException("it has not " + what + " " + Durations.format(limit)));
    }

    /** Never fails: the next attempt would only resume earlier. */
    private Mono<Void> save() {
        return Mono.defer(() -> isUnsaved.getAndSet(false)
                        ? store.write(idempotencyKey(), Objects.requireNonNull(progress))
                        : Mono.empty())
                .doOnError(error -> isUnsaved.set(true))
                .onErrorComplete();
    }

    @Override
    public String workflowId() {
        return activity.instanceId();
    }

    /** With the id of the workflow, because a rerun has the tasks of its source. */
    @Override
    public String idempotencyKey() {
        String call = activity.task().getTaskScheduled().getTaskExecutionId();
        // Some of Dapr's SDKs give a call no id. The time tells the uses of a workflow's id apart.
        String distinction = call.isEmpty()
                ? activity.task().getEventId() + "/"
                        + Events.instant(activity.task().getTimestamp())
                : call;
        return UUID.nameUUIDFromBytes((activity.instanceId() + "/" + distinction).getBytes(StandardCharsets.UTF_8))
                .toString();
    }

    @Override
    public int attempt() {
        return activity.task().getTaskScheduled().getInlayRetries() + 1;
    }

    @Override
    public void heartbeat(@Nullable Object value) {
        if (heartbeatTimeout() == null) {
            throw new IllegalStateException("the activity '" + method.name()
                    + "' sends a heartbeat (expected: @Activity with a heartbeatTimeout)");
        }
        heartbeatNanos = nanoTime();
        if (value != null) {
            byte[] json = codec.encode(value);
            if (json.length > MAX_PROGRESS) {
                throw new IllegalArgumentException(
                        "the progress has " + json.length + " bytes (expected: at most " + MAX_PROGRESS + ")");
            }
            progress = json;
            isUnsaved.set(true);
        }
        if (isOver()) {
            throw AttemptCode.over();
        }
    }

    @Override
    public void retryAfter(Duration delay) {
        retryAfterMillis = delay.compareTo(Duration.ofMillis(1)) < 0
                ? 1
                : Durations.boundedTtl(delay).toMillis();
    }

    /** 0 unless the code has chosen a delay. */
    long retryAfterMillis() {
        return retryAfterMillis;
    }

    @Override
    public <T> @Nullable T progress(Class<T> type) {
        byte[] json = progress;
        return json == null ? null : codec.decode(json, type);
    }
}
