package dev.inlay.dashboard.internal.instance;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;

/** A runtime has answered with an error. The message is the runtime's own. */
public final class RuntimeApiException extends RuntimeException {

    private final int status;
    private final String code;

    private RuntimeApiException(String message, int status, String code) {
        super(message);
        this.status = status;
        this.code = code;
    }

    static RuntimeApiException of(RuntimeApi.Answer answer, ObjectMapper json) {
        try {
            JsonNode error = json.readTree(answer.body());
            if (error.hasNonNull("message")) {
                return new RuntimeApiException(
                        error.path("message").asText(),
                        answer.status(),
                        error.path("errorCode").asText());
            }
        } catch (IOException e) {
            // Not every error is JSON.
        }
        return new RuntimeApiException("status " + answer.status() + " " + answer.text(), answer.status(), "");
    }

    /** The HTTP status. */
    public int status() {
        return status;
    }

    /** Dapr's error code, such as {@code ERR_STATE_GET}; empty if there is none. */
    public String code() {
        return code;
    }
}
