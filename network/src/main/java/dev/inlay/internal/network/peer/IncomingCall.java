package dev.inlay.internal.network.peer;

import dev.inlay.internal.identity.SpiffeId;
import dev.inlay.internal.memory.CountedBody;
import dev.inlay.internal.memory.MemoryBudget;
import dev.inlay.internal.memory.MemoryLimitException;
import dev.inlay.internal.memory.Reservation;
import dev.inlay.internal.peer.PeerHeaders;
import dev.inlay.internal.peer.ProtocolViolationException;
import dev.inlay.internal.peer.RequestEnvelope;
import dev.inlay.internal.peer.ResponseEnvelope;
import dev.inlay.message.InvokeRequest;
import dev.inlay.message.InvokeResponse;
import dev.inlay.message.MessageBody;
import dev.inlay.protocol.internal.api.CommonProtos.StreamPayload;
import dev.inlay.protocol.internal.peer.InternalInvokeRequest;
import dev.inlay.protocol.internal.peer.InternalInvokeRequestStream;
import dev.inlay.protocol.internal.peer.InternalInvokeResponseStream;
import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.nio.ByteBuffer;
import java.util.concurrent.CancellationException;
import org.jspecify.annotations.Nullable;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.publisher.Mono;
import reactor.util.context.Context;

/**
 * The server side of one {@code CallLocalStream}.
 *
 * <p>Invariants:
 *
 * <ul>
 *   <li>The application is called when the first frame arrives, before the rest of the body.
 *   <li>The call is closed once: by the end of the response, by an error, or by the caller's cancellation, whichever
 *       comes first. {@code synchronized} ensures this, because responses and cancellations come on different threads.
 *   <li>A request body is received only as fast as the application reads it. A response body is cancelled when the
 *       caller cancels the call.
 * </ul>
 */
