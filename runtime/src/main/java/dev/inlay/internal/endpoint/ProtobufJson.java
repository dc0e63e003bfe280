package dev.inlay.internal.endpoint;

import com.google.protobuf.StructProto;
import com.google.protobuf.WrappersProto;
import com.google.protobuf.util.JsonFormat;

/** Protobuf's JSON form, as Dapr's HTTP API has it. */
public final class ProtobufJson {

    /** The types that a field of the type {@code Any} may hold. */
    public static final JsonFormat.TypeRegistry TYPES = JsonFormat.TypeRegistry.newBuilder()
            .add(StructProto.getDescriptor().getMessageTypes())
            .add(WrappersProto.getDescriptor().getMessageTypes())
            .build();

    public static final JsonFormat.Printer PRINTER =
            JsonFormat.printer().omittingInsignificantWhitespace().usingTypeRegistry(TYPES);

    private ProtobufJson() {}
}
