package dev.inlay.component.pluggable.internal;

import com.google.protobuf.Any;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.rpc.BadRequest;
import com.google.rpc.Code;
import com.google.rpc.ErrorInfo;
import com.google.rpc.Status;
import dev.inlay.error.ComponentError;
import dev.inlay.error.ErrorCode.GrpcStatus;
import dev.inlay.error.ErrorDetail;
import dev.inlay.message.GrpcOutcome;
import dev.inlay.state.Concurrency;
import dev.inlay.state.EtagMismatchException;
import dev.inlay.state.InvalidEtagException;
import dev.inlay.state.StoreOperation;
import io.grpc.protobuf.StatusProto;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** What a state store means by a status of gRPC with details. */
final class StateFailures {

    /** The field that a component names when it refuses an ETag. */
    private static final String ETAG = "etag";

    /** What a component tells when a bulk delete found fewer keys than it was to delete. */
    private static final String DELETED_KEYS = "affected";

    /** The metadata of an error that its component describes completely. */
    private static final String IS_DESCRIBED = "kit_error";

    private static final String HTTP_STATUS = "http_code";
    private static final String CODE = "tag";

    private StateFailures() {}

    /** The error that the component has described completely, as Dapr's Go library does; else the failure itself. */
    static Throwable of(Throwable failure) {
        Status status = status(failure);
        ErrorInfo info = status == null ? null : onlyDetail(status, ErrorInfo.class);
        if (status == null
                || info == null
                || !info.getMetadataOrDefault(IS_DESCRIBED, "").equals("true")) {
            return failure;
        }
        String httpStatus = info.getMetadataOrDefault(HTTP_STATUS, "");
        if (!httpStatus.matches("[2-5]\\d\\d")) {
            return failure;
        }
        return new ComponentError(
                info.getMetadataOrDefault(CODE, ""),
                Integer.parseInt(httpStatus),
                grpcStatus(status.getCode()),
                GrpcOutcome.name(status.getCode()),
                status.getMessage(),
                new ErrorDetail.Info(info.getDomain(), info.getReason(), null),
                failure);
    }

    private static GrpcStatus grpcStatus(int code) {
        return Arrays.stream(GrpcStatus.values())
                .filter(status -> status.number() == code)
                .findFirst()
                .orElse(GrpcStatus.UNKNOWN);
    }

    /** The failure of a write, a delete or a transaction: refused ETags are told apart from all other failures. */
    static Throwable of(Throwable failure, List<? extends StoreOperation> operations) {
        Status status = status(failure);
        if (status == null || refusedEtag(status) == null) {
            return failure;
        }
        List<? extends StoreOperation> conditional = operations.stream()
                .filter(operation -> operation.etag() != null || operation.concurrency() == Concurrency.FIRST_WRITE)
                .toList();
        // Of a transaction the component does not say which ETag it refused.
        String keys = conditional.stream().map(StoreOperation::key).collect(Collectors.joining(" or "));
        String etag = conditional.size() == 1 ? conditional.get(0).etag() : null;
        if (status.getCode() == Code.FAILED_PRECONDITION_VALUE) {
            return new EtagMismatchException(keys, etag, failure);
        }
        return status.getCode() == Code.INVALID_ARGUMENT_VALUE
                ? new InvalidEtagException(keys, etag == null ? "" : etag, String.valueOf(refusedEtag(status)), failure)
                : failure;
    }

    /** Whether a bulk delete failed only because some keys had no value. */
    static boolean isOfAbsentKeys(Throwable failure) {
        Status status = status(failure);
        ErrorInfo info = status == null ? null : onlyDetail(status, ErrorInfo.class);
        return info != null && info.containsMetadata(DELETED_KEYS);
    }

    private static @Nullable String refusedEtag(Status status) {
        BadRequest request = onlyDetail(status, BadRequest.class);
        return request != null
                        && request.getFieldViolationsCount() == 1
                        && request.getFieldViolations(0).getField().equals(ETAG)
                ? request.getFieldViolations(0).getDescription()
                : null;
    }

    private static @Nullable Status status(Throwable failure) {
        return StatusProto.fromThrowable(failure);
    }

    private static <T extends Message> @Nullable T onlyDetail(Status status, Class<T> type) {
        Any detail = status.getDetailsCount() == 1 ? status.getDetails(0) : null;
        try {
            return detail != null && detail.is(type) ? detail.unpack(type) : null;
        } catch (InvalidProtocolBufferException e) {
            return null;
        }
    }
}
