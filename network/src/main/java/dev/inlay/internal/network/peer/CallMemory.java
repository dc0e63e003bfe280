package dev.inlay.internal.network.peer;

import dev.inlay.internal.memory.MemoryBudget;
import dev.inlay.internal.memory.MemoryBudget.Use;
import dev.inlay.internal.memory.MemoryLimitException;
import dev.inlay.internal.memory.Reservation;
import io.grpc.Context;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerBuilder;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.ServerStreamTracer;
import io.grpc.Status;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Counts one call of a gRPC server in the {@link MemoryBudget}: its latest request message, and a unary response until
 * it has been sent. It is a tracer because only those see the bytes of a message that is still arriving.
 *
 * <p>A call can be refused until its first message is complete, so a refused call has had no effect. The streams of
 * subscriptions, placement and schedulers are not counted: they last as long as their clients.
 *
 * <p>On {@linkplain StreamReuse a reused stream} each message is the first of a call, and counts until the response has ended.
 *
 * <p>gRPC reports the inbound bytes of a call one after the other.
 */
final class CallMemory extends ServerStreamTracer {

    private static final Context.Key<CallMemory> CURRENT = Context.key("inlay-call-memory");

    /** About what the objects of a call take. */
    private static final int CALL_SIZE = 2 << 10;

    private static final Set<String> INVOCATIONS = Set.of("InvokeService", "InvokeActor");

    private final Reservation memory = MemoryBudget.PROCESS.reservation();
    private volatile @Nullable RefusableCall<?, ?> call;
    private volatile @Nullable StreamReuse<?, ?> reuse;
    private boolean isFirstMessage = true;
    private long wireSize;
    private long uncompressedSize;
    private long counted;

    /** Must be added last, because other interceptors replace the context. */
    static void addTo(ServerBuilder<?> server) {
        server.addStreamTracerFactory(new Factory() {
            @Override
            public ServerStreamTracer newServerStreamTracer(String method, Metadata headers) {
                return new CallMemory();
            }
        });
        server.intercept(new ServerInterceptor() {
            @Override
            public <Q, A> ServerCall.Listener<Q> interceptCall(
                    ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
                return CURRENT.get().start(call, headers, next);
            }
        });
    }

    static Status statusOf(MemoryLimitException refusal) {
        return Status.RESOURCE_EXHAUSTED.withDescription(refusal.getMessage());
    }

    @Override
    public Context filterContext(Context context) {
        return context.withValue(CURRENT, this);
    }

    private <Q, A> ServerCall.Listener<Q> start(
            ServerCall<Q, A> plain, Metadata headers, ServerCallHandler<Q, A> next) {
        Use use = useOf(plain.getMethodDescriptor());
        if (use == null) {
            return next.startCall(plain, headers);
        }
        try {
            memory.admit(use, CALL_SIZE);
        } catch (MemoryLimitException e) {
            plain.close(statusOf(e), new Metadata());
            return new ServerCall.Listener<>() {};
        }
        RefusableCall<Q, A> refusable = new RefusableCall<>(plain);
        reuse = StreamReuse.ofStream(plain.getMethodDescriptor().getFullMethodName());
        call = refusable;
        return refusable.guard(next.startCall(refusable, headers));
    }

    /** Null if the call is not counted. The type of a proxied method is unknown. */
    private static @Nullable Use useOf(MethodDescriptor<?, ?> method) {
        if (method.getType() == MethodDescriptor.MethodType.UNKNOWN
                || AccessControlInterceptor.isPeerService(method.getServiceName())
                || INVOCATIONS.contains(String.valueOf(method.getBareMethodName()))) {
            return Use.CALL;
        }
        return method.getType() == MethodDescriptor.MethodType.UNARY ? Use.OPERATION : null;
    }

    @Override
    public void inboundMessage(int number) {
        if (number > 0 && reuse == null) {
            isFirstMessage = false;
            forgetMessage();
        }
    }

    /** The callee requests the next message only after the last frame of a call, so no bytes are arriving. */
    @Override
    public void outboundMessageSent(int number, long optionalWireSize, long optionalUncompressedSize) {
        StreamReuse<?, ?> protocol = reuse;
        if (protocol != null && protocol.endsStream(optionalUncompressedSize)) {
            memory.force(optionalUncompressedSize);
        } else if (protocol != null && protocol.endsCall(optionalUncompressedSize)) {
            forgetMessage();
        }
    }

    private void forgetMessage() {
        memory.remove(counted);
        counted = 0;
        wireSize = 0;
        uncompressedSize = 0;
    }

    @Override
    public void inboundWireSize(long bytes) {
        wireSize += bytes;
        // Until the message is complete, it is in buffers that Netty has rounded up to a power of two.
        count(2 * wireSize);
    }

    @Override
    public void inboundMessageRead(int number, long optionalWireSize, long optionalUncompressedSize) {
        if (counted > wireSize) {
            memory.remove(counted - wireSize);
            counted = wireSize;
        }
    }

    @Override
    public void inboundUncompressedSize(long bytes) {
        uncompressedSize += bytes;
        count(uncompressedSize);
    }

    private void count(long messageSize) {
        RefusableCall<?, ?> current = call;
        if (current == null || messageSize <= counted) {
            return;
        }
        try {
            if (isFirstMessage) {
                memory.add(messageSize - counted);
            } else {
                memory.force(messageSize - counted);
            }
            counted = messageSize;
        } catch (MemoryLimitException e) {
            // At once, so that the other incomplete messages are not refused as well.
            memory.release();
            current.refuse(statusOf(e));
        }
    }

    @Override
    public void outboundWireSize(long bytes) {
        RefusableCall<?, ?> current = call;
        if (bytes > CALL_SIZE
                && current != null
                && current.getMethodDescriptor().getType() == MethodDescriptor.MethodType.UNARY) {
            memory.force(bytes);
        }
    }

    @Override
    public void streamClosed(Status status) {
        memory.release();
    }
}