final class IncomingCall
        implements StreamObserver<InternalInvokeRequestStream>,
                CalleeStream.Call<InternalInvokeRequestStream>,
                ChunkSender.Output {

    private final LocalApplication application;
    private final @Nullable SpiffeId callerIdentity;
    private final Caller<InternalInvokeResponseStream> caller;
    private final ChunkReceiver receiver;
    private final Disposable.Swap invocation = Disposables.swap();
    private final Reservation memory = MemoryBudget.PROCESS.reservation();
    private boolean started;
    private boolean closed;
    private volatile @Nullable ChunkSender sender;

    /** The gRPC stream of a call, or its turn on {@linkplain StreamReuse a reused stream}. */
    interface Caller<A> {

        /** Requests further frames of the request. */
        void request(int frames);

        /** Whether a frame can be sent without being buffered. */
        boolean isReady();

        void send(A frame);

        void finish();

        void fail(Status status);
    }

    private record OwnStream(ServerCallStreamObserver<InternalInvokeResponseStream> stream)
            implements Caller<InternalInvokeResponseStream> {

        @Override
        public void request(int frames) {
            stream.request(frames);
        }

        @Override
        public boolean isReady() {
            return stream.isReady();
        }

        @Override
        public void send(InternalInvokeResponseStream frame) {
            stream.onNext(frame);
        }

        @Override
        public void finish() {
            stream.onCompleted();
        }

        @Override
        public void fail(Status status) {
            stream.onError(status.asRuntimeException());
        }
    }

    IncomingCall(
            LocalApplication application,
            @Nullable SpiffeId callerIdentity,
            Caller<InternalInvokeResponseStream> caller) {
        this.application = application;
        this.callerIdentity = callerIdentity;
        this.caller = caller;
        this.receiver = new ChunkReceiver(caller::request, () -> {});
    }

    /** Creates a call that has a stream of its own, and requests its first frame. */
    static IncomingCall start(
            LocalApplication application,
            @Nullable SpiffeId callerIdentity,
            ServerCallStreamObserver<InternalInvokeResponseStream> stream) {
        IncomingCall call = new IncomingCall(application, callerIdentity, new OwnStream(stream));
        stream.disableAutoRequest();
        stream.setOnReadyHandler(call::onReady);
        stream.setOnCancelHandler(call::onCancelled);
        stream.request(1);
        return call;
    }

    @Override
    public void execute(InternalInvokeRequestStream request) {
        onNext(request);
        onCompleted();
    }

    @Override
    public void onNext(InternalInvokeRequestStream frame) {
        try {
            if (started) {
                onLaterFrame(frame);
            } else {
                onFirstFrame(frame);
            }
        } catch (ProtocolViolationException violation) {
            receiver.fail(violation);
            close(Status.INVALID_ARGUMENT.withDescription(
                    "parsing InternalInvokeRequest error: " + violation.getMessage()));
        } catch (RejectedCallException rejected) {
            receiver.fail(rejected);
            close(rejected.status());
        } catch (MemoryLimitException refused) {
            receiver.fail(refused);
            close(CallMemory.statusOf(refused));
        }
    }

    private void onFirstFrame(InternalInvokeRequestStream frame) {
        InternalInvokeRequest envelope = frame.getRequest();
        if (!frame.hasRequest() || !RequestEnvelope.isComplete(envelope)) {
            throw ProtocolViolationException.incompleteRequest();
        }
        started = true;
        if (frame.hasPayload()) {
            receiver.checkSequence(frame.getPayload());
        }
        InvokeRequest request = application.accept(callerIdentity, envelope, bodyOf(frame, envelope));
        invocation.update(application
                .invoke(request)
                // The response to HEAD has a length without the bytes, which buffering would set to 0.
                .flatMap(response -> request.verb().equals("HEAD") ? Mono.just(response) : bufferSmall(response))
                .subscribe(this::respond, error -> close(LocalApplication.failure(error))));
    }

    private MessageBody bodyOf(InternalInvokeRequestStream frame, InternalInvokeRequest envelope) {
        long announced = PeerHeaders.contentLength(envelope.getMetadataMap());
        StreamPayload payload = frame.getPayload();
        if (payload.getData().size() == announced) {
            return MessageBody.of(payload.getData().toByteArray());
        }
        memory.admit(MemoryBudget.Use.CALL, CountedBody.initialSize(announced));
        receiver.expectLength(announced);
        receiver.receive(payload, false);
        return MessageBody.stream(CountedBody.of(receiver.body(), announced, memory), announced);
    }

    private void onLaterFrame(InternalInvokeRequestStream frame) {
        if (frame.hasRequest() && !frame.getRequest().equals(InternalInvokeRequest.getDefaultInstance())) {
            throw ProtocolViolationException.lateRequestEnvelope();
        }
        if (frame.hasPayload()) {
            receiver.checkSequence(frame.getPayload());
        }
        receiver.receive(frame.getPayload(), true);
    }

    @Override
    public void onCompleted() {
        if (started) {
            receiver.complete();
        } else {
            close(Status.INVALID_ARGUMENT.withDescription("parsing InternalInvokeRequest error: "
                    + ProtocolViolationException.incompleteRequest().getMessage()));
        }
    }

    @Override
    public void onError(Throwable error) {
        onCancelled();
    }

    @Override
    public void onCancelled() {
        synchronized (this) {
            closed = true;
        }
        memory.release();
        receiver.fail(new CancellationException("the caller cancelled the call"));
        invocation.dispose();
        ChunkSender body = sender;
        if (body != null) {
            body.cancel();
        }
    }

    @Override
    public void onReady() {
        ChunkSender body = sender;
        if (body != null) {
            body.onReady();
        }
    }

    /**
     * Buffers a body that fits into one frame. Envelope and body are then sent together, which is cheaper than two
     * frames.
     */
    private static Mono<InvokeResponse> bufferSmall(InvokeResponse response) {
        MessageBody body = response.body();
        if (body.isReplayable() || body.length() < 0 || body.length() > ChunkSender.CHUNK) {
            return Mono.just(response);
        }
        return body.toBytes(ChunkSender.CHUNK)
                .map(bytes -> new InvokeResponse(response.status(), response.headers(), MessageBody.of(bytes)));
    }

    private void respond(InvokeResponse response) {
        byte[] bytes = response.body().bufferedBytes();
        if (bytes != null && bytes.length <= ChunkSender.CHUNK) {
            sendBuffered(response, bytes);
        } else {
            sendStreaming(response);
        }
    }

    private void sendBuffered(InvokeResponse response, byte[] bytes) {
        InternalInvokeResponseStream.Builder frame =
                InternalInvokeResponseStream.newBuilder().setResponse(ResponseEnvelope.withoutData(response));
        if (bytes.length > 0) {
            frame.setPayload(ChunkSender.payload(ByteBuffer.wrap(bytes), 0));
        }
        send(frame.build());
        finish();
    }

    private void sendStreaming(InvokeResponse response) {
        send(InternalInvokeResponseStream.newBuilder()
                .setResponse(ResponseEnvelope.withoutData(response))
                .build());
        ChunkSender body = new ChunkSender(response.body().stream(), Context.empty(), this);
        sender = body;
        boolean cancelled;
        synchronized (this) {
            cancelled = closed;
        }
        if (cancelled) {
            response.body().release();
        } else {
            body.onReady();
        }
    }

    @Override
    public boolean isReady() {
        return caller.isReady();
    }

    @Override
    public void send(StreamPayload payload) {
        send(InternalInvokeResponseStream.newBuilder().setPayload(payload).build());
    }

    private synchronized void send(InternalInvokeResponseStream frame) {
        if (!closed) {
            caller.send(frame);
        }
    }

    @Override
    public synchronized void finish() {
        if (!closed) {
            closed = true;
            memory.release();
            caller.finish();
        }
    }

    @Override
    public void abort(Throwable error) {
        close(LocalApplication.failure(error));
    }

    private void close(Status status) {
        synchronized (this) {
            if (closed) {
                return;
            }
            closed = true;
            memory.release();
            caller.fail(status);
        }
        invocation.dispose();
        ChunkSender body = sender;
        if (body != null) {
            body.cancel();
        }
    }
}
