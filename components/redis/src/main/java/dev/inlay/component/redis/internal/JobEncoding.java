package dev.inlay.component.redis.internal;

import com.google.protobuf.Any;
import com.google.protobuf.ByteString;
import dev.inlay.internal.job.model.Micros;
import dev.inlay.internal.job.model.Trigger;
import dev.inlay.internal.schedule.Progress;
import java.time.Instant;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/**
 * How Redis has a job. Numbers are hexadecimal digits of a fixed length, which {@code jobs.lua} sorts, compares and copies without
 * converting them. The body of a job has, with their lengths: generation (16), triggers (8), failures (8), due time (16), creation (16),
 * size of the data (8), and the job without data in protobuf.
 */
final class JobEncoding {

    /** Where the protobuf begins in a body. */
    static final int HEAD = 72;

    private static final HexFormat HEX = HexFormat.of();

    private JobEncoding() {}

    /** Digits that sort as the times do. */
    static String time(Instant time) {
        return HEX.toHexDigits(Micros.of(time) ^ Long.MIN_VALUE);
    }

    static Instant time(String digits) {
        return Micros.toInstant(HexFormat.fromHexDigitsToLong(digits) ^ Long.MIN_VALUE);
    }

    /** Reads digits that sort the latest time first, as the failed triggers of releases up to 29c4e4d7 have them. */
    static Instant invertedTime(String digits) {
        return Micros.toInstant(HexFormat.fromHexDigitsToLong(digits) ^ Long.MAX_VALUE);
    }

    /** The beginning of a body, which differs for each attempt. */
    static String identity(long generation, int triggered, int failures) {
        return HEX.toHexDigits(generation) + HEX.toHexDigits(triggered) + HEX.toHexDigits(failures);
    }

    static String identity(Trigger trigger) {
        return identity(
                trigger.generation(),
                trigger.progress().triggered(),
                trigger.progress().failures());
    }

    /** The part of a body that changes after an attempt. */
    static String progress(long generation, Progress progress) {
        return identity(generation, progress.triggered(), progress.failures()) + time(progress.due());
    }

    static byte[] body(Trigger first, @Nullable Any data) {
        String head = progress(first.generation(), first.progress())
                + time(first.progress().created())
                + HEX.toHexDigits(data == null ? 0 : data.getSerializedSize());
        return ByteString.copyFromUtf8(head).concat(first.job().toByteString()).toByteArray();
    }
}
