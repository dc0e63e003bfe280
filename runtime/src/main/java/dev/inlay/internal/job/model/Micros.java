package dev.inlay.internal.job.model;

import java.time.Instant;

/** Times as the database and exports have them: microseconds since 1970. */
public final class Micros {

    private static final long PER_SECOND = 1_000_000;
    private static final long MAX_SECONDS = Long.MAX_VALUE / PER_SECOND - 1;

    private Micros() {}

    /** A time that is more than 290,000 years away becomes the nearest possible one. */
    public static long of(Instant time) {
        long seconds = Math.max(-MAX_SECONDS, Math.min(MAX_SECONDS, time.getEpochSecond()));
        return seconds * PER_SECOND + time.getNano() / 1000;
    }

    public static Instant toInstant(long micros) {
        return Instant.ofEpochSecond(Math.floorDiv(micros, PER_SECOND), Math.floorMod(micros, PER_SECOND) * 1000);
    }
}
