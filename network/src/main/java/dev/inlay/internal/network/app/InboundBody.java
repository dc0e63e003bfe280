package dev.inlay.internal.network.app;

import dev.inlay.message.MessageBody;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.util.concurrent.EventExecutor;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Sinks;

/**
 * The body of an HTTP/1.1 message while it arrives. If it is complete when it is {@linkplain #take taken}, it is buffered; otherwise it
 * is a stream.
 *
 * <p>All methods run on the event loop of the connection, and so do the calls of the {@link Source}. The stream is read on any thread.
 */
public final class InboundBody {

    /** The most that is collected before a message is passed on, and the most that waits for a slow reader, apart from one read. */
    public static final int WINDOW = 64 << 10;

    /** The connection. */
    public interface Source {

        /** The stream has a subscriber, or is no longer {@linkplain #isFull full}. */
        void onDemand(InboundBody body);

        /** The subscriber has left. The rest of the body is discarded. */
        void onCancel(InboundBody body);
    }

    /** About what the objects of a buffer take. A sender may choose chunks of one byte. */
    private static final int OVERHEAD = 96;

    private static final byte[] EMPTY = {};

    private final EventExecutor loop;
    private final Source source;

    private byte[] collected = EMPTY;
    private Sinks.@Nullable Many<ByteBuffer> stream;
    private final AtomicInteger unread = new AtomicInteger();
    private boolean isComplete;
    private boolean isDiscarded;

    public InboundBody(EventExecutor loop, Source source) {
        this.loop = loop;
        this.source = source;
    }

    /** Copies the next bytes. */
    public void add(ByteBuf bytes) {
        int size = bytes.readableBytes();
        if (size == 0 || isDiscarded) {
            return;
        }
        if (stream != null) {
            unread.addAndGet(size + OVERHEAD);
            stream.tryEmitNext(ByteBuffer.wrap(ByteBufUtil.getBytes(bytes)));
            return;
        }
        int start = unread.getAndAdd(size);
        if (start + size > collected.length) {
            collected = Arrays.copyOf(collected, Math.max(start + size, Math.min(2 * start, WINDOW)));
        }
        bytes.getBytes(bytes.readerIndex(), collected, start, size);
    }

    public void complete() {
        isComplete = true;
        if (stream != null) {
            stream.tryEmitComplete();
        }
    }

    /** Fails the stream after what it has received, and discards the rest. Has no effect on a complete body. */
    public void fail(Throwable error) {
        isDiscarded = true;
        if (stream != null && !isComplete) {
            stream.tryEmitError(error);
        }
    }

    public boolean isComplete() {
        return isComplete;
    }

    /** Whether the body is to be taken, or after that, whether the connection must stop reading. */
    public boolean isFull() {
        return unread.get() > WINDOW && !isComplete && !isDiscarded;
    }

    /**
     * Returns the body. Must be called once.
     *
     * @param length the announced length; negative if there is none
     */
    public MessageBody take(long length) {
        int size = unread.get();
        byte[] bytes = collected;
        collected = EMPTY;
        if (isComplete) {
            return MessageBody.of(size == bytes.length ? bytes : Arrays.copyOf(bytes, size));
        }
        Sinks.Many<ByteBuffer> sink = Sinks.many().unicast().onBackpressureBuffer();
        stream = sink;
        if (size > 0) {
            unread.addAndGet(OVERHEAD);
            sink.tryEmitNext(ByteBuffer.wrap(bytes, 0, size));
        }
        return MessageBody.stream(
                sink.asFlux()
                        .doOnSubscribe(subscription -> later(() -> source.onDemand(this)))
                        .doOnNext(this::onRead)
                        .doOnCancel(() -> later(this::onCancel)),
                length);
    }

    private void onRead(ByteBuffer bytes) {
        int size = bytes.remaining() + OVERHEAD;
        int before = unread.getAndAdd(-size);
        if (before > WINDOW && before - size <= WINDOW) {
            later(() -> source.onDemand(this));
        }
    }

    private void onCancel() {
        isDiscarded = true;
        source.onCancel(this);
    }

    private void later(Runnable task) {
        Loops.execute(loop, task);
    }
}
