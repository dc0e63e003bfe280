package dev.inlay.app;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;

/** Converts between Inlay's class for a message and that of {@code dapr-sdk-autogen}, which released methods take and return. */
final class SdkMessages {

    private SdkMessages() {}

    /** The same message in the class of the parser. It is an {@code Object}, so that the JVM verifies a caller without loading its class. */
    static <T> T convert(Object message, Parser<T> parser) {
        try {
            return parser.parseFrom(((MessageLite) message).toByteString());
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalArgumentException(
                    "not a message of the same type: " + message.getClass().getName(), e);
        }
    }
}
