package dev.inlay.job.internal.store;

import com.google.protobuf.Any;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.WireFormat;
import dev.inlay.job.internal.trigger.JobKeys;
import dev.inlay.job.internal.trigger.Trigger;
import dev.inlay.job.remote.internal.ExtraFields;
import dev.inlay.protocol.internal.scheduler.NamedJob;
import dev.inlay.scheduler.FailedTrigger;
import dev.inlay.scheduler.JobData;
import java.io.IOException;
import java.time.Instant;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/**
 * How each store keeps a trigger whose attempts are used up: as a job that is triggered once, in the queue of failed ones, where it is
 * ordered by the time of the failure. It has the trigger's data, creation and due time, a new generation, no triggers, and one more
 * failure.
 *
 * <p>Its id is the generation of the trigger, so that it replaces an earlier failure of the same registration. While that one is being
 * retried, the next number is taken. A retry that fails again keeps its key.
 */
public final class FailedJobs {

    /** The id is the end of the key. */
    public static final int ID_LENGTH = 16;

    /** The data that are listed, and their type. */
    public static final int DATA_START = FailedTrigger.MAX_LISTED_DATA + 512;

    private FailedJobs() {}

    /** What the keys of the failed triggers of a job's application start with. */
    public static String prefixOf(NamedJob job) {
        return JobKeys.failedOf(
                job.getMetadata().getNamespace(), job.getMetadata().getAppId());
    }

    /** The key under which a trigger is kept. */
    public static String key(Trigger trigger, long id) {
        return JobKeys.isFailed(trigger.key())
                ? trigger.key()
                : prefixOf(trigger.job()) + HexFormat.of().toHexDigits(id);
    }

    /** The job that is kept, without data. */
    public static NamedJob definition(Trigger trigger, String reason) {
        NamedJob.Builder once = trigger.job().toBuilder().setUnknownFields(ExtraFields.reason(reason));
        once.getJobBuilder().clearSchedule().clearTtl().clearRepeats().setDueTime("0s");
        return once.build();
    }

    /**
     * A kept trigger as it is listed.
     *
     * @param dataStart the first {@link #DATA_START} bytes of its serialized data; null for none
     */
    public static FailedTrigger listed(Trigger kept, Instant failed, byte @Nullable [] dataStart) {
        NamedJob job = kept.job();
        ListedData data = ListedData.of(dataStart, kept.dataBytes());
        return new FailedTrigger(
                kept.key().substring(kept.key().length() - ID_LENGTH),
                JobKeys.jobKey(job.getName(), job.getMetadata()),
                kept.progress().due(),
                failed,
                kept.progress().failures(),
                ExtraFields.reasonOf(job),
                data.bytes(),
                data.data());
    }

    private record ListedData(int bytes, JobData data) {

        /** @param start the first bytes of an {@link Any} of this length */
        static ListedData of(byte @Nullable [] start, int length) {
            if (start == null || start.length == 0) {
                return new ListedData(length, JobData.NONE);
            }
            try {
                CodedInputStream in = CodedInputStream.newInstance(start);
                String type = "";
                int tag = in.readTag();
                if (WireFormat.getTagFieldNumber(tag) == Any.TYPE_URL_FIELD_NUMBER) {
                    type = in.readString();
                    tag = in.readTag();
                }
                int size = WireFormat.getTagFieldNumber(tag) == Any.VALUE_FIELD_NUMBER ? in.readRawVarint32() : 0;
                return new ListedData(
                        size,
                        size > FailedTrigger.MAX_LISTED_DATA ? JobData.NONE : new JobData(type, in.readRawBytes(size)));
            } catch (IOException longType) {
                return new ListedData(length, JobData.NONE);
            }
        }
    }
}
