package dev.inlay.internal.network.peer;

import dev.inlay.error.InlayException;
import dev.inlay.error.InvokeError;
import dev.inlay.internal.network.app.CallAttempts;
import dev.inlay.internal.resiliency.Outcomes;
import dev.inlay.internal.resiliency.Policy;
import dev.inlay.resiliency.StatusCode;
import dev.inlay.time.TimeSource;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.Context;
import io.grpc.Deadline;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.Status;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.publisher.Mono;
import reactor.core.publisher.MonoSink;

/**
 * Forwards one call, message by message, between the caller and the callee.
 *
 * <p>Invariants:
 *
 * <ul>
 *   <li>A message is requested from one side only when the other side is ready for it, so a stream of any length uses
 *       the memory of a few messages.
 *   <li>The call can be retried only while all messages received so far are buffered, which are at most two, and
 *       nothing of the response was forwarded.
 *   <li>A caller that sends a second message, or does not half-close within {@link #UNARY_TIMEOUT} after its last
 *       message, has started a stream. Timeouts and retries no longer apply to it.
 *   <li>The caller's side is closed once. {@code synchronized} protects this state, because caller, callee and policy
 *       use different threads.
 * </ul>
 */
final class ProxiedCall extends ServerCall.Listener<byte[]> implements Outcomes<Void> {

    /**
     * A unary caller half-closes together with its only message; the timeout allows for slow networks and large
     * messages.
     */
    private static final Duration UNARY_TIMEOUT = Duration.ofMillis(100);

    private final ServerCall<byte[], byte[]> caller;
    private final Metadata callerHeaders;
    private final ProxyRoute route;
    private final TimeSource time;
    private final @Nullable Deadline deadline = Context.current().getDeadline();
    private final Disposable.Swap attemptsSubscription = Disposables.swap();
    private final Disposable.Swap unaryTimer = Disposables.swap();
    private final List<byte[]> buffered = new ArrayList<>();
    private final CallAttempts attempts = new CallAttempts();
    private int received;
    private boolean halfClosed;
    private boolean hasPolicy;
    private boolean isStream;
    private boolean callerRequestPending;
    private boolean calleeRequestPending;
    private boolean ended;
    private @Nullable ProxyAttempt attempt;

    ProxiedCall(ServerCall<byte[], byte[]> caller, Metadata callerHeaders, ProxyRoute route, TimeSource time) {
        this.caller = caller;
        this.callerHeaders = callerHeaders;
        this.route = route;
        this.time = time;
    }

    /** Starts the call, without a policy if it is known to be a stream. */
    ProxiedCall start(Policy policy, boolean stream) {
        caller.request(1);
        hasPolicy = policy != Policy.none() && !stream;
        if (!hasPolicy) {
            attemptsSubscription.update(attemptWithReconnect().subscribe(done -> {}, this::fail));
            return this;
        }
        attemptsSubscription.update(policy.run(this::attemptWithReconnect, this).subscribe(done -> {}, this::fail));
        // Started last: the caller's messages are delivered after this method returns, and the first call of a
        // JVM is slow.
        startUnaryTimer();
        return this;
    }

    private void startUnaryTimer() {
        unaryTimer.update(
                time.scheduler().schedule(this::onUnaryTimeout, UNARY_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS));
    }

    /** Makes an attempt, and another one on a new connection if the first cannot have reached the callee. */
    private Mono<Void> attemptWithReconnect() {
        return attempt()
                .onErrorResume(
                        ProxyCallException.class,
                        fault -> route.isRepeatable(fault) && isRepeatable() ? attempt() : Mono.error(fault));
    }

    private Mono<Void> attempt() {
        return Mono.defer(route::find)
                .flatMap(destination -> Mono.<Void>create(outcome -> open(destination.channel(), outcome))
                        .doOnError(ProxyCallException.class, fault -> {
                            if (fault.isConnectionFault()) {
                                destination.reconnect().run();
                            }
                        }));
    }

    private void open(Channel channel, MonoSink<Void> outcome) {
        MethodDescriptor<byte[], byte[]> method = caller.getMethodDescriptor();
        // The deadline is set here and onCancel cancels, because this thread's context may belong to another call.
        CallOptions options = deadline == null ? CallOptions.DEFAULT : CallOptions.DEFAULT.withDeadline(deadline);
        Context previous = Context.ROOT.attach();
        try {
            ProxyAttempt next = new ProxyAttempt(this, channel.newCall(method, options), outcome);
            outcome.onCancel(() -> cancelAttempt(next));
            begin(next, outcome);
        } finally {
            Context.ROOT.detach(previous);
        }
    }

