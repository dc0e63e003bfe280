package dev.inlay.internal.job.store;

import com.google.protobuf.Any;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.WireFormat;
import dev.inlay.internal.schedule.FailedTrigger;
import dev.inlay.internal.schedule.JobData;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * What a list has of the data of a job.
 *
 * @param type the type of the data, or its beginning if it is very long
 * @param bytes the size of the data
 * @param data {@link JobData#NONE} if they have more than {@link FailedTrigger#MAX_LISTED_DATA} bytes
 */
public record ListedData(String type, int bytes, JobData data) {

    public static final ListedData NONE = new ListedData("", 0, JobData.NONE);

    /** How much of a serialized {@link Any} a store reads for a list: the data and their type. */
    public static final int START = FailedTrigger.MAX_LISTED_DATA + 2048;

    public static ListedData of(JobData data) {
        int size = data.value().length;
        return new ListedData(data.type(), size, size > FailedTrigger.MAX_LISTED_DATA ? JobData.NONE : data);
    }

    /** @param start the first bytes of an {@link Any} of this length; null for none */
    public static ListedData of(byte @Nullable [] start, int length) {
        if (start == null || start.length == 0) {
            return new ListedData("", length, JobData.NONE);
        }
        String type = "";
        try {
            CodedInputStream in = CodedInputStream.newInstance(start);
            int tag = in.readTag();
            if (WireFormat.getTagFieldNumber(tag) == Any.TYPE_URL_FIELD_NUMBER) {
                int size = in.readRawVarint32();
                int offset = in.getTotalBytesRead();
                type = new String(
                        start, offset, Math.max(0, Math.min(size, start.length - offset)), StandardCharsets.UTF_8);
                in.skipRawBytes(size);
                tag = in.readTag();
            }
            int size = WireFormat.getTagFieldNumber(tag) == Any.VALUE_FIELD_NUMBER ? in.readRawVarint32() : 0;
            return new ListedData(
                    type,
                    size,
                    size > FailedTrigger.MAX_LISTED_DATA ? JobData.NONE : new JobData(type, in.readRawBytes(size)));
        } catch (IOException longType) {
            return new ListedData(type, length, JobData.NONE);
        }
    }
}
