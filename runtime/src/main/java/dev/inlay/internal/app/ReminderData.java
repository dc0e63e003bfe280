package dev.inlay.internal.app;

import com.google.protobuf.Any;
import com.google.protobuf.ByteString;
import com.google.protobuf.BytesValue;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.StructProto;
import com.google.protobuf.TypeRegistry;
import com.google.protobuf.UnknownFieldSet;
import com.google.protobuf.UnsafeByteOperations;
import com.google.protobuf.WrappersProto;
import com.google.protobuf.util.JsonFormat;
import dev.inlay.internal.schedule.JobData;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Converts the data of reminders and timers, which are JSON documents, to and from Dapr's form: a {@code BytesValue} with the document. */
public final class ReminderData {

    /** The type of data that contain a document or other bytes. */
    static final String BYTES = "type.googleapis.com/google.protobuf.BytesValue";

    /** A field that {@code BytesValue} does not have, so other readers skip it. */
    private static final int CONTEXT_FIELD = 1000;

    private static final int DECLARED_FIELD = 1001;

    /** The data of a reminder that a declaration has created. They count as none, and no API can create them. */
    public static final JobData DECLARED = withField(
            new byte[0],
            DECLARED_FIELD,
            UnknownFieldSet.Field.newBuilder().addVarint(1).build());

    private ReminderData() {}

    /** Data with a JSON document and the stored context of their creator. Both may be empty. */
    public static JobData ofJson(byte[] document, String context) {
        if (context.isEmpty()) {
            return ofJson(document);
        }
        UnknownFieldSet.Field field = UnknownFieldSet.Field.newBuilder()
                .addLengthDelimited(ByteString.copyFromUtf8(context))
                .build();
        return withField(document, CONTEXT_FIELD, field);
    }

    private static JobData withField(byte[] document, int number, UnknownFieldSet.Field field) {
        ByteString value = document.length == 0 ? ByteString.copyFromUtf8("null") : ByteString.copyFrom(document);
        // Appended, because setUnknownFields of this builder has another signature in protobuf 4.
        ByteString unknown =
                UnknownFieldSet.newBuilder().addField(number, field).build().toByteString();
        return new JobData(
                BYTES, BytesValue.of(value).toByteString().concat(unknown).toByteArray());
    }

    /** The stored context; empty if the data have none. */
    public static String context(JobData data) {
        try {
            List<ByteString> found = data.type().equals(BYTES)
                    ? UnknownFieldSet.parseFrom(data.value())
                            .getField(CONTEXT_FIELD)
                            .getLengthDelimitedList()
                    : List.of();
            return found.isEmpty() ? "" : found.get(0).toStringUtf8();
        } catch (InvalidProtocolBufferException ofAnotherWriter) {
            return "";
        }
    }

    /** Data with a JSON document; none if it is empty. */
    public static JobData ofJson(byte[] document) {
        return document.length == 0
                ? JobData.NONE
                : new JobData(
                        BYTES,
                        BytesValue.of(UnsafeByteOperations.unsafeWrap(document)).toByteArray());
    }

    /** Whether the method of the reminder or timer gets no data. */
    public static boolean isEmpty(JobData data) {
        return !data.isPresent() || data.equals(DECLARED);
    }

    /**
     * The JSON document; empty if there are no data.
     *
     * @throws IllegalArgumentException if the data contain an unknown message
     */
    public static byte[] toJson(JobData data) {
        if (isEmpty(data)) {
            return new byte[0];
        }
        try {
            return data.type().equals(BYTES)
                    ? BytesValue.parseFrom(data.value()).getValue().toByteArray()
                    : Printer.INSTANCE
                            .print(Any.newBuilder()
                                    .setTypeUrl(data.type())
                                    .setValue(UnsafeByteOperations.unsafeWrap(data.value())))
                            .getBytes(StandardCharsets.UTF_8);
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalArgumentException("data of type '" + data.type() + "' cannot be converted to JSON", e);
        }
    }

    /** Loaded only for data that were created elsewhere. */
    private static final class Printer {
        static final JsonFormat.Printer INSTANCE = JsonFormat.printer()
                .usingTypeRegistry(TypeRegistry.newBuilder()
                        .add(WrappersProto.getDescriptor().getMessageTypes())
                        .add(StructProto.getDescriptor().getMessageTypes())
                        .build())
                .omittingInsignificantWhitespace();
    }
}
