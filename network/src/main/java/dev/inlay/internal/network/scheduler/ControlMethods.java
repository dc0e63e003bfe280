package dev.inlay.internal.network.scheduler;

import dev.inlay.internal.job.control.ControlCall;
import io.grpc.MethodDescriptor;
import org.jspecify.annotations.Nullable;

/** The gRPC service for {@link ControlCall}s. */
public final class ControlMethods {

    public static final String SERVICE = "inlay.scheduler.v1.JobControl";

    /** @param body the JSON of the call's request */
    public record Request(String namespace, String appId, String body) {}

    /** @param body the JSON of the call's reply; null if it has none */
    public record Reply(@Nullable String body) {}

    private ControlMethods() {}

    public static MethodDescriptor<Request, Reply> of(ControlCall<?, ?> call) {
        return MethodDescriptor.newBuilder(new JsonMarshaller<>(Request.class), new JsonMarshaller<>(Reply.class))
                .setType(MethodDescriptor.MethodType.UNARY)
                .setFullMethodName(MethodDescriptor.generateFullMethodName(SERVICE, call.name()))
                .build();
    }
}
