package dev.inlay.internal.network.peer;

import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ConnectivityState;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.ForwardingClientCallListener.SimpleForwardingClientCallListener;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.netty.channel.EventLoop;
import java.util.Arrays;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The connections to one instance. One of them keeps one core busy on each side, and both sides take turns; so under load, calls spread over
 * a few. The others are opened then, and used only while they are established, so no call waits for them or fails for them. Thread-safe.
 */
final class PeerLanes {

    /** Up to this many calls at a time, writing them together saves more than another connection. */
    static final int BUSY = 4;

    /** A call stays on the event loop that it comes from, unless that one's connection has this many calls more than another. */
    private static final int TOLERANCE = 2;

    /** A connection, and the event loop that it runs on. */
    record Lane(ManagedChannel channel, EventLoop loop, AtomicInteger calls) {

        Lane(ManagedChannel channel, EventLoop loop) {
            this(channel, loop, new AtomicInteger());
        }
    }

    private final int maxLanes;
    private final Supplier<Lane> create;
    private volatile Lane[] lanes;
    private boolean isClosed;

    /** @param create creates a lane without connecting it */
    PeerLanes(int maxLanes, Supplier<Lane> create) {
        this.maxLanes = maxLanes;
        this.create = create;
        this.lanes = new Lane[] {create.get()};
    }

    /** The connection for calls that are to arrive in their order. It may not be established yet. */
    ManagedChannel first() {
        return lanes[0].channel;
    }

    /** Creates a call on a connection with few others. */
    <Q, A> ClientCall<Q, A> newCall(MethodDescriptor<Q, A> method, CallOptions options) {
        if (maxLanes == 1) {
            return first().newCall(method, options);
        }
        Lane lane = choose();
        return new SimpleForwardingClientCall<>(lane.channel.newCall(method, options)) {
            @Override
            public void start(Listener<A> listener, Metadata headers) {
                lane.calls.incrementAndGet();
                super.start(
                        new SimpleForwardingClientCallListener<>(listener) {
                            @Override
                            public void onClose(Status status, Metadata trailers) {
                                lane.calls.decrementAndGet();
                                super.onClose(status, trailers);
                            }
                        },
                        headers);
            }
        };
    }

    private Lane choose() {
        Lane[] known = lanes;
        Lane least = known[0];
        Lane own = least.loop.inEventLoop() ? least : null;
        boolean isBusy = least.calls.get() >= BUSY;
        boolean areAllReady = true;
        for (int i = 1; i < known.length && isBusy; i++) {
            Lane lane = known[i];
            if (lane.channel.getState(true) != ConnectivityState.READY) {
                areAllReady = false;
                continue;
            }
            own = lane.loop.inEventLoop() ? lane : own;
            least = lane.calls.get() < least.calls.get() ? lane : least;
        }
        if (areAllReady && least.calls.get() >= BUSY && known.length < maxLanes) {
            add(known);
        }
        return own != null && own.calls.get() <= least.calls.get() + TOLERANCE ? own : least;
    }

    private synchronized void add(Lane[] known) {
        if (!isClosed && lanes.length == known.length && first().getState(false) == ConnectivityState.READY) {
            Lane[] more = Arrays.copyOf(known, known.length + 1);
            more[known.length] = create.get();
            lanes = more;
        }
    }

    boolean isIdle() {
        return Stream.of(lanes).allMatch(lane -> lane.channel.getState(false) == ConnectivityState.IDLE);
    }

    /** @param how shuts a connection down */
    void close(Consumer<ManagedChannel> how) {
        synchronized (this) {
            isClosed = true;
        }
        Stream.of(lanes).forEach(lane -> how.accept(lane.channel));
    }
}
