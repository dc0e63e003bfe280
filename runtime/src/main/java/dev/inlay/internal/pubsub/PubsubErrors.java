package dev.inlay.internal.pubsub;

import dev.inlay.error.ErrorDetail;
import dev.inlay.error.InlayException;
import dev.inlay.error.PubsubError;
import dev.inlay.internal.component.Outages;
import dev.inlay.internal.support.ErrorMessages;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Creates the errors of publish/subscribe with the details that Dapr sends. */
public final class PubsubErrors {

    private PubsubErrors() {}

    /** @param metadata that of the request, which the error repeats */
    static InlayException of(
            PubsubError code, String text, String pubsub, Map<String, String> metadata, @Nullable Throwable cause) {
        return of(code, Objects.requireNonNull(code.reason()).text(), text, pubsub, metadata, cause);
    }

    private static InlayException of(
            PubsubError code,
            String reason,
            String text,
            String pubsub,
            Map<String, String> metadata,
            @Nullable Throwable cause) {
        ErrorDetail info = new ErrorDetail.Info(reason, metadata);
        List<ErrorDetail> details = code == PubsubError.NOT_FOUND
                ? List.of(info)
                : List.of(new ErrorDetail.Resource("pubsub", pubsub, "", text), info);
        return code == PubsubError.PUBLISH && cause != null && Outages.caused(cause)
                ? new BrokerUnavailableException(text, cause, details)
                : new InlayException(code, text, cause, details);
    }

    private static final class BrokerUnavailableException extends InlayException {

        BrokerUnavailableException(String text, Throwable cause, List<ErrorDetail> details) {
            super(PubsubError.PUBLISH, text, cause, details);
        }

        @Override
        public boolean isRetryable() {
            return true;
        }
    }

    static InlayException forbidden(String pubsub, String topic, String appId) {
        String text = PubsubError.FORBIDDEN.text(topic, appId);
        return of(PubsubError.FORBIDDEN, text, pubsub, Map.of("topic", topic, "error", text), null);
    }

    static InlayException notPublished(String pubsub, String topic, Throwable cause) {
        String reason = ErrorMessages.of(cause);
        return of(
                PubsubError.PUBLISH,
                PubsubError.PUBLISH.text(topic, pubsub, reason),
                pubsub,
                Map.of("topic", topic, "error", reason),
                cause);
    }

    /** An event of a bulk request has no id, or that of another one. */
    public static InlayException invalidEntryId(String pubsub, String topic) {
        String reason = "entryId is duplicated or not present for entry";
        return of(
                PubsubError.EVENTS,
                "DAPR_PUBSUB_MARSHAL_EVENTS",
                "error marshaling events to bytes for topic " + topic + " pubsub " + pubsub + ". error: " + reason,
                pubsub,
                Map.of("error", reason),
                null);
    }
}
