package dev.inlay.internal.network.api.grpc;

import com.google.protobuf.Any;
import com.google.protobuf.Message;
import com.google.rpc.BadRequest;
import com.google.rpc.ErrorInfo;
import com.google.rpc.Help;
import com.google.rpc.ResourceInfo;
import com.google.rpc.Status;
import dev.inlay.component.AppIdentity;
import dev.inlay.error.CommonError;
import dev.inlay.error.ComponentError;
import dev.inlay.error.ErrorCode;
import dev.inlay.error.ErrorCode.Category;
import dev.inlay.error.ErrorDetail;
import dev.inlay.error.InlayException;
import dev.inlay.internal.error.ErrorDetails;
import dev.inlay.internal.telemetry.Telemetry;
import io.grpc.StatusRuntimeException;
import io.grpc.protobuf.StatusProto;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Converts errors to gRPC statuses. Error details are in {@code grpc-status-details-bin}. Thread-safe. */
final class GrpcErrors {

    private static final Logger LOG = LoggerFactory.getLogger(GrpcApiServer.class);

    static final String DOMAIN = "dapr.io";

    /** The building blocks whose errors without details have their code as the reason. */
    private static final Set<Category> CODE_AS_REASON =
            Set.of(Category.STATE, Category.BINDING, Category.CONFIGURATION);

    private final Map<String, String> runtimeMetadata;
    private final Telemetry telemetry;

    GrpcErrors(AppIdentity app, Telemetry telemetry) {
        this.telemetry = telemetry;
        this.runtimeMetadata =
                Map.of(ErrorCode.Reason.APP_ID, app.appId(), ErrorCode.Reason.NAMESPACE, app.namespaceOrDefault());
    }

    StatusRuntimeException of(Throwable error) {
        if (error instanceof StatusRuntimeException ready) {
            return ready;
        } else if (error instanceof InlayException known) {
            return of(known);
        }
        LOG.error("unexpected error in a call of the gRPC API", error);
        return of(InlayException.of(CommonError.INTERNAL, error.toString()));
    }

    private StatusRuntimeException of(InlayException error) {
        telemetry.errorReturned(error.code());
        ComponentError described = ComponentError.causeOf(error);
        return status(described == null ? error : described);
    }

    private StatusRuntimeException status(InlayException error) {
        Status.Builder status =
                Status.newBuilder().setCode(error.grpcStatus().number()).setMessage(error.wireMessage());
        details(error).forEach(detail -> status.addDetails(Any.pack(detail)));
        return StatusProto.toStatusRuntimeException(status.build());
    }

    private List<Message> details(InlayException error) {
        ErrorCode code = error.code();
        // Over gRPC, only the errors of jobs contain metadata about the runtime.
        boolean includesMetadata = code.category() == Category.JOB;
        List<Message> messages = new ArrayList<>();
        boolean hasReason = false;
        for (ErrorDetail detail : ErrorDetails.of(error, runtimeMetadata)) {
            hasReason |= detail instanceof ErrorDetail.Info;
            messages.add(message(detail, includesMetadata || error.details().contains(detail)));
        }
        if (!hasReason && CODE_AS_REASON.contains(code.category())) {
            messages.add(ErrorInfo.newBuilder()
                    .setReason(code.code())
                    .setDomain(DOMAIN)
                    .build());
        }
        return messages;
    }

    private static Message message(ErrorDetail detail, boolean includesMetadata) {
        return switch (detail) {
            case ErrorDetail.Info info -> {
                ErrorInfo.Builder message =
                        ErrorInfo.newBuilder().setReason(info.reason()).setDomain(info.domain());
                Map<String, String> metadata = info.metadata();
                yield metadata == null || !includesMetadata
                        ? message.build()
                        : message.putAllMetadata(metadata).build();
            }
            case ErrorDetail.Resource resource ->
                ResourceInfo.newBuilder()
                        .setResourceType(resource.type())
                        .setResourceName(resource.name())
                        .setOwner(resource.owner())
                        .setDescription(resource.description())
                        .build();
            case ErrorDetail.Help help ->
                Help.newBuilder()
                        .addLinks(Help.Link.newBuilder().setUrl(help.url()).setDescription(help.description()))
                        .build();
            case ErrorDetail.BadField field ->
                BadRequest.newBuilder()
                        .addFieldViolations(BadRequest.FieldViolation.newBuilder()
                                .setField(field.field())
                                .setDescription(field.description()))
                        .build();
        };
    }
}
