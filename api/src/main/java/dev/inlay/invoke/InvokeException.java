package dev.inlay.invoke;

import dev.inlay.error.InlayException;
import dev.inlay.error.InvokeError;
import dev.inlay.message.MessageHeaders;
import java.nio.charset.StandardCharsets;

/**
 * Thrown by {@link InvokeClient} when the called application responds with a status other than 2xx. If the application
 * does not respond at all, the exception is usually a {@link dev.inlay.peer.PeerException} instead.
 *
 * <p>{@link #isRetryable()} is {@code true} for the statuses 429, 502, 503 and 504.
 */
public final class InvokeException extends InlayException {

    private static final int MAX_SHOWN = 200;

    private final String appId;
    private final int status;
    private final transient MessageHeaders headers;
    private final byte[] body;

    /**
     * Creates the exception for a response.
     *
     * @param appId the app id of the called application
     * @param verb the HTTP method of the request
     * @param path the path and the query of the request
     * @param status the HTTP status of the response
     * @param headers the headers of the response
     * @param body the beginning of the response body
     */
    public InvokeException(String appId, String verb, String path, int status, MessageHeaders headers, byte[] body) {
        super(
                InvokeError.FAILED,
                verb + " " + path + " of " + appId + " returned " + status
                        + (body.length == 0 ? "" : ": " + shorten(body)));
        this.appId = appId;
        this.status = status;
        this.headers = headers;
        this.body = body.clone();
    }

    /** {@return the app id of the called application} */
    public String appId() {
        return appId;
    }

    /** {@return the HTTP status of the response} */
    public int status() {
        return status;
    }

    /** {@return the headers of the response} */
    public MessageHeaders headers() {
        return headers;
    }

    /** {@return a copy of the first 64 KiB of the response body} */
    public byte[] body() {
        return body.clone();
    }

    @Override
    public boolean isRetryable() {
        return status == 429 || status == 502 || status == 503 || status == 504;
    }

    private static String shorten(byte[] body) {
        String text = new String(body, StandardCharsets.UTF_8);
        return text.length() <= MAX_SHOWN ? text : text.substring(0, MAX_SHOWN) + "…";
    }
}
