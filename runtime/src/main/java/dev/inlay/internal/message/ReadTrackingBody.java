package dev.inlay.internal.message;

import dev.inlay.message.MessageBody;
import java.util.concurrent.atomic.AtomicBoolean;
import reactor.core.publisher.Flux;

/**
 * Tracks whether a body has been read. An unread body can be sent with the next attempt, and must be released if there
 * is none. Thread-safe.
 */
public final class ReadTrackingBody {

    private final MessageBody body;
    private final MessageBody tracked;
    private final AtomicBoolean read = new AtomicBoolean();

    public ReadTrackingBody(MessageBody body) {
        this.body = body;
        this.tracked = body.isReplayable()
                ? body
                : MessageBody.stream(
                        Flux.defer(() -> read.compareAndSet(false, true)
                                ? body.stream()
                                : Flux.error(new IllegalStateException("the body was already read"))),
                        body.length());
    }

    /** The body to send. */
    public MessageBody body() {
        return tracked;
    }

    /** Whether the body can be sent with another attempt. */
    public boolean isResendable() {
        return body.isReplayable() || !read.get();
    }

    /** Releases the body if nothing of it was read. */
    public void release() {
        if (!body.isReplayable() && read.compareAndSet(false, true)) {
            body.release();
        }
    }
}
