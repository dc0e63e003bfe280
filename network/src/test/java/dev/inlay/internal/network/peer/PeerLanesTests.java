package dev.inlay.internal.network.peer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.protocol.internal.peer.ServiceInvocationGrpc;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.netty.channel.DefaultEventLoop;
import io.netty.channel.EventLoop;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class PeerLanesTests {

    private final EventLoop loop = new DefaultEventLoop();
    private final List<FakeChannel> channels = new ArrayList<>();
    private final PeerLanes lanes = new PeerLanes(2, () -> {
        channels.add(new FakeChannel());
        return new PeerLanes.Lane(channels.get(channels.size() - 1), loop);
    });

    @AfterEach
    void stop() {
        loop.shutdownGracefully(0, 0, TimeUnit.SECONDS).syncUninterruptibly();
    }

    private List<Integer> start(int calls) {
        for (int i = 0; i < calls; i++) {
            lanes.newCall(ServiceInvocationGrpc.getCallLocalMethod(), CallOptions.DEFAULT)
                    .start(new ClientCall.Listener<>() {}, new Metadata());
        }
        return channels.stream().map(channel -> channel.calls.size()).toList();
    }

    @Test
    void fewCallsAtATimeNeedOneConnection() {
        channels.get(0).state = ConnectivityState.READY;
        for (int round = 0; round < 10; round++) {
            assertThat(start(PeerLanes.BUSY)).containsExactly(PeerLanes.BUSY);
            channels.get(0).calls.forEach(call -> call.onClose(Status.OK, new Metadata()));
            channels.get(0).calls.clear();
        }
    }

    @Test
    void manyCallsSpreadOverTheConnectionsThatAreEstablished() {
        assertThat(start(10)).as("the instance may be unreachable").containsExactly(10);
        channels.get(0).state = ConnectivityState.READY;
        assertThat(start(10)).containsExactly(20, 0);
        channels.get(1).state = ConnectivityState.READY;
        assertThat(start(40)).containsExactly(30, 30);
        channels.get(1).state = ConnectivityState.TRANSIENT_FAILURE;
        assertThat(start(10)).containsExactly(40, 30);

        lanes.close(ManagedChannel::shutdown);
        assertThat(channels).allMatch(FakeChannel::isShutdown);
    }

    private static final class FakeChannel extends ManagedChannel {

        private final List<ClientCall.Listener<?>> calls = new ArrayList<>();
        private ConnectivityState state = ConnectivityState.IDLE;

        @Override
        public <Q, A> ClientCall<Q, A> newCall(MethodDescriptor<Q, A> method, CallOptions options) {
            return new ClientCall<>() {
                @Override
                public void start(Listener<A> listener, Metadata headers) {
                    calls.add(listener);
                }

                @Override
                public void request(int messages) {}

                @Override
                public void cancel(String message, Throwable cause) {}

                @Override
                public void halfClose() {}

                @Override
                public void sendMessage(Q message) {}
            };
        }

        @Override
        public ConnectivityState getState(boolean connects) {
            return state;
        }

        @Override
        public ManagedChannel shutdown() {
            state = ConnectivityState.SHUTDOWN;
            return this;
        }

        @Override
        public ManagedChannel shutdownNow() {
            return shutdown();
        }

        @Override
        public boolean isShutdown() {
            return state == ConnectivityState.SHUTDOWN;
        }

        @Override
        public boolean isTerminated() {
            return isShutdown();
        }

        @Override
        public boolean awaitTermination(long timeout, TimeUnit unit) {
            return isShutdown();
        }

        @Override
        public String authority() {
            return "fake";
        }
    }
}
