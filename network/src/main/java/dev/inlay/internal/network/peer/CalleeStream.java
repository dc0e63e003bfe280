package dev.inlay.internal.network.peer;

import com.google.protobuf.MessageLite;
import dev.inlay.time.TimeSource;
import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import reactor.core.Disposable;
import reactor.core.Disposables;

/**
 * The server side of one {@linkplain StreamReuse reused stream}. Each request becomes a {@link Call}.
 *
 * <p>Invariants:
 *
 * <ul>
 *   <li>A request is read only while there is no call, and while the caller reads its responses.
 *   <li>The stream ends with status OK only after a whole response, or without a call. No request is executed after that.
 *   <li>A call takes the lock of its stream while it holds its own. So the stream never enters a call while it holds its lock.
 * </ul>
 */
final class CalleeStream<Q extends MessageLite, A extends MessageLite> implements StreamObserver<Q> {

    /**
     * How long a stream gets new calls. So no stream keeps a connection open that is idle, or that the caller or a proxy wants to close.
     */
    static final Duration MAX_AGE = Duration.ofSeconds(2);

    /** One call on a reused stream. */
    interface Call<Q> {

        /** Executes the whole request. */
        void execute(Q request);

        /** The stream can take more frames of the response. */
        void onReady();

        void onCancelled();
    }

    private final StreamReuse<Q, A> protocol;
    private final Function<IncomingCall.Caller<A>, Call<Q>> newCall;
    private final ServerCallStreamObserver<A> caller;
    private final TimeSource time;
    private final Consumer<CalleeStream<Q, A>> onClose;
    private final Disposable.Swap timer = Disposables.swap();
    private final Turn turn = new Turn();

    private @Nullable Call<Q> current;
    private boolean isRetired;
    private boolean isClosed;

    /** Whether the next request is to be read as soon as the last response has left the buffers. */
    private boolean isReadDue;

    CalleeStream(
            StreamReuse<Q, A> protocol,
            Function<IncomingCall.Caller<A>, Call<Q>> newCall,
            ServerCallStreamObserver<A> caller,
            TimeSource time,
            Consumer<CalleeStream<Q, A>> onClose) {
        this.protocol = protocol;
        this.newCall = newCall;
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
        awaitNextCall(true);
    }

    /** Ends the stream: now, or after the call in progress. */
    synchronized void retire() {
        isRetired = true;
        if (current == null && markClosed()) {
            caller.onCompleted();
        }
    }

    private void awaitNextCall(boolean sendsReady) {
        synchronized (this) {
            current = null;
            if (isRetired) {
                retire();
            } else if (!isClosed) {
                if (sendsReady) {
                    caller.onNext(protocol.ready());
                }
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
    public void onNext(Q request) {
        Call<Q> call = newCall.apply(turn);
        synchronized (this) {
            if (isClosed) {
                return;
            }
            current = call;
        }
        call.execute(request);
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
        Call<Q> call;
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
        Call<Q> call;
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
    private final class Turn implements IncomingCall.Caller<A> {

        /** The request has only one frame. */
        @Override
        public void request(int frames) {}

        @Override
        public boolean isReady() {
            return caller.isReady();
        }

        @Override
        public void send(A frame) {
            synchronized (CalleeStream.this) {
                if (!isClosed) {
                    isRetired |= protocol.endsStream(frame.getSerializedSize());
                    caller.onNext(frame);
                }
            }
        }

        @Override
        public void finish() {
            awaitNextCall(!protocol.isUnary());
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
