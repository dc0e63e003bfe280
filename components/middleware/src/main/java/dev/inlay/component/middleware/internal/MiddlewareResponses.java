package dev.inlay.component.middleware.internal;

import dev.inlay.message.InvokeResponse;
import dev.inlay.message.MessageBody;
import dev.inlay.message.MessageHeaders;
import java.nio.charset.StandardCharsets;

/** Responses of the middleware itself. */
public final class MiddlewareResponses {

    private static final MessageHeaders PLAIN_TEXT = MessageHeaders.of("Content-Type", "text/plain; charset=utf-8");

    private MiddlewareResponses() {}

    /** A line of text, in the same form as Dapr's. */
    public static InvokeResponse text(int status, String text) {
        return new InvokeResponse(status, PLAIN_TEXT, MessageBody.of(text.getBytes(StandardCharsets.UTF_8)));
    }
}
