package dev.inlay.internal.schedule;

import java.util.Arrays;

/**
 * The data that a job delivers.
 *
 * @param type the type URL of the message that the bytes contain; empty for plain bytes, as Dapr's SDKs send them
 * @param value the bytes; they are not copied and must not change
 */
public record JobData(String type, byte[] value) {

    public static final JobData NONE = new JobData("", new byte[0]);

    public boolean isPresent() {
        return !type.isEmpty() || value.length > 0;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof JobData data && type.equals(data.type) && Arrays.equals(value, data.value);
    }

    @Override
    public int hashCode() {
        return 31 * type.hashCode() + Arrays.hashCode(value);
    }

    /** Without the value, which may be secret. */
    @Override
    public String toString() {
        return "JobData[" + type + ", " + value.length + " bytes]";
    }
}
