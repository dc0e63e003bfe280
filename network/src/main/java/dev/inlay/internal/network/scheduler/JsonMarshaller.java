package dev.inlay.internal.network.scheduler;

import dev.inlay.codec.JsonCodec;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Objects;

/** The messages of the services that Inlay's scheduler serves beside Dapr's. */
record JsonMarshaller<T>(Class<T> type) implements MethodDescriptor.Marshaller<T> {

    @Override
    public InputStream stream(T message) {
        return new ByteArrayInputStream(JsonCodec.standard().encode(message));
    }

    @Override
    public T parse(InputStream json) {
        try {
            return Objects.requireNonNull(JsonCodec.standard().decode(json.readAllBytes(), type));
        } catch (IOException | RuntimeException e) {
            throw Status.INTERNAL
                    .withDescription("a message of the scheduler cannot be read")
                    .withCause(e)
                    .asRuntimeException();
        }
    }
}
