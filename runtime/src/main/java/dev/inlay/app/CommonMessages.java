package dev.inlay.app;

import com.google.protobuf.Any;
import dev.inlay.annotation.InternalApi;
import dev.inlay.app.internal.InvokeMessages;
import dev.inlay.message.InvokeRequest;
import dev.inlay.message.MessageBody;
import dev.inlay.protocol.internal.api.CommonProtos.HTTPExtension;
import io.dapr.v1.CommonProtos;

/**
 * Converts requests and bodies into the messages that Dapr's gRPC services share.
 *
 * @deprecated Inlay does not use the classes of {@code dapr-sdk-autogen}, whose version the application chooses
 */
@Deprecated
@InternalApi
public final class CommonMessages {

    private CommonMessages() {}

    /** The message for a request, without headers and body. */
    public static CommonProtos.InvokeRequest.Builder of(InvokeRequest request) {
        return SdkMessages.convert(InvokeMessages.of(request).build(), CommonProtos.InvokeRequest.parser()).toBuilder();
    }

    /** Wraps a body. The bytes are not copied and must not change. */
    public static Any data(byte[] body) {
        return InvokeMessages.data(body);
    }

    /** Wraps a body together with its type URL. */
    public static Any data(MessageBody body, byte[] bytes) {
        return InvokeMessages.data(body, bytes);
    }

    /** The verb of a message; POST if it has none. */
    public static String verb(CommonProtos.HTTPExtension extension) {
        return InvokeMessages.verb(HTTPExtension.newBuilder()
                .setVerbValue(extension.getVerbValue())
                .build());
    }
}
