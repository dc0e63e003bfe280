package dev.inlay.internal.network.conversation;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.netty.handler.codec.http.HttpHeaders;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** A response of a service, and what it means for a retry. */
final class ModelReply {

    private static final int MAX_QUOTED = 2_000;

    /** A shorter key is a placeholder, as for Ollama, whose letters a message may well contain. */
    private static final int MIN_KEY_LENGTH = 8;

    /** Responses with the status of a rate limit that no pause cures. */
    private static final Pattern EXHAUSTED =
            Pattern.compile("insufficient_quota|spend_limit|billing_error|Request too large");

    private static final Pattern NUMBER = Pattern.compile("\\d{1,12}(\\.\\d+)?");

    private final int status;
    private final HttpHeaders headers;
    private final byte[] body;

    ModelReply(int status, HttpHeaders headers, byte[] body) {
        this.status = status;
        this.headers = headers;
        this.body = body;
    }

    int status() {
        return status;
    }

    byte[] body() {
        return body;
    }

    boolean isSuccess() {
        return status / 100 == 2;
    }

    boolean isTemporary() {
        if (status == 429) {
            return !forbidsRetry()
                    && !EXHAUSTED.matcher(new String(body, UTF_8)).find();
        }
        return "true".equals(headers.get("x-should-retry")) || status == 408 || status == 409 || status >= 500;
    }

    boolean forbidsRetry() {
        return "false".equals(headers.get("x-should-retry"));
    }

    /** Null if the service does not say how long to wait. */
    @Nullable Duration retryAfter(Instant now) {
        String millis = headers.get("retry-after-ms", "");
        if (NUMBER.matcher(millis).matches()) {
            return Duration.ofMillis((long) Double.parseDouble(millis));
        }
        String after = headers.get("retry-after", "");
        if (NUMBER.matcher(after).matches()) {
            return Duration.ofMillis((long) (Double.parseDouble(after) * 1_000));
        }
        try {
            Instant end = DateTimeFormatter.RFC_1123_DATE_TIME.parse(after, Instant::from);
            return end.isAfter(now) ? Duration.between(now, end) : Duration.ZERO;
        } catch (DateTimeParseException e) {
            return null;
        }
    }

    /** The end of the message of a rejection. It may quote the prompt. */
    String reason(String key) {
        if (status == 401) {
            // Services quote a part of the key.
            return " (cure: check the field key)";
        } else if (status / 100 == 3) {
            return ", a redirect, to which the key is not sent (cure: correct the field endpoint)";
        }
        String text = new String(body, UTF_8);
        text = (key.length() < MIN_KEY_LENGTH ? text : text.replace(key, "***")).strip();
        text = text.substring(0, Math.min(text.length(), MAX_QUOTED)).replaceAll("\\s+", " ");
        return (text.isEmpty() ? "" : ": " + text)
                + (status == 404 ? " (cure: check the fields model and endpoint)" : "");
    }
}
