package dev.inlay.internal.network.peer;

import com.google.protobuf.ByteString;
import dev.inlay.codec.JsonCodec;
import dev.inlay.internal.peer.PeerErrors;
import dev.inlay.internal.peer.ProtocolViolationException;
import dev.inlay.internal.peer.RequestEnvelope;
import dev.inlay.internal.peer.ResponseEnvelope;
import dev.inlay.internal.placement.InternalActorTypes;
import dev.inlay.message.InvokeRequest;
import dev.inlay.message.InvokeResponse;
import dev.inlay.message.MessageBody;
import dev.inlay.protocol.internal.peer.InternalInvokeRequest;
import dev.inlay.protocol.internal.peer.InternalInvokeResponse;
import dev.inlay.protocol.internal.peer.ServiceInvocationGrpc;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;
import reactor.core.publisher.MonoSink;

/** One {@code CallLocal} call: the whole request in one message, the whole response in another. */
final class UnaryCall extends ClientCall.Listener<InternalInvokeResponse> {

    private final JsonCodec json;
    private final boolean mayBeEmpty;
    private final MonoSink<InvokeResponse> sink;
    private @Nullable InternalInvokeResponse received;

    private UnaryCall(JsonCodec json, boolean mayBeEmpty, MonoSink<InvokeResponse> sink) {
        this.mayBeEmpty = mayBeEmpty;
        this.json = json;
        this.sink = sink;
    }

    /** Makes the call. The body of the request must be buffered. */
    static Mono<InvokeResponse> of(Channel channel, InvokeRequest request, JsonCodec json) {
        byte[] body = request.body().bufferedBytes();
        if (body == null) {
            throw new IllegalArgumentException("a streamed body cannot be sent in a unary call");
        }
        return of(channel, ServiceInvocationGrpc.getCallLocalMethod(), RequestEnvelope.withData(request, body), json);
    }

    /** Makes a call of another method with the same messages. */
    static Mono<InvokeResponse> of(
            Channel channel,
            MethodDescriptor<InternalInvokeRequest, InternalInvokeResponse> method,
            InternalInvokeRequest request,
            JsonCodec json) {
        return Mono.create(sink -> {
            ClientCall<InternalInvokeRequest, InternalInvokeResponse> call =
                    channel.newCall(method, CallerStreams.optionsFor(request));
            sink.onCancel(() -> call.cancel("the caller cancelled the call", null));
            // The actor of an activity in daprd replies with an empty message.
            boolean mayBeEmpty = InternalActorTypes.contains(request.getActor().getActorType());
            call.start(new UnaryCall(json, mayBeEmpty, sink), new Metadata());
            call.request(2);
            call.sendMessage(request);
            call.halfClose();
        });
    }

    @Override
    public void onMessage(InternalInvokeResponse message) {
        received = message;
    }

    @Override
    public void onClose(Status status, Metadata trailers) {
        InternalInvokeResponse envelope = received;
        if (!status.isOk()) {
            sink.error(GoStatus.toException(TargetApp.asSeenByCaller(status)));
        } else if (envelope == null || !(envelope.hasStatus() || mayBeEmpty)) {
            sink.error(PeerErrors.protocol(ProtocolViolationException.incompleteResponse()));
        } else {
            ByteString data = envelope.getMessage().getData().getValue();
            sink.success(ResponseEnvelope.read(envelope, MessageBody.of(data.toByteArray()), json));
        }
    }
}
