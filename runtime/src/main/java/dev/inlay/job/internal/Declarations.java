package dev.inlay.job.internal;

import dev.inlay.codec.JsonCodec;
import dev.inlay.internal.format.NewerFormatException;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * The schedules that the instances of an application declare, as they are stored. Immutable.
 *
 * <p>A declaration is a lease, which the instances that have it in their code renew. An instance that starts takes over the names that
 * it declares. Later it takes a name only after the other declaration has expired, so two versions do not replace each other's job
 * in turn, and the version that remains has its schedule in the end.
 *
 * @param jobs by their names
 */
public record Declarations(Map<String, Declaration> jobs) {

    static final Declarations NONE = new Declarations(Map.of());

    /** Several times the interval of renewals, and far more than clocks differ. */
    static final Duration EXPIRY = Duration.ofMinutes(1);

    /** A younger declaration is not renewed, so that many instances write no more often than one. */
    private static final Duration FRESH = Duration.ofSeconds(10);

    /** Documents of version 1 do not name it. */
    private static final int VERSION = 1;

    /** The schedule of a job, and when an instance last confirmed it. */
    public record Declaration(String schedule, Instant renewed) {

        /** In either direction, so that a clock that was far ahead does not keep a declaration alive. */
        boolean isWithin(Duration time, Instant now) {
            return Duration.between(renewed, now).abs().compareTo(time) < 0;
        }
    }

    public static Declarations decode(byte[] json) {
        JsonCodec codec = JsonCodec.standard();
        NewerFormatException.checkDocument(
                "the job '" + DeclaredJobs.REGISTRY + "'", codec.decode(json, Object.class), VERSION);
        return Objects.requireNonNull(codec.decode(json, Declarations.class));
    }

    byte[] encode() {
        return JsonCodec.standard().encode(this);
    }

    /** Those that a running instance may still have in its code. */
    public Declarations alive(Instant now) {
        Map<String, Declaration> alive = new TreeMap<>(jobs);
        alive.values().removeIf(declaration -> !declaration.isWithin(EXPIRY, now));
        return new Declarations(alive);
    }

    /**
     * Adds or renews the declarations of an instance.
     *
     * @param own its schedules by name
     * @param isStart whether they replace different ones
     */
    Declarations with(Map<String, String> own, boolean isStart, Instant now) {
        Map<String, Declaration> next = new TreeMap<>(jobs);
        own.forEach((name, schedule) -> {
            Declaration other = next.get(name);
            if (other == null || (other.schedule().equals(schedule) ? !other.isWithin(FRESH, now) : isStart)) {
                next.put(name, new Declaration(schedule, now));
            }
        });
        return new Declarations(next);
    }

    boolean has(String name, String schedule) {
        Declaration declaration = jobs.get(name);
        return declaration != null && declaration.schedule().equals(schedule);
    }
}
