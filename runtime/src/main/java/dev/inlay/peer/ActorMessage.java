package dev.inlay.peer;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Parser;
import dev.inlay.peer.internal.ActorCallEncoding.Cipher;
import java.util.Arrays;

/**
 * A request or response of an actor outside gRPC. As bytes, it has its tag, then 1 if its content is encrypted or else 0, then the content.
 *
 * @param tag of a request, {@link #INVOKE} or {@link #REMIND}; of a response, the code of its gRPC status
 * @param content a message of the internal protocol, or the text of a failure
 */
record ActorMessage(int tag, byte[] content) {

    static final int INVOKE = 0;
    static final int REMIND = 1;
    static final int OK = 0;

    private static final int HEADER_BYTES = 2;

    byte[] write(Cipher cipher) {
        byte[] stored = cipher.encrypts() ? cipher.encrypt(content) : content;
        byte[] bytes = new byte[HEADER_BYTES + stored.length];
        bytes[0] = (byte) tag;
        bytes[1] = (byte) (cipher.encrypts() ? 1 : 0);
        System.arraycopy(stored, 0, bytes, HEADER_BYTES, stored.length);
        return bytes;
    }

    static ActorMessage read(byte[] bytes, Cipher cipher) {
        byte[] stored = Arrays.copyOfRange(bytes, HEADER_BYTES, bytes.length);
        return new ActorMessage(bytes[0], bytes[1] == 0 ? stored : cipher.decrypt(stored));
    }

    <T> T parse(Parser<T> parser) {
        try {
            return parser.parseFrom(content);
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalArgumentException("the message of another instance cannot be read: " + e.getMessage(), e);
        }
    }
}
