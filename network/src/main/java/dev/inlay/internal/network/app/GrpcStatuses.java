package dev.inlay.internal.network.app;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.rpc.Status;
import dev.inlay.message.GrpcOutcome;
import io.grpc.Metadata;
import java.util.List;

/** Converts gRPC statuses into {@link GrpcOutcome}s. */
final class GrpcStatuses {

    /** The trailer that carries the {@code google.rpc.Status} with its details. */
    private static final Metadata.Key<byte[]> DETAILS =
            Metadata.Key.of("grpc-status-details-bin", Metadata.BINARY_BYTE_MARSHALLER);

    private GrpcStatuses() {}

    static GrpcOutcome outcome(io.grpc.Status status, Metadata trailers) {
        String message = status.getDescription() == null ? "" : status.getDescription();
        return new GrpcOutcome(status.getCode().value(), message, details(trailers));
    }

    private static List<GrpcOutcome.Detail> details(Metadata trailers) {
        byte[] bytes = trailers.get(DETAILS);
        if (bytes == null) {
            return List.of();
        }
        try {
            return Status.parseFrom(bytes).getDetailsList().stream()
                    .map(detail -> new GrpcOutcome.Detail(
                            detail.getTypeUrl(), detail.getValue().toByteArray()))
                    .toList();
        } catch (InvalidProtocolBufferException e) {
            return List.of(); // ignore unreadable details
        }
    }
}
