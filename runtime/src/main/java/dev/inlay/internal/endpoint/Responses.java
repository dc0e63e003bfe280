package dev.inlay.internal.endpoint;

import dev.inlay.message.InvokeResponse;
import dev.inlay.message.MessageBody;
import dev.inlay.message.MessageHeaders;
import java.nio.charset.StandardCharsets;

/** Common responses. */
public final class Responses {

    public static final String CONTENT_TYPE = "Content-Type";
    static final String JSON = "application/json";

    public static final InvokeResponse NO_CONTENT =
            new InvokeResponse(204, MessageHeaders.empty(), MessageBody.empty());
    static final InvokeResponse NOT_FOUND = text(404, "404 page not found\n");

    private static final MessageHeaders JSON_HEADERS = MessageHeaders.of(CONTENT_TYPE, JSON);

    private Responses() {}

    public static InvokeResponse json(int status, byte[] body) {
        return new InvokeResponse(status, JSON_HEADERS, MessageBody.of(body));
    }

    /** Plain text, which Dapr returns for errors without an error code. */
    public static InvokeResponse text(int status, String text) {
        MessageHeaders headers = MessageHeaders.builder()
                .add(CONTENT_TYPE, "text/plain; charset=utf-8")
                .add("X-Content-Type-Options", "nosniff")
                .build();
        return new InvokeResponse(status, headers, MessageBody.of(text.getBytes(StandardCharsets.UTF_8)));
    }
}
