package dev.inlay.component.redis.internal;

import com.google.protobuf.Any;
import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Parser;
import com.google.protobuf.UnsafeByteOperations;
import dev.inlay.internal.job.model.JobKeys;
import dev.inlay.internal.job.model.Trigger;
import dev.inlay.internal.job.store.StoreException;
import dev.inlay.internal.schedule.Progress;
import dev.inlay.protocol.internal.scheduler.NamedJob;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A job as {@code jobs.lua} returns it; see {@link JobEncoding}. Methods fail with {@link StoreException} if it is damaged.
 *
 * @param at its time in its queue
 * @param data as much as was requested; null if it has none
 */
record RedisJob(
        String key, String at, ByteString body, @Nullable ByteString data) {

    /** Reads the rest of a reply. */
    static List<RedisJob> allOf(ScriptReply reply) {
        List<RedisJob> jobs = new ArrayList<>();
        while (reply.hasNext()) {
            jobs.add(next(reply));
        }
        return jobs;
    }

    static RedisJob next(ScriptReply reply) {
        String key = reply.text();
        String at = reply.text();
        ByteString body = UnsafeByteOperations.unsafeWrap(reply.bytes());
        boolean hasData = reply.flag();
        ByteString data = UnsafeByteOperations.unsafeWrap(reply.bytes());
        return new RedisJob(key, at, body, hasData ? data : null);
    }

    static Any parseData(ByteString data) {
        return parse(Any.parser(), data, "the data");
    }

    private static <T> T parse(Parser<T> parser, ByteString bytes, String part) {
        try {
            return parser.parseFrom(bytes);
        } catch (InvalidProtocolBufferException e) {
            throw new StoreException(new InvalidProtocolBufferException(part + " of a job cannot be read", e), false);
        }
    }

    private NamedJob definition() {
        return parse(NamedJob.parser(), body.substring(JobEncoding.HEAD), "the definition");
    }

    /** With its data. */
    NamedJob job() {
        NamedJob.Builder job = definition().toBuilder();
        if (data != null) {
            job.getJobBuilder().setData(parseData(data));
        }
        return job.build();
    }

    Trigger trigger() {
        NamedJob job = definition();
        String head = body.substring(0, JobEncoding.HEAD).toStringUtf8();
        return new Trigger(
                key,
                HexFormat.fromHexDigitsToLong(head, 0, 16),
                JobKeys.target(job.getMetadata()),
                new Progress(
                        JobEncoding.time(head.substring(48, 64)),
                        JobEncoding.time(head.substring(32, 48)),
                        HexFormat.fromHexDigits(head, 16, 24),
                        HexFormat.fromHexDigits(head, 24, 32)),
                job,
                HexFormat.fromHexDigits(head, 64, 72));
    }

    /** What it counts for in a list. */
    long bytes() {
        return 200L + body.size() - JobEncoding.HEAD + (data == null ? 0 : data.size());
    }
}
