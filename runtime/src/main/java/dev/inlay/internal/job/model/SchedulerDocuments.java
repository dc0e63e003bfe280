package dev.inlay.internal.job.model;

import dev.inlay.codec.JsonCodec;
import dev.inlay.internal.format.NewerFormatException;
import dev.inlay.internal.message.RandomIds;
import dev.inlay.internal.schedule.TriggerRule;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import reactor.core.publisher.Mono;

/** The keys and the JSON of what is in a {@link DocumentStore}. The target of an application follows each prefix. */
public final class SchedulerDocuments {

    /** One for each paused job or method. */
    public static final String PAUSED = "paused/";

    /** The one document that changes with each pause and resumption, so that replicas poll only this one. */
    public static final String PAUSES_VERSION = "pauses";

    /** How many runs of a method each replica may have. */
    public static final String PERMITS = "permits/";

    /** How many runs of a method each replica has for each concurrency key. */
    public static final String KEYS = "keys/";

    /** When starts of a method were last granted. */
    public static final String RATE = "rate/";

    /** When a replica last had an application with a method that has a backlog. */
    public static final String SEEN = "seen/";

    /** The runs in progress of an instance. */
    public static final String RUNNING = "running/";

    /** A trigger that is to be stopped. */
    public static final String CANCELLED = "cancelled/";

    /** A part of the history of a method. */
    public static final String RUNS = "runs/";

    /** The history of an application's contract. */
    public static final String CONTRACT = "contract/";

    /** For how long the failed triggers of an application are kept. */
    public static final String RETENTION = "retention/";

    /** The name of a task that has both a key and a label. */
    public static final String LABELS = "labels/";

    public static final List<String> PREFIXES =
            List.of(PAUSED, PERMITS, KEYS, RATE, SEEN, RUNNING, CANCELLED, RUNS, CONTRACT, RETENTION, LABELS);

    /** The jobs that a replica is running. The number of its run follows, instead of a target. */
    public static final String NAMES = "names/";

    /** Documents of version 1 do not name it. */
    private static final int VERSION = 1;

    private SchedulerDocuments() {}

    public static String encode(Object value) {
        return new String(JsonCodec.standard().encode(value), StandardCharsets.UTF_8);
    }

    /** @throws NewerFormatException if a later release has written it */
    public static <T> T decode(String key, String content, Class<T> type) {
        byte[] json = content.getBytes(StandardCharsets.UTF_8);
        if (content.contains("\"version\"")) {
            NewerFormatException.checkDocument(
                    "the scheduler's document '" + key + "'",
                    JsonCodec.standard().decode(json, Object.class),
                    VERSION);
        }
        return Objects.requireNonNull(JsonCodec.standard().decode(json, type));
    }

    /**
     * Writes a document that never expires, unless it has that value already. Empty if another writer was faster.
     *
     * @param stored what the caller has read; no characters for no document
     */
    public static Mono<Boolean> replace(DocumentStore store, String key, String stored, Object value) {
        String content = encode(value);
        return content.equals(stored)
                ? Mono.just(true)
                : store.write(key, stored, content, TriggerRule.NEVER).filter(Boolean::booleanValue);
    }

    /** Repeats a read and a conditional write until it has a result. It has none only if another writer was faster. */
    public static <T> Mono<T> untilWritten(Mono<T> attempt) {
        return attempt.repeatWhenEmpty(conflicts -> conflicts);
    }

    /** Makes all replicas read the pauses again. */
    public static Mono<Void> pausesChanged(DocumentStore store) {
        return store.write(PAUSES_VERSION, null, RandomIds.uuid(), TriggerRule.NEVER)
                .then();
    }
}
