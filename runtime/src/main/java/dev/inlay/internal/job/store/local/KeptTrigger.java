package dev.inlay.internal.job.store.local;

import dev.inlay.codec.JsonCodec;
import dev.inlay.internal.format.NewerFormatException;
import dev.inlay.internal.job.store.FailedJobs;
import dev.inlay.internal.job.store.FailureReport;
import dev.inlay.internal.job.store.ListedData;
import dev.inlay.internal.schedule.FailedTrigger;
import dev.inlay.internal.schedule.JobSpec;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.HexFormat;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A trigger whose attempts are used up.
 *
 * @param job its job, with the due time and the attempts of this trigger
 * @param method see {@link FailedJobs#methodOf}
 * @param reason see {@link FailureReport#text}
 * @param isRetried whether it is being delivered again, and therefore not listed
 */
record KeptTrigger(String id, StoredJob job, String method, Instant failed, String reason, boolean isRetried) {

    /** The JSON document. It has the version of jobs. Releases up to 29c4e4d7 have stored no method. */
    record Document(
            String id, JobDocument job, @Nullable String method, Instant failed, String reason, boolean retried) {}

    /** The same for the triggers of one registration of a job that are due in one hour. */
    static String idOf(StoredJob stored) {
        JobSpec job = stored.job();
        String registration = stored.created() + " " + job.data().hashCode() + " " + StateJobStorage.name(job.key());
        UUID hash = UUID.nameUUIDFromBytes(registration.getBytes(StandardCharsets.UTF_8));
        return FailedJobs.id(
                job.key().name(),
                hash.getLeastSignificantBits() + FailedJobs.offsetOf(job.schedule(), stored.created(), stored.due()));
    }

    KeptTrigger withNextId() {
        String next = FailedJobs.id(job.job().key().name(), HexFormat.fromHexDigitsToLong(id) + 1);
        return new KeptTrigger(next, job, method, failed, reason, isRetried);
    }

    KeptTrigger retried() {
        return new KeptTrigger(id, job, method, failed, reason, true);
    }

    /** A job that is due at once, and only once. */
    JobProgress asRetry(Instant now) {
        JobSpec original = job.job();
        JobSpec once = new JobSpec(original.key(), null, "0s", null, null, original.data(), original.failurePolicy());
        return new JobProgress(new StoredJob(once, job.created(), job.due(), 0, 0), now);
    }

    long bytes() {
        return LocalLimits.sizeOf(job.job()) + reason.length();
    }

    FailedTrigger listed() {
        ListedData data = ListedData.of(job.job().data());
        return new FailedTrigger(
                id,
                job.job().key(),
                job.due(),
                failed,
                job.attempts(),
                FailureReport.parse(reason).reason(),
                data.bytes(),
                data.data());
    }

    byte[] encode() {
        return JsonCodec.standard().encode(new Document(id, JobDocument.of(job), method, failed, reason, isRetried));
    }

    /** As {@link JobDocument#decode}. */
    static KeptTrigger decode(String key, byte[] json) {
        NewerFormatException.checkDocument(
                "the failed trigger with the key '" + key + "'",
                JsonCodec.standard().decode(json, Object.class),
                JobDocument.VERSION);
        Document document = Objects.requireNonNull(JsonCodec.standard().decode(json, Document.class));
        StoredJob job = document.job().stored();
        return new KeptTrigger(
                Objects.requireNonNull(document.id(), "it has no id"),
                job,
                Objects.requireNonNullElse(
                        document.method(), FailedJobs.methodOf(job.job().key())),
                Objects.requireNonNull(document.failed(), "it has no time"),
                Objects.requireNonNull(document.reason(), "it has no reason"),
                document.retried());
    }
}
