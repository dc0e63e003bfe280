package dev.inlay.internal.network.peer;

import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.Status;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A call whose handler starts later. No message arrives before the handler requests it. Belongs to the event loop of its connection. */
final class HeldCall<Q> extends ServerCall.Listener<Q> {

    private final ServerCall<Q, ?> call;
    private final Queue<Consumer<ServerCall.Listener<Q>>> events = new ArrayDeque<>();
    private ServerCall.@Nullable Listener<Q> handler;
    private boolean isDelivering;
    private boolean isOver;

    HeldCall(ServerCall<Q, ?> call) {
        this.call = call;
    }

    /** Starts the handler, unless the caller has given up. */
    void resume(Supplier<ServerCall.Listener<Q>> start) {
        if (isOver) {
            return;
        }
        try {
            handler = start.get();
            deliver();
        } catch (RuntimeException e) {
            // gRPC does this for a handler that it has called itself.
            call.close(Status.fromThrowable(e), new Metadata());
        }
    }

    private void add(Consumer<ServerCall.Listener<Q>> event) {
        events.add(event);
        deliver();
    }

    /** A handler that requests a message can get it before it has returned. */
    private void deliver() {
        ServerCall.Listener<Q> started = handler;
        if (started == null || isDelivering) {
            return;
        }
        isDelivering = true;
        try {
            while (!events.isEmpty()) {
                events.remove().accept(started);
            }
        } finally {
            isDelivering = false;
        }
    }

    @Override
    public void onMessage(Q message) {
        add(listener -> listener.onMessage(message));
    }

    @Override
    public void onHalfClose() {
        add(ServerCall.Listener::onHalfClose);
    }

    @Override
    public void onReady() {
        add(ServerCall.Listener::onReady);
    }

    @Override
    public void onCancel() {
        isOver = true;
        add(ServerCall.Listener::onCancel);
    }

    @Override
    public void onComplete() {
        isOver = true;
        add(ServerCall.Listener::onComplete);
    }
}
