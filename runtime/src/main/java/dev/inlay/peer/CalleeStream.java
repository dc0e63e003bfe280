package dev.inlay.peer;

import dev.inlay.identity.SpiffeId;
import dev.inlay.protocol.internal.peer.InternalInvokeRequestStream;
import dev.inlay.protocol.internal.peer.InternalInvokeResponseStream;
import dev.inlay.time.TimeSource;
import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import reactor.core.Disposable;
import reactor.core.Disposables;

/**
 * The server side of one {@linkplain StreamReuse reused stream}. Each request becomes an {@link IncomingCall}.
 *
 * <p>Invariants:
 *
 * <ul>
 *   <li>A request is read only while there is no call, and while the caller reads its responses.
 *   <li>The stream ends with status OK only after a whole response, or without a call. No request is executed after that.
 *   <li>A call takes the lock of its stream while it holds its own. So the stream never enters a call while it holds its lock.
 * </ul>
 */
final class CalleeStream implements StreamObserver<InternalInvokeRequestStream> {

    /**
     * How long a stream gets new calls. So no stream keeps a connection open that is idle, or that the caller or a proxy wants to close.
     */
    static final Duration MAX_AGE = Duration.ofSeconds(2);

    private final LocalApplication application;
    private final @Nullable SpiffeId callerIdentity;
    private final ServerCallStreamObserver<InternalInvokeResponseStream> caller;
    private final TimeSource time;
    private final Consumer<CalleeStream> onClose;
    private final Disposable.Swap timer = Disposables.swap();
    private final Turn turn = new Turn();

    private @Nullable IncomingCall current;
    private boolean isRetired;
    private boolean isClosed;

    /** Whether the next request is to be read as soon as the last response has left the buffers. */
    private boolean isReadDue;

    CalleeStream(
            LocalApplication application,
            @Nullable SpiffeId callerIdentity,
            ServerCallStreamObserver<InternalInvokeResponseStream> caller,
            TimeSource time,
            Consumer<CalleeStream> onClose) {
        this.application = application;
        this.callerIdentity = callerIdentity;
        this.caller = caller;
        this.time = time;
        this.onClose = onClose;
        caller.disableAutoRequest();
        caller.setOnReadyHandler(this::onReady);
        caller.setOnCancelHandler(this::onCancelled);
        // gRPC itself closes the stream of a call that throws, and reports no cancellation then.
        caller.setOnCloseHandler(this::onCancelled);
    }

    void start() {
        timer.update(time.detachedScheduler().schedule(this::retire, MAX_AGE.toMillis(), TimeUnit.MILLISECONDS));
        awaitNextCall();
    }

    /** Ends the stream: now, or after the call in progress. */
    synchronized void retire() {
        isRetired = true;
        if (current == null && markClosed()) {
            caller.onCompleted();
        }
    }

    private void awaitNextCall() {
        synchronized (this) {
            current = null;
            if (isRetired) {
                retire();
            } else if (!isClosed) {
                caller.onNext(StreamReuse.READY);
                isReadDue = true;
            }
        }
        readIfDue();
    }

    private void readIfDue() {
        synchronized (this) {
            if (!isReadDue || !caller.isReady()) {
                return;
            }
            isReadDue = false;
        }
        // Without the lock, because gRPC may deliver a request at once.
        caller.request(1);
    }

    /** Returns whether the stream was open. */
    private synchronized boolean markClosed() {
        boolean wasOpen = !isClosed;
        isClosed = true;
        timer.dispose();
        onClose.accept(this);
        return wasOpen;
    }

    @Override
    public void onNext(InternalInvokeRequestStream request) {
        IncomingCall call = new IncomingCall(application, callerIdentity, turn);
        synchronized (this) {
            if (isClosed) {
                return;
            }
            current = call;
        }
        call.onNext(request);
        call.onCompleted();
    }

    @Override
    public void onCompleted() {
        retire();
    }

    @Override
    public void onError(Throwable error) {
        onCancelled();
    }

    private void onCancelled() {
        IncomingCall call;
        synchronized (this) {
            markClosed();
            call = current;
            current = null;
        }
        if (call != null) {
            call.onCancelled();
        }
    }

    private void onReady() {
        IncomingCall call;
        synchronized (this) {
            call = current;
        }
        if (call == null) {
            readIfDue();
        } else {
            call.onReady();
        }
    }

    /** The stream as its current call sees it. A call sends nothing after its end. */
    private final class Turn implements IncomingCall.Caller {

        /** The request has only one frame. */
        @Override
        public void request(int frames) {}

        @Override
        public boolean isReady() {
            return caller.isReady();
        }

        @Override
        public void send(InternalInvokeResponseStream frame) {
            synchronized (CalleeStream.this) {
                if (!isClosed) {
                    caller.onNext(frame);
                }
            }
        }

        @Override
        public void finish() {
            awaitNextCall();
        }

        @Override
        public void fail(Status status) {
            synchronized (CalleeStream.this) {
                current = null;
                if (markClosed()) {
                    caller.onError(status.asRuntimeException());
                }
            }
        }
    }
}
