package dev.inlay.internal.peer;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Parser;
import java.util.Arrays;

/**
 * A request or response of an actor outside gRPC. As bytes, it has its tag and then its content.
 *
 * @param tag of a request, {@link #INVOKE}, {@link #REMIND} or {@link #STREAM}; of a response, the code of its gRPC status
 * @param content a message of the internal protocol, or the text of a failure
 */
record ActorMessage(int tag, byte[] content) {

    static final int INVOKE = 0;
    static final int REMIND = 1;
    static final int STREAM = 2;
    static final int OK = 0;

    byte[] write() {
        byte[] bytes = new byte[1 + content.length];
        bytes[0] = (byte) tag;
        System.arraycopy(content, 0, bytes, 1, content.length);
        return bytes;
    }

    static ActorMessage read(byte[] bytes) {
        return new ActorMessage(bytes[0], Arrays.copyOfRange(bytes, 1, bytes.length));
    }

    <T> T parse(Parser<T> parser) {
        try {
            return parser.parseFrom(content);
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalArgumentException("the message of another instance cannot be read: " + e.getMessage(), e);
        }
    }
}
