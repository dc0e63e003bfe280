package dev.inlay.spring.internal.serving;

import dev.inlay.internal.network.app.Loops;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.AbstractChannel;
import io.netty.channel.ChannelConfig;
import io.netty.channel.ChannelMetadata;
import io.netty.channel.ChannelOutboundBuffer;
import io.netty.channel.ChannelPromise;
import io.netty.channel.DefaultChannelConfig;
import io.netty.channel.EventLoop;
import io.netty.channel.SingleThreadEventLoop;
import java.io.IOException;
import java.net.SocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.AlreadyBoundException;
import java.nio.channels.AlreadyConnectedException;

/** The client's end of a connection in memory. It is connected from the start, and its state belongs to its event loop. */
final class MemoryChannel extends AbstractChannel {

    private static final ChannelMetadata METADATA = new ChannelMetadata(false);

    private final ChannelConfig config = new DefaultChannelConfig(this);
    private final MemoryPipe requests;
    private final MemoryPipe responses;
    private final SocketAddress local;
    private final SocketAddress remote;

    /** An event loop that shuts down closes only its sockets by itself. */
    private final Runnable onShutdown = this::closeNow;

    private volatile boolean isOpen = true;
    private boolean isReadPending;

    MemoryChannel(MemoryPipe requests, MemoryPipe responses, SocketAddress local, SocketAddress remote) {
        super(null);
        this.requests = requests;
        this.responses = responses;
        this.local = local;
        this.remote = remote;
    }

    @Override
    protected boolean isCompatible(EventLoop loop) {
        return loop instanceof SingleThreadEventLoop;
    }

    @Override
    protected void doRegister() {
        ((SingleThreadEventLoop) eventLoop()).addShutdownHook(onShutdown);
    }

    @Override
    protected void doDeregister() {
        ((SingleThreadEventLoop) eventLoop()).removeShutdownHook(onShutdown);
    }

    @Override
    protected void doBeginRead() {
        if (!isReadPending) {
            isReadPending = true;
            responses.whenReadable(() -> Loops.execute(eventLoop(), this::receive));
        }
    }

    private void receive() {
        isReadPending = false;
        ByteBuffer bytes = responses.read(MemoryPipe.CAPACITY);
        if (bytes == null) {
            closeNow();
        } else {
            pipeline().fireChannelRead(Unpooled.wrappedBuffer(bytes)).fireChannelReadComplete();
        }
    }

    /** The number of writes is limited, because each may cause the next, and other channels share the event loop. */
    @Override
    protected void doWrite(ChannelOutboundBuffer pending) {
        int writes = 0;
        while (writes < config.getWriteSpinCount() && !pending.isEmpty() && writeFirst(pending)) {
            writes++;
        }
        if (!pending.isEmpty()) {
            requests.whenWritable(() -> Loops.execute(eventLoop(), this::flush));
        }
    }

    /** Returns false if the pipe is full. A failure leaves the channel open, because a response may still be unread. */
    private boolean writeFirst(ChannelOutboundBuffer pending) {
        ByteBuf bytes = (ByteBuf) pending.current();
        try {
            bytes.skipBytes(requests.write(bytes.nioBuffer(), MemoryPipe.CAPACITY));
        } catch (IOException e) {
            return pending.remove(e);
        }
        return !bytes.isReadable() && pending.remove();
    }

    private void closeNow() {
        unsafe().close(unsafe().voidPromise());
    }

    @Override
    protected void doClose() {
        isOpen = false;
        requests.closeWriter();
        responses.closeReader();
    }

    @Override
    protected void doDisconnect() {
        doClose();
    }

    @Override
    protected void doBind(SocketAddress address) {
        throw new AlreadyBoundException();
    }

    @Override
    protected AbstractUnsafe newUnsafe() {
        return new AbstractUnsafe() {
            @Override
            public void connect(SocketAddress to, SocketAddress from, ChannelPromise promise) {
                safeSetFailure(promise, new AlreadyConnectedException());
            }
        };
    }

    @Override
    protected SocketAddress localAddress0() {
        return local;
    }

    @Override
    protected SocketAddress remoteAddress0() {
        return remote;
    }

    @Override
    public ChannelConfig config() {
        return config;
    }

    @Override
    public boolean isOpen() {
        return isOpen;
    }

    @Override
    public boolean isActive() {
        return isOpen;
    }

    @Override
    public ChannelMetadata metadata() {
        return METADATA;
    }
}
