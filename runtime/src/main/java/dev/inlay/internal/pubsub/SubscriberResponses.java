package dev.inlay.internal.pubsub;

import dev.inlay.message.MessageBody;
import dev.inlay.message.MessageTooLargeException;
import reactor.core.publisher.Mono;

/** Reads the successful responses of subscribers. */
public final class SubscriberResponses {

    private SubscriberResponses() {}

    /** Has no bytes for a larger body, which is no status. Fails for a body that breaks off, which may have asked for a retry. */
    public static Mono<byte[]> read(MessageBody body, int maxBytes) {
        return body.toBytes(maxBytes).onErrorReturn(MessageTooLargeException.class, new byte[0]);
    }
}
