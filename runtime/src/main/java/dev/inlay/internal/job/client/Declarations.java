package dev.inlay.internal.job.client;

import dev.inlay.codec.JsonCodec;
import dev.inlay.internal.format.NewerFormatException;
import dev.inlay.internal.job.model.ReservedJobs;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The schedules that the instances of an application declare, as they are stored. Immutable.
 *
 * <p>A declaration is a lease, which the instances that have it in their code renew. An instance that starts takes over the names that
 * it declares. Later it takes a name only after the other declaration has expired, so two versions do not replace each other's job
 * in turn, and the version that remains has its schedule in the end.
 *
 * <p>A renamed schedule is not declared while one of its former names is, so it has one job during a deployment and a rollback.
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
    public record Declaration(String schedule, Instant renewed, List<String> formerNames) {

        public Declaration(String schedule, Instant renewed, @Nullable List<String> formerNames) {
            this.schedule = schedule;
            this.renewed = renewed;
            this.formerNames = formerNames == null ? List.of() : List.copyOf(formerNames);
        }

        private Map<String, Object> fields() {
            Map<String, Object> fields = new LinkedHashMap<>();
            fields.put("schedule", schedule);
            fields.put("renewed", renewed);
            if (!formerNames.isEmpty()) {
                fields.put("formerNames", formerNames);
            }
            return fields;
        }

        /** In either direction, so that a clock that was far ahead does not keep a declaration alive. */
        boolean isWithin(Duration time, Instant now) {
            return Duration.between(renewed, now).abs().compareTo(time) < 0;
        }
    }

    public static Declarations decode(byte[] json) {
        JsonCodec codec = JsonCodec.standard();
        NewerFormatException.checkDocument(
                "the job '" + ReservedJobs.REGISTRY + "'", codec.decode(json, Object.class), VERSION);
        return Objects.requireNonNull(codec.decode(json, Declarations.class));
    }

    byte[] encode() {
        Map<String, Object> fields = new TreeMap<>();
        jobs.forEach((name, declaration) -> fields.put(name, declaration.fields()));
        return JsonCodec.standard().encode(Map.of("jobs", fields));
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
     * @param formerNames by the same names
     * @param takeovers the names whose schedules replace different ones
     */
    Declarations with(
            Map<String, String> own, Map<String, List<String>> formerNames, Set<String> takeovers, Instant now) {
        Map<String, Declaration> next = new TreeMap<>(jobs);
        own.forEach((name, schedule) -> {
            Declaration mine = new Declaration(schedule, now, formerNames.get(name));
            Declaration other = next.get(name);
            if (mine.formerNames().stream().anyMatch(next::containsKey)) {
                next.remove(name);
            } else if (other == null
                    || (other.schedule().equals(schedule) ? !other.isWithin(FRESH, now) : takeovers.contains(name))) {
                next.put(name, mine);
            }
        });
        jobs.forEach((name, other) -> {
            if (!own.containsKey(name) && other.formerNames().stream().anyMatch(next::containsKey)) {
                next.remove(name);
            }
        });
        return new Declarations(next);
    }

    /** Puts back the declarations whose jobs cannot be deleted yet. */
    Declarations keeping(Map<String, Declaration> others) {
        Map<String, Declaration> next = new TreeMap<>(jobs);
        next.putAll(others);
        return new Declarations(next);
    }

    /** Whether one of these is the same schedule as another declaration, under the same name or across a rename. */
    boolean continues(String name, Declaration other) {
        return jobs.containsKey(name)
                || other.formerNames().stream().anyMatch(jobs::containsKey)
                || jobs.values().stream().anyMatch(own -> own.formerNames().contains(name));
    }

    boolean has(String name, String schedule) {
        Declaration declaration = jobs.get(name);
        return declaration != null && declaration.schedule().equals(schedule);
    }
}
