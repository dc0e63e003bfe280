package dev.inlay.internal.network.api.grpc;

import com.google.protobuf.CodedInputStream;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * What the first bytes of a worker's reply say about its work item. Protobuf's libraries write fields in the order of their numbers.
 *
 * @param taskId only for an activity
 */
record ReplyBeginning(String instanceId, int taskId) {

    /** Field 1 with a length, and field 2 with a number. */
    private static final int INSTANCE_ID = 0x0a;

    private static final int TASK_ID = 0x10;

    /** Null if the bytes do not tell. */
    static @Nullable ReplyBeginning read(byte[] bytes) {
        CodedInputStream input = CodedInputStream.newInstance(bytes);
        try {
            if (input.readTag() != INSTANCE_ID) {
                return null;
            }
            String instanceId = input.readString();
            int next = input.readTag();
            return next == 0 ? null : new ReplyBeginning(instanceId, next == TASK_ID ? input.readInt32() : 0);
        } catch (IOException cutOff) {
            return null;
        }
    }
}
