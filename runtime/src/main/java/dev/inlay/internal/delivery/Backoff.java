package dev.inlay.internal.delivery;

import java.time.Duration;

/** The pauses between attempts, such as those to deliver an event. They grow from {@code first} to {@code max}. */
public record Backoff(Duration first, Duration max, double multiplier) {

    public static final Backoff STANDARD = new Backoff(Duration.ofMillis(100), Duration.ofSeconds(10), 2);

    public static Backoff constant(Duration pause) {
        return new Backoff(pause, pause, 1);
    }

    /** @param failures how many attempts have failed, at least once */
    public Duration after(int failures) {
        double millis = first.toMillis() * Math.pow(multiplier, Math.max(failures, 1) - 1);
        return millis >= max.toMillis() ? max : Duration.ofMillis((long) millis);
    }
}
