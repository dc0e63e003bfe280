package dev.inlay.internal.app;

import com.google.protobuf.Any;
import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.util.JsonFormat;
import com.google.rpc.ErrorDetailsProto;
import dev.inlay.codec.JsonCodec;
import dev.inlay.codec.TypeRef;
import dev.inlay.message.GrpcOutcome;
import dev.inlay.message.InvokeResponse;
import dev.inlay.message.MessageBody;
import dev.inlay.message.MessageHeaders;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Converts the outcome of a gRPC call into the HTTP response that Dapr sends: the status from its table and, if the
 * call failed, the {@code google.rpc.Status} as a JSON body.
 */
public final class GrpcHttpMapping {

    private static final JsonFormat.Printer PRINTER = JsonFormat.printer()
            .usingTypeRegistry(JsonFormat.TypeRegistry.newBuilder()
                    .add(ErrorDetailsProto.getDescriptor().getMessageTypes())
                    .build());
    private static final TypeRef<Map<String, Object>> FIELDS = new TypeRef<>() {};

    private GrpcHttpMapping() {}

    /** Creates the response. The given body is ignored if the call failed. */
    public static InvokeResponse toHttpResponse(
            GrpcOutcome outcome, MessageHeaders headers, MessageBody body, JsonCodec json) {
        if (outcome.isOk()) {
            return new InvokeResponse(outcome.httpStatus(), headers, body, outcome);
        }
        MessageHeaders described =
                headers.toBuilder().set("content-type", "application/json").build();
        return new InvokeResponse(
                outcome.httpStatus(), described, MessageBody.of(json.encode(describe(outcome, json))), outcome);
    }

    private static Map<String, Object> describe(GrpcOutcome outcome, JsonCodec json) {
        Map<String, Object> status = new LinkedHashMap<>();
        status.put("code", outcome.code());
        if (!outcome.message().isEmpty()) {
            status.put("message", outcome.message());
        }
        List<Map<String, Object>> details =
                outcome.details().stream().map(detail -> describe(detail, json)).toList();
        if (!details.isEmpty()) {
            status.put("details", details);
        }
        return status;
    }

    /**
     * The fields of an error detail. Types other than gRPC's own have no known schema, so only their bytes are
     * included.
     */
    private static Map<String, Object> describe(GrpcOutcome.Detail detail, JsonCodec json) {
        Any message = Any.newBuilder()
                .setTypeUrl(detail.type())
                .setValue(ByteString.copyFrom(detail.value()))
                .build();
        try {
            Map<String, Object> fields =
                    json.decode(PRINTER.print(message).getBytes(StandardCharsets.UTF_8), FIELDS.type());
            return fields == null ? Map.of() : fields;
        } catch (InvalidProtocolBufferException e) {
            Map<String, Object> bytes = new LinkedHashMap<>();
            bytes.put("@type", detail.type());
            bytes.put("value", detail.value());
            return bytes;
        }
    }
}
