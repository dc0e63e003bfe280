package dev.inlay.internal.network.peer;

import com.google.protobuf.Empty;
import com.google.protobuf.MessageLite;
import dev.inlay.protocol.internal.peer.InternalInvokeRequest;
import dev.inlay.protocol.internal.peer.InternalInvokeRequestStream;
import dev.inlay.protocol.internal.peer.InternalInvokeResponse;
import dev.inlay.protocol.internal.peer.InternalInvokeResponseStream;
import dev.inlay.protocol.internal.peer.Reminder;
import dev.inlay.protocol.internal.peer.ServiceInvocationGrpc;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The protocol by which two instances of Inlay use one gRPC stream for one call after the other, as HTTP/1.1 does with a keep-alive
 * connection. Opening and closing a stream is most of what a small call costs.
 *
 * <ul>
 *   <li>A busy caller sends {@link #OFFER} with a call of the {@link #carried} method. It opens a stream of {@link #method} only if the response
 *       has that header, too.
 *   <li>The callee sends {@link #ready} at the start, and after each streamed response. A unary response takes the place of that frame. The
 *       caller may then send one request, in one frame.
 *   <li>The frames are those of the carried method. A failure or a cancellation of the call ends the stream, with the same status.
 *   <li>The callee may end the stream with status OK after a whole response, or while it has no call. So a request that gets this status
 *       without any frame has not been executed.
 * </ul>
 *
 * @param carried Dapr's method whose calls the streams carry. Metrics count the calls under its name
 * @param method the method of the streams. Each carried method has its own, so that no callee can mistake one kind of request for another
 * @param version the value of {@link #OFFER}
 * @param ready the frame without bytes
 */
record StreamReuse<Q extends MessageLite, A extends MessageLite>(
        MethodDescriptor<Q, A> carried, MethodDescriptor<Q, A> method, String version, A ready) {

    static final String SERVICE = "inlay.peer.v1.ReusedStreams";

    static final Metadata.Key<String> OFFER = Metadata.Key.of("inlay-stream-reuse", Metadata.ASCII_STRING_MARSHALLER);

    static final StreamReuse<InternalInvokeRequestStream, InternalInvokeResponseStream> INVOCATIONS = of(
            ServiceInvocationGrpc.getCallLocalStreamMethod(),
            "Calls",
            "1",
            InternalInvokeResponseStream.getDefaultInstance());

    static final StreamReuse<InternalInvokeRequest, InternalInvokeResponse> ACTOR_CALLS = of(
            ServiceInvocationGrpc.getCallActorMethod(), "ActorCalls", "2", InternalInvokeResponse.getDefaultInstance());

    static final StreamReuse<Reminder, Empty> REMINDERS =
            of(ServiceInvocationGrpc.getCallActorReminderMethod(), "ActorReminders", "2", Empty.getDefaultInstance());

    static final List<StreamReuse<?, ?>> ALL = List.of(INVOCATIONS, ACTOR_CALLS, REMINDERS);

    private static <Q extends MessageLite, A extends MessageLite> StreamReuse<Q, A> of(
            MethodDescriptor<Q, A> carried, String name, String version, A ready) {
        MethodDescriptor<Q, A> method = carried.toBuilder()
                .setType(MethodDescriptor.MethodType.BIDI_STREAMING)
                .setFullMethodName(MethodDescriptor.generateFullMethodName(SERVICE, name))
                .setSchemaDescriptor(null)
                .build();
        return new StreamReuse<>(carried, method, version, ready);
    }

    /** Null if the name is not that of a {@link #method}. */
    static @Nullable StreamReuse<?, ?> ofStream(String fullMethodName) {
        for (StreamReuse<?, ?> protocol : ALL) {
            if (protocol.method.getFullMethodName().equals(fullMethodName)) {
                return protocol;
            }
        }
        return null;
    }

    /** Null if the name is not that of a {@link #carried} method. */
    static @Nullable StreamReuse<?, ?> carrying(String fullMethodName) {
        for (StreamReuse<?, ?> protocol : ALL) {
            if (protocol.carried.getFullMethodName().equals(fullMethodName)) {
                return protocol;
            }
        }
        return null;
    }

    boolean isOffered(Metadata headers) {
        return version.equals(headers.get(OFFER));
    }

    boolean isUnary() {
        return carried.getType() == MethodDescriptor.MethodType.UNARY;
    }

    /** Whether a frame that the callee sends during a call belongs to the response. Tracers see only the uncompressed size of a frame. */
    boolean isResponse(long frameSize) {
        return isUnary() || frameSize > 0;
    }

    /** Whether a frame is the last one of its call. */
    boolean endsCall(long frameSize) {
        return isUnary() || frameSize == 0;
    }

    /** A large unary response counts in the memory budget until it has been sent, and only the end of its stream shows that. */
    boolean endsStream(long frameSize) {
        return isUnary() && frameSize > ChunkSender.CHUNK;
    }
}