    private synchronized void begin(ProxyAttempt next, MonoSink<Void> outcome) {
        if (ended) {
            outcome.success();
            return;
        }
        attempt = next;
        next.start(route.headers(callerHeaders));
        if (attempt != next) {
            // It failed immediately, and another attempt may have started.
            return;
        }
        buffered.forEach(next::send);
        if (halfClosed) {
            next.halfClose();
        }
        if (isStream) {
            settle(next);
        }
    }

    private void cancelAttempt(ProxyAttempt cancelled) {
        attempts.recordPossibleExecution();
        synchronized (this) {
            if (attempt == cancelled) {
                attempt = null;
            }
        }
        cancelled.cancel("the attempt timed out or was cancelled");
    }

    private synchronized boolean isRepeatable() {
        return !ended && received == buffered.size();
    }

    // Signals of the caller.

    @Override
    public synchronized void onMessage(byte[] message) {
        isStream |= ++received > 1;
        if (hasPolicy && !isStream) {
            startUnaryTimer();
        }
        ProxyAttempt current = attempt;
        if (current == null) {
            buffered.add(message);
        } else {
            current.send(message);
            if (isStream) {
                settle(current);
            } else if (!current.isSettled()) {
                buffered.add(message);
            }
        }
        if (current != null && current.isReady()) {
            caller.request(1);
        } else {
            callerRequestPending = true;
        }
    }

    @Override
    public synchronized void onHalfClose() {
        halfClosed = true;
        unaryTimer.dispose();
        if (attempt != null) {
            attempt.halfClose();
        }
    }

    @Override
    public synchronized void onReady() {
        if (calleeRequestPending && attempt != null) {
            calleeRequestPending = false;
            attempt.requestOne();
        }
    }

    @Override
    public void onCancel() {
        ProxyAttempt current;
        synchronized (this) {
            ended = true;
            buffered.clear();
            current = attempt;
            attempt = null;
        }
        unaryTimer.dispose();
        attemptsSubscription.dispose();
        if (current != null) {
            current.cancel("the caller cancelled the call");
        }
    }

    private synchronized void onUnaryTimeout() {
        isStream = true;
        if (attempt != null) {
            settle(attempt);
        }
    }

    // Signals of the callee.

    synchronized void onCalleeReady(ProxyAttempt source) {
        if (callerRequestPending && source == attempt) {
            callerRequestPending = false;
            caller.request(1);
        }
    }

    synchronized void onResponseHeaders(ProxyAttempt source, Metadata headers) {
        if (source != attempt) {
            return;
        }
        source.bufferHeaders(headers);
        if (source.isSettled() || !hasPolicy) {
            settle(source);
        }
    }

    synchronized void onResponseMessage(ProxyAttempt source, byte[] message) {
        if (source != attempt) {
            return;
        }
        settle(source);
        caller.sendMessage(message);
        if (caller.isReady()) {
            source.requestOne();
        } else {
            calleeRequestPending = true;
        }
    }

    void onResponseEnd(ProxyAttempt source, Status status, Metadata trailers) {
        synchronized (this) {
            if (source != attempt) {
                return;
            }
            if (source.isSettled() || status.isOk()) {
                settle(source);
                end(status, trailers);
                return;
            }
            attempt = null;
        }
        attempts.recordStatus(status.getDescription());
        source.fail(new ProxyCallException(status, trailers));
    }

    /** Makes this attempt final: it is not retried, and its response is forwarded. */
    private void settle(ProxyAttempt current) {
        boolean first = !current.isSettled();
        Metadata headers = current.settle();
        if (headers != null) {
            caller.sendHeaders(headers);
        }
        if (first) {
            buffered.clear();
            current.succeed();
        }
    }

    private synchronized void fail(Throwable error) {
        if (error instanceof ProxyCallException fault) {
            Status status = fault.status();
            end(status.withDescription(attempts.describeStatus(status.getDescription())), fault.trailers());
        } else {
            end(statusOfFailure(error).withDescription(attempts.describeError(error.getMessage())), new Metadata());
        }
    }

    private void end(Status status, Metadata trailers) {
        if (!ended) {
            ended = true;
            buffered.clear();
            attempt = null;
            unaryTimer.dispose();
            caller.close(status, trailers);
        }
    }

    /** Callers of Dapr get UNKNOWN if the application is not found. */
    private static Status statusOfFailure(Throwable error) {
        Status status = error instanceof InlayException known && known.code() != InvokeError.FAILED
                ? Status.fromCodeValue(known.grpcStatus().number())
                : Status.UNKNOWN;
        return status.withCause(error);
    }

    // How the policy treats failed attempts.

    @Override
    public @Nullable StatusCode statusOf(Throwable error) {
        return error instanceof ProxyCallException fault
                ? StatusCode.grpc(fault.status().getCode().value())
                : null;
    }

    @Override
    public boolean isRetryable(Throwable error) {
        return isRepeatable();
    }
}
