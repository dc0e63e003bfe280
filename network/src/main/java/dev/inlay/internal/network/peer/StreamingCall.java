package dev.inlay.internal.network.peer;

import dev.inlay.codec.JsonCodec;
import dev.inlay.internal.peer.PeerErrors;
import dev.inlay.internal.peer.PeerHeaders;
import dev.inlay.internal.peer.ProtocolViolationException;
import dev.inlay.internal.peer.RequestEnvelope;
import dev.inlay.internal.peer.ResponseEnvelope;
import dev.inlay.message.InvokeRequest;
import dev.inlay.message.InvokeResponse;
import dev.inlay.message.MessageBody;
import dev.inlay.protocol.internal.api.CommonProtos.StreamPayload;
import dev.inlay.protocol.internal.peer.InternalInvokeRequestStream;
import dev.inlay.protocol.internal.peer.InternalInvokeResponse;
import dev.inlay.protocol.internal.peer.InternalInvokeResponseStream;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.Status;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.MonoSink;

/**
 * The client side of one {@code CallLocalStream}.
 *
 * <p>Invariants:
 *
 * <ul>
 *   <li>The response is emitted once, when its first frame arrives. A failure before that is an error of the sink, a
 *       later one an error of the response body.
 *   <li>The call is cancelled when the sink is cancelled before the response, or the body after it. The end of the call
 *       cancels the request body. So neither side keeps half of a call open.
 *   <li>The first frame is sent before anything of the body. Until then {@link #sender} is null, so that {@link
 *       #onReady()}, which gRPC calls on another thread, sends nothing.
 *   <li>If the first frame contains the whole response, its body is buffered, and the call ends by itself.
 * </ul>
 */
final class StreamingCall extends ClientCall.Listener<InternalInvokeResponseStream> implements ChunkSender.Output {

    private final ClientCall<InternalInvokeRequestStream, InternalInvokeResponseStream> call;
    private final InvokeRequest request;
    private final JsonCodec json;
    private final MonoSink<InvokeResponse> sink;
    private final ChunkReceiver receiver;
    private volatile @Nullable ChunkSender sender;
    private volatile boolean closed;
    private boolean responded;
    private boolean responseBuffered;
    private volatile @Nullable Throwable localFailure;

    StreamingCall(
            ClientCall<InternalInvokeRequestStream, InternalInvokeResponseStream> call,
            InvokeRequest request,
            JsonCodec json,
            MonoSink<InvokeResponse> sink) {
        this.call = call;
        this.request = request;
        this.json = json;
        this.sink = sink;
        this.receiver = new ChunkReceiver(call::request, this::cancelCall);
    }

    /** Whether the envelope and the whole body are sent together. */
    static boolean isOneFrame(InvokeRequest request) {
        return bytesForFirstFrame(request.body()) != null;
    }

    /** The whole body; null if it is a stream, or too large for one frame. */
    private static byte @Nullable [] bytesForFirstFrame(MessageBody body) {
        byte[] bytes = body.bufferedBytes();
        return bytes != null && bytes.length <= ChunkSender.CHUNK ? bytes : null;
    }

    void start() {
        sink.onCancel(this::cancelCall);
        MessageBody body = request.body();
        byte[] bytes = bytesForFirstFrame(body);
        InternalInvokeRequestStream.Builder first =
                InternalInvokeRequestStream.newBuilder().setRequest(RequestEnvelope.withoutData(request));
        ChunkSender rest = null;
        if (bytes == null) {
            rest = new ChunkSender(body.stream(), sink.contextView(), this);
        } else if (bytes.length > 0) {
            first.setPayload(ChunkSender.payload(ByteBuffer.wrap(bytes), 0));
        }
        call.start(this, new Metadata());
        call.request(1);
        call.sendMessage(first.build());
        if (rest == null) {
            call.halfClose();
            return;
        }
        sender = rest;
        if (closed) {
            rest.cancel();
        } else {
            rest.onReady();
        }
    }

    private void cancelCall() {
        call.cancel("the caller cancelled the call", null);
    }

    @Override
    public boolean isReady() {
        return call.isReady();
    }

    @Override
    public void send(StreamPayload payload) {
        call.sendMessage(
                InternalInvokeRequestStream.newBuilder().setPayload(payload).build());
    }

    @Override
    public void finish() {
        call.halfClose();
    }

    @Override
    public void abort(Throwable error) {
        localFailure = error;
        call.cancel("the request body failed", error);
    }

    @Override
    public void onReady() {
        ChunkSender rest = sender;
        if (rest != null) {
            rest.onReady();
        }
    }

    @Override
    public void onMessage(InternalInvokeResponseStream frame) {
        try {
            if (responded) {
                onLaterFrame(frame);
            } else {
                onFirstFrame(frame);
            }
        } catch (ProtocolViolationException violation) {
            localFailure = PeerErrors.protocol(violation);
            call.cancel(violation.getMessage(), violation);
        }
    }

    private void onFirstFrame(InternalInvokeResponseStream frame) {
        InternalInvokeResponse envelope = frame.getResponse();
        if (!frame.hasResponse() || !envelope.hasStatus()) {
            throw ProtocolViolationException.incompleteResponse();
        }
        if (frame.hasPayload()) {
            receiver.checkSequence(frame.getPayload());
        }
        MessageBody body = bodyOf(frame, envelope);
        responded = true;
        if (responseBuffered) {
            call.request(1);
        }
        sink.success(ResponseEnvelope.read(envelope, body, json));
    }

    private MessageBody bodyOf(InternalInvokeResponseStream frame, InternalInvokeResponse envelope) {
        long announced = PeerHeaders.contentLength(envelope.getHeadersMap());
        if (announced > 0 && request.verb().equals("HEAD") && !ResponseEnvelope.isGrpcError(envelope)) {
            responseBuffered = true;
            return MessageBody.stream(Flux.empty(), announced);
        }
        boolean hasNoBody = announced == 0 || request.verb().equals("HEAD") || ResponseEnvelope.isGrpcError(envelope);
        if (hasNoBody || frame.getPayload().getData().size() == announced) {
            responseBuffered = true;
            return hasNoBody
                    ? MessageBody.empty()
                    : MessageBody.of(frame.getPayload().getData().toByteArray());
        }
        receiver.expectLength(announced);
        receiver.receive(frame.getPayload(), false);
        return MessageBody.stream(receiver.body(), announced);
    }

    private void onLaterFrame(InternalInvokeResponseStream frame) {
        if (frame.hasResponse()) {
            throw ProtocolViolationException.lateResponseEnvelope();
        }
        if (frame.hasPayload()) {
            receiver.checkSequence(frame.getPayload());
        }
        if (responseBuffered) {
            call.request(1);
        } else {
            receiver.receive(frame.getPayload(), true);
        }
    }

    @Override
    public void onClose(Status status, Metadata trailers) {
        closed = true;
        ChunkSender rest = sender;
        if (rest != null) {
            rest.cancel();
        }
        Throwable fault = localFailure;
        if (fault == null && !status.isOk()) {
            fault = GoStatus.toException(TargetApp.asSeenByCaller(status));
        }
        if (!responded) {
            sink.error(fault == null ? PeerErrors.protocol(ProtocolViolationException.incompleteResponse()) : fault);
        } else if (fault == null) {
            receiver.complete();
        } else {
            receiver.fail(fault);
        }
    }
}
