package dev.inlay.internal.network.app;

import dev.inlay.internal.concurrent.Limiter.Permit;
import dev.inlay.message.InvokeResponse;
import dev.inlay.message.MessageBody;
import java.nio.ByteBuffer;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Subscription;
import reactor.core.CoreSubscriber;
import reactor.core.publisher.BaseSubscriber;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.util.context.Context;

/**
 * One call under a {@link LimitedChannel}.
 *
 * <p>Invariants:
 *
 * <ul>
 *   <li>The call releases its permit exactly once: when it ends without a response, when the response has no body to be
 *       streamed, or when the body completes, fails or is cancelled.
 *   <li>Every streamed body is consumed or released. Normally the caller consumes it. If the caller cancels while the
 *       response arrives, it may never see the response, so this call releases the body. A late subscriber to a
 *       released body receives nothing.
 *   <li>If the caller cancels during {@code onNext}, the response stays valid: operators that take only the first value
 *       do that.
 * </ul>
 */
final class LimitedCall implements Subscription {

    private final Permit permit;
    private final CoreSubscriber<? super InvokeResponse> caller;
    private final ApplicationSubscriber subscriber = new ApplicationSubscriber();
    private boolean requested;
    private boolean cancelled;
    private @Nullable InvokeResponse undelivered;
    private @Nullable TrackedBody body;
    private @Nullable Thread emittingThread;

    LimitedCall(Permit permit, CoreSubscriber<? super InvokeResponse> caller) {
        this.permit = permit;
        this.caller = caller;
    }

    private synchronized boolean isCancelled() {
        return cancelled;
    }

    /** Calls the application as soon as the call has its permit. */
    void start(Mono<InvokeResponse> invocation) {
        // Not with then(), which would drop a response that arrives during a cancellation, and with it its body.
        permit.acquire().subscribe(null, subscriber::hookOnError, () -> invoke(invocation), caller.currentContext());
    }

    private void invoke(Mono<InvokeResponse> invocation) {
        if (!isCancelled()) {
            invocation.subscribe(subscriber);
        }
    }

    @Override
    public void request(long count) {
        InvokeResponse response;
        synchronized (this) {
            requested = true;
            response = undelivered;
            undelivered = null;
        }
        if (response != null) {
            emit(response);
        }
    }

    @Override
    public void cancel() {
        TrackedBody unread;
        synchronized (this) {
            if (emittingThread == Thread.currentThread()) {
                return;
            }
            cancelled = true;
            undelivered = null;
            unread = body;
        }
        if (unread != null) {
            unread.release();
        } else {
            subscriber.cancel();
            permit.release();
        }
    }

    private void onResponse(InvokeResponse response) {
        TrackedBody tracked = new TrackedBody(response.body());
        InvokeResponse result = tracked.isBuffered() ? response : response.withBody(tracked.toBody());
        boolean unwanted;
        boolean deliver;
        synchronized (this) {
            unwanted = cancelled;
            deliver = requested && !unwanted;
            body = tracked;
            undelivered = deliver || unwanted ? null : result;
        }
        if (tracked.isBuffered()) {
            permit.release();
        } else if (unwanted) {
            tracked.release();
        }
        if (deliver) {
            emit(result);
        }
    }

    private void emit(InvokeResponse response) {
        synchronized (this) {
            emittingThread = Thread.currentThread();
        }
        caller.onNext(response);
        caller.onComplete();
        synchronized (this) {
            emittingThread = null;
        }
    }

    /** Receives the application's response. */
    private final class ApplicationSubscriber extends BaseSubscriber<InvokeResponse> {

        private boolean responded;

        @Override
        public Context currentContext() {
            return caller.currentContext();
        }

        @Override
        protected void hookOnNext(InvokeResponse response) {
            responded = true;
            onResponse(response);
        }

        @Override
        protected void hookOnError(Throwable error) {
            permit.release();
            if (!isCancelled()) {
                caller.onError(error);
            }
        }

        @Override
        protected void hookOnComplete() {
            if (!responded) {
                permit.release();
                caller.onComplete();
            }
        }
    }

    /** A streamed body that is either read once or released once. The permit is released after that. */
    private final class TrackedBody {

        private final MessageBody original;
        private final AtomicBoolean used = new AtomicBoolean();

        TrackedBody(MessageBody original) {
            this.original = original;
        }

        boolean isBuffered() {
            return original.isReplayable();
        }

        MessageBody toBody() {
            Flux<ByteBuffer> stream = Flux.defer(() -> used.compareAndSet(false, true)
                    ? original.stream().doFinally(signal -> permit.release())
                    : Flux.never());
            return MessageBody.stream(stream, original.length());
        }

        void release() {
            if (used.compareAndSet(false, true)) {
                original.release();
                permit.release();
            }
        }
    }
}
