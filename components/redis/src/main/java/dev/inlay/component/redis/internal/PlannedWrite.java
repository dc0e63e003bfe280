package dev.inlay.component.redis.internal;

import dev.inlay.internal.state.WriteHints;
import dev.inlay.state.Concurrency;
import dev.inlay.state.InvalidEtagException;
import dev.inlay.state.StoreDelete;
import dev.inlay.state.StoreOperation;
import dev.inlay.state.StoreSet;
import io.lettuce.core.protocol.CommandArgs;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;

/**
 * The arguments of the scripts for one operation.
 *
 * @param operation the operation
 * @param verb what the script does
 * @param expected the version that an existing key must have; empty for any, {@code 0} for no existing key
 * @param value the value to write; empty for a delete
 * @param ttl seconds until the value expires, {@code 0} for never, empty to keep the present expiry
 */
record PlannedWrite(StoreOperation operation, Verb verb, String expected, byte[] value, String ttl) {

    /**
     * The version of a new key starts at a random multiple of this number, so that an ETag from before a delete does
     * not match a later value. The last digits count the writes.
     */
    static final int START_STEP = 1_000;

    /** How many arguments {@code transact.lua} has for each operation. */
    static final int ARGUMENTS = 6;

    /** Keeps versions below the largest number that a script can count exactly. */
    private static final long STARTS = 100_000_000_000L;

    /** What the script does. */
    enum Verb {
        SET,
        DEL,
        JSET,
        JDEL;

        private final byte[] text = name().toLowerCase(Locale.ROOT).getBytes(StandardCharsets.US_ASCII);
    }

    private static final String ANY_VERSION = "";
    private static final String NO_VERSION = "0";
    private static final byte[] NOTHING = {};

    /** Longer times overflow in Redis, which rejects them. */
    private static final long LONGEST_TTL_SECONDS = 1_000_000_000_000L;

    /**
     * Writes a hash.
     *
     * @param defaultTtl the component's {@code ttlInSeconds}; null if it has none
     * @throws InvalidEtagException if the ETag is not a whole number
     */
    static PlannedWrite set(StoreSet set, @Nullable Long defaultTtl) {
        return new PlannedWrite(set, Verb.SET, expected(set), set.value().bytes(), ttl(set, defaultTtl));
    }

    /**
     * Writes a JSON document, otherwise like {@link #set}.
     *
     * @param document the value in its document
     */
    static PlannedWrite setDocument(StoreSet set, byte[] document, @Nullable Long defaultTtl) {
        return new PlannedWrite(set, Verb.JSET, expected(set), document, ttl(set, defaultTtl));
    }

    /**
     * Deletes a key.
     *
     * @param document whether the value is a JSON document
     * @throws InvalidEtagException if the ETag is not a whole number
     */
    static PlannedWrite delete(StoreDelete delete, boolean document) {
        return new PlannedWrite(delete, document ? Verb.JDEL : Verb.DEL, expected(delete), NOTHING, "");
    }

    String key() {
        return operation.key();
    }

    /** Adds the six arguments of {@code transact.lua} for each operation. */
    void addOneOfMany(CommandArgs<String, byte[]> arguments) {
        arguments.add(verb.text).add(expected).add(value).add(mark()).add(ttl).add(start());
    }

    /** The arguments of {@link #addOneOfMany}, to keep them for later. */
    List<byte[]> arguments() {
        return List.of(verb.text, ascii(expected), value, ascii(mark()), ascii(ttl), ascii(Long.toString(start())));
    }

    private static byte[] ascii(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }

    /** One write with the effect of this one and a later one of the same key. */
    PlannedWrite followedBy(PlannedWrite next) {
        String kept = operation instanceof StoreDelete ? seconds(0) : ttl;
        return new PlannedWrite(
                next.operation, next.verb, next.expected, next.value, next.ttl.isEmpty() ? kept : next.ttl);
    }

    /** The same write for any version. */
    PlannedWrite unconditional() {
        return new PlannedWrite(operation, verb, ANY_VERSION, value, ttl);
    }

    /** Adds the arguments of {@code set.lua}: only value and start if there are no conditions. */
    void addAlone(CommandArgs<String, byte[]> arguments) {
        arguments.add(value).add(start());
        if (hasOptions()) {
            arguments.add(expected).add(mark()).add(ttl);
            if (operation instanceof StoreSet set
                    && set.etag() != null
                    && "true".equals(set.metadata().get(WriteHints.MUST_EXIST))) {
                arguments.add("1");
            }
        }
    }

    /** Whether there is more to say than the value: an expected version, the mark of a first write, or an expiry to set or keep. */
    boolean hasOptions() {
        return !expected.isEmpty() || !mark().isEmpty() || !ttl.equals("0");
    }

    /** Whether the value expires, and there is nothing else to say. */
    boolean hasOnlyExpiry() {
        return expected.isEmpty() && mark().isEmpty() && !ttl.isEmpty() && !ttl.equals("0");
    }

    /** The number after which the versions of a new key start. */
    private static long start() {
        return ThreadLocalRandom.current().nextLong(1, STARTS) * START_STEP;
    }

    private String mark() {
        return operation instanceof StoreSet && operation.concurrency() == Concurrency.FIRST_WRITE ? "1" : "";
    }

    private static String expected(StoreOperation operation) {
        String etag = operation.etag();
        if (etag == null) {
            boolean onlyFirst = operation instanceof StoreSet && operation.concurrency() == Concurrency.FIRST_WRITE;
            return onlyFirst ? NO_VERSION : ANY_VERSION;
        }
        try {
            // As with Dapr, 0 is never used and means no ETag.
            long version = Long.parseLong(etag);
            return version == 0 ? ANY_VERSION : Long.toString(version);
        } catch (NumberFormatException e) {
            throw new InvalidEtagException(operation.key(), etag, "a whole number", e);
        }
    }

    private static String ttl(StoreSet set, @Nullable Long defaultTtl) {
        Duration asked = set.ttl();
        if (asked == null) {
            return "true".equals(set.metadata().get(StoreSet.KEEP_EXPIRY))
                    ? ""
                    : seconds(defaultTtl == null ? 0 : defaultTtl);
        }
        // Rounded up, because 0 means that the value never expires.
        return seconds(asked.getSeconds() + (asked.getNano() > 0 ? 1 : 0));
    }

    private static String seconds(long seconds) {
        return Long.toString(Math.min(Math.max(seconds, 0), LONGEST_TTL_SECONDS));
    }
}
