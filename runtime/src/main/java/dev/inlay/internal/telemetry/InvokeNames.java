package dev.inlay.internal.telemetry;

import dev.inlay.internal.telemetry.InlayObservation.InvokeKeys;
import dev.inlay.internal.telemetry.InlayObservation.InvokeSpanKeys;
import dev.inlay.message.InvokeRequest;
import dev.inlay.message.InvokeResponse;
import io.micrometer.common.KeyValue;
import io.micrometer.common.KeyValues;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Names and keys for calls between applications, shared by client and server. */
final class InvokeNames {

    private static final Set<String> STANDARD_VERBS =
            Set.of("GET", "HEAD", "POST", "PUT", "PATCH", "DELETE", "OPTIONS", "TRACE");
    private static final KeyValue SERVICE = InvokeSpanKeys.SERVICE.withValue("ServiceInvocation");

    /** The maximum number of app ids in a timer. Each of them has several series, one for each verb and status. */
    static final int MAX_APPS = 200;

    private InvokeNames() {}

    static String spanName(InvokeRequest request) {
        return "CallLocal/" + request.appId() + "/" + request.method();
    }

    /** The verb, or {@code OTHER} if it is not a standard one. Limited, because callers choose the verb. */
    static String standardVerb(InvokeRequest request) {
        return STANDARD_VERBS.contains(request.verb()) ? request.verb() : "OTHER";
    }

    static KeyValues timerKeys(InvokeRequest request, String otherAppId, @Nullable InvokeResponse response) {
        return KeyValues.of(
                InvokeKeys.APP_ID.withValue(otherAppId.isEmpty() ? "unknown" : otherAppId),
                InvokeKeys.VERB.withValue(standardVerb(request)),
                InvokeKeys.STATUS.withValue(response == null ? "none" : Integer.toString(response.status())));
    }

    static KeyValues spanKeys(InvokeRequest request) {
        return KeyValues.of(
                SERVICE,
                InvokeSpanKeys.METHOD.withValue(request.method()),
                InvokeSpanKeys.PEER.withValue(request.appId()));
    }
}
