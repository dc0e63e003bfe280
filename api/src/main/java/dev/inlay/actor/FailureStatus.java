package dev.inlay.actor;

import java.io.Serializable;

/**
 * The HTTP status that an exception of an actor declares, for example with Spring's {@code @ResponseStatus}.
 *
 * @param code the HTTP status code, from 100 to 999
 * @param reason the reason for the HTTP client, or an empty string if there is none
 * @see ActorMethodException#status()
 */
public record FailureStatus(int code, String reason) implements Serializable {

    /**
     * Creates a status.
     *
     * @param code the HTTP status code, from 100 to 999
     * @param reason the reason for the HTTP client, or an empty string if there is none
     * @throws IllegalArgumentException if the code is not between 100 and 999
     */
    public FailureStatus {
        if (code < 100 || code > 999) {
            throw new IllegalArgumentException("the status is " + code + " (expected: 100 to 999)");
        }
    }
}
