package dev.inlay.internal.app;

import com.google.protobuf.Any;
import com.google.protobuf.UnsafeByteOperations;
import dev.inlay.internal.message.Verbs;
import dev.inlay.message.InvokeRequest;
import dev.inlay.message.MessageBody;
import dev.inlay.protocol.internal.api.CommonProtos;
import dev.inlay.protocol.internal.api.CommonProtos.HTTPExtension;
import java.util.Map;

/** Converts requests and bodies into the messages that Dapr's gRPC services share. */
public final class InvokeMessages {

    private static final Map<String, HTTPExtension.Verb> VERBS = Map.of(
            "GET", HTTPExtension.Verb.GET,
            "HEAD", HTTPExtension.Verb.HEAD,
            "POST", HTTPExtension.Verb.POST,
            "PUT", HTTPExtension.Verb.PUT,
            "DELETE", HTTPExtension.Verb.DELETE,
            "CONNECT", HTTPExtension.Verb.CONNECT,
            "OPTIONS", HTTPExtension.Verb.OPTIONS,
            "TRACE", HTTPExtension.Verb.TRACE,
            "PATCH", HTTPExtension.Verb.PATCH);

    private InvokeMessages() {}

    /** The message for a request, without headers and body. */
    public static CommonProtos.InvokeRequest.Builder of(InvokeRequest request) {
        CommonProtos.InvokeRequest.Builder message = CommonProtos.InvokeRequest.newBuilder()
                .setMethod(request.method())
                .setHttpExtension(
                        HTTPExtension.newBuilder().setVerb(verb(request.verb())).setQuerystring(request.query()));
        String contentType = request.contentType();
        if (contentType != null) {
            message.setContentType(contentType);
        }
        return message;
    }

    /** Wraps a body. The bytes are not copied and must not change. */
    public static Any data(byte[] body) {
        return Any.newBuilder().setValue(UnsafeByteOperations.unsafeWrap(body)).build();
    }

    /** Wraps a body together with its type URL. */
    public static Any data(MessageBody body, byte[] bytes) {
        return data(bytes).toBuilder().setTypeUrl(body.type()).build();
    }

    /** Unknown verbs become POST, as in Dapr. */
    private static HTTPExtension.Verb verb(String verb) {
        return VERBS.getOrDefault(Verbs.canonical(verb), HTTPExtension.Verb.POST);
    }

    /** The verb of a message; POST if it has none. */
    public static String verb(HTTPExtension extension) {
        HTTPExtension.Verb verb = extension.getVerb();
        return verb == HTTPExtension.Verb.NONE || verb == HTTPExtension.Verb.UNRECOGNIZED ? "POST" : verb.name();
    }
}
