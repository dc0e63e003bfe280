package dev.inlay.message;

import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Subscription;
import reactor.core.publisher.BaseSubscriber;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * The body of a message: either buffered bytes, which can be sent again, or a stream that can be read once.
 *
 * <p>A stream must be subscribed to exactly once, or {@linkplain #release() released}. Otherwise its connection stays
 * in use.
 */
public final class MessageBody {

    private static final MessageBody EMPTY = new MessageBody(new byte[0], null, 0);

    private final byte @Nullable [] bytes;
    private final @Nullable Flux<ByteBuffer> stream;
    private final long length;
    private final String type;

    private MessageBody(byte @Nullable [] bytes, @Nullable Flux<ByteBuffer> stream, long length) {
        this(bytes, stream, length, "");
    }

    private MessageBody(byte @Nullable [] bytes, @Nullable Flux<ByteBuffer> stream, long length, String type) {
        this.bytes = bytes;
        this.stream = stream;
        this.length = length;
        this.type = type;
    }

    /** A body without bytes. */
    public static MessageBody empty() {
        return EMPTY;
    }

    /** Wraps bytes. They are not copied and must not change. */
    public static MessageBody of(byte[] bytes) {
        return bytes.length == 0 ? EMPTY : new MessageBody(bytes, null, bytes.length);
    }

    /** A stream of unknown length. */
    public static MessageBody stream(Flux<ByteBuffer> stream) {
        return new MessageBody(null, stream, -1);
    }

    /** A stream of known length. */
    public static MessageBody stream(Flux<ByteBuffer> stream, long length) {
        return new MessageBody(null, stream, length);
    }

    /**
     * Sets the type URL of the message that the bytes contain. Callers and applications that speak gRPC can set one.
     */
    public MessageBody withType(String url) {
        return url.equals(type) ? this : new MessageBody(bytes, stream, length, url);
    }

    /** The type URL of the message that the bytes contain; empty if there is none. */
    public String type() {
        return type;
    }

    /** The length in bytes; -1 if unknown. */
    public long length() {
        return length;
    }

    /** Whether the bytes are buffered, so that the message can be sent again. */
    public boolean isReplayable() {
        return bytes != null;
    }

    /** The bytes if they are buffered, otherwise null. */
    public byte @Nullable [] bufferedBytes() {
        return bytes;
    }

    /** The bytes as a stream. The subscriber owns the buffers. */
    public Flux<ByteBuffer> stream() {
        if (stream != null) {
            return stream;
        }
        return bytes == null || bytes.length == 0 ? Flux.empty() : Flux.just(ByteBuffer.wrap(bytes));
    }

    /**
     * Collects the body into one array.
     *
     * @param limit the maximum size in bytes
     * @return fails with {@link MessageTooLargeException} if the body is larger
     */
    public Mono<byte[]> toBytes(int limit) {
        if (bytes != null) {
            return bytes.length > limit ? Mono.error(new MessageTooLargeException(limit)) : Mono.just(bytes);
        }
        return BodyCollector.collect(stream(), limit);
    }

    /**
     * Cancels a stream that will not be read, so that its connection can be reused. Has no effect on buffered bytes.
     */
    public void release() {
        if (stream != null) {
            stream.subscribe(new CancellingSubscriber());
        }
    }

    private static final class CancellingSubscriber extends BaseSubscriber<ByteBuffer> {
        @Override
        protected void hookOnSubscribe(Subscription subscription) {
            subscription.cancel();
        }

        @Override
        protected void hookOnError(Throwable error) {
            // The body is not needed, so its errors are ignored.
        }
    }
}
