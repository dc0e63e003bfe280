package dev.inlay.internal.endpoint;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.inlay.component.AppIdentity;
import dev.inlay.error.CommonError;
import dev.inlay.error.ComponentError;
import dev.inlay.error.ErrorCode;
import dev.inlay.error.ErrorDetail;
import dev.inlay.error.InlayException;
import dev.inlay.error.StateError;
import dev.inlay.internal.error.ErrorDetails;
import dev.inlay.internal.telemetry.Telemetry;
import dev.inlay.message.InvokeResponse;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Converts errors to responses: {@code {"errorCode", "message", "details"}}. Thread-safe. */
public final class ErrorResponses {

    private static final Logger LOG = LoggerFactory.getLogger(ErrorResponses.class);

    private static final String TYPE_PREFIX = "type.googleapis.com/google.rpc.";

    private final Map<String, String> runtimeMetadata;
    private final Telemetry telemetry;

    public ErrorResponses(AppIdentity app, Telemetry telemetry) {
        this.telemetry = telemetry;
        this.runtimeMetadata =
                Map.of(ErrorCode.Reason.APP_ID, app.appId(), ErrorCode.Reason.NAMESPACE, app.namespace());
    }

    public InvokeResponse of(Throwable error) {
        if (error instanceof InlayException known) {
            return of(known);
        }
        LOG.error("unexpected error in a call of the HTTP API", error);
        return of(InlayException.of(CommonError.INTERNAL, error.toString()));
    }

    private InvokeResponse of(InlayException error) {
        telemetry.errorReturned(error.code());
        // For a failed query, Dapr returns only the error of the component. Other errors quote it.
        ComponentError described = error.code() == StateError.QUERY ? ComponentError.causeOf(error) : null;
        return response(described == null ? error : described);
    }

    private InvokeResponse response(InlayException error) {
        List<ErrorDetail> details = ErrorDetails.of(error, runtimeMetadata);
        String message = message(error);
        byte[] body = Json.write(json -> {
            json.writeStartObject();
            json.writeStringField("errorCode", error.code().code());
            json.writeStringField("message", message);
            if (!details.isEmpty()) {
                json.writeArrayFieldStart("details");
                for (ErrorDetail detail : details) {
                    write(json, detail);
                }
                json.writeEndArray();
            }
            json.writeEndObject();
        });
        return Responses.json(error.httpStatus(), body);
    }

    /** Dapr returns the message of this error code as its Go library formats it. */
    private static String message(InlayException error) {
        String message = error.wireMessage();
        return error.code() == StateError.ILLEGAL_KEY ? goErrorText(message) : message;
    }

    private static String goErrorText(String message) {
        return "api error: code = InvalidArgument desc = " + message;
    }

    private static void write(JsonGenerator json, ErrorDetail detail) throws IOException {
        json.writeStartObject();
        switch (detail) {
            case ErrorDetail.Info info -> {
                json.writeStringField("@type", TYPE_PREFIX + "ErrorInfo");
                json.writeStringField("domain", info.domain());
                json.writeFieldName("metadata");
                Json.writeStrings(json, info.metadata());
                json.writeStringField("reason", info.reason());
            }
            case ErrorDetail.Resource resource -> {
                json.writeStringField("@type", TYPE_PREFIX + "ResourceInfo");
                json.writeStringField("description", resource.description());
                json.writeStringField("owner", resource.owner());
                json.writeStringField("resource_name", resource.name());
                json.writeStringField("resource_type", resource.type());
            }
            case ErrorDetail.BadField field -> {
                json.writeStringField("@type", TYPE_PREFIX + "BadRequest");
                json.writeArrayFieldStart("field_violations");
                json.writeStartObject();
                json.writeStringField("field", field.field());
                json.writeStringField("description", goErrorText(field.description()));
                json.writeEndObject();
                json.writeEndArray();
            }
            case ErrorDetail.Help help -> {
                json.writeStringField("@type", TYPE_PREFIX + "Help");
                json.writeArrayFieldStart("links");
                json.writeStartObject();
                json.writeStringField("description", help.description());
                json.writeStringField("url", help.url());
                json.writeEndObject();
                json.writeEndArray();
            }
        }
        json.writeEndObject();
    }
}
