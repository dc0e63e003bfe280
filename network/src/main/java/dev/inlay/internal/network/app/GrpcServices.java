package dev.inlay.internal.network.app;

import dev.inlay.internal.app.AppChannel;
import dev.inlay.internal.app.AppStatusException;
import dev.inlay.internal.app.BindingCallbacks;
import dev.inlay.internal.app.GrpcCallbacks;
import dev.inlay.internal.app.JobMessages;
import dev.inlay.internal.app.TopicCallbacks;
import dev.inlay.internal.app.Unreachable;
import dev.inlay.internal.network.grpc.ReactiveCalls;
import dev.inlay.internal.schedule.DueJob;
import dev.inlay.message.GrpcOutcome;
import dev.inlay.message.InvokeRequest;
import dev.inlay.protocol.internal.api.AppCallbackAlphaGrpc;
import dev.inlay.protocol.internal.api.AppCallbackGrpc;
import dev.inlay.protocol.internal.api.CommonProtos.HTTPExtension;
import dev.inlay.protocol.internal.api.DaprAppCallbackProtos.JobEventRequest;
import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.MetadataUtils;
import java.util.List;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/**
 * The gRPC services of the application.
 *
 * @param channel removes the caller's {@code dapr-api-token} and adds the runtime's
 */
public record GrpcServices(Channel channel) implements GrpcCallbacks {

    /** Null if the application does not speak gRPC. */
    public static @Nullable Channel channelOf(AppChannel application) {
        return application.grpc() instanceof GrpcServices services ? services.channel : null;
    }

    /** Fails with an {@link AppStatusException}. */
    static <Q, A> Mono<A> call(Channel channel, MethodDescriptor<Q, A> method, Q request) {
        return ReactiveCalls.unary(channel, method, request)
                .onErrorMap(
                        StatusRuntimeException.class,
                        error -> new AppStatusException(
                                error.getStatus().getCode().value(), error.getMessage(), error.getCause()));
    }

    @Override
    public TopicCallbacks topics() {
        return new GrpcTopicCallbacks(channel);
    }

    @Override
    public BindingCallbacks bindings() {
        return new GrpcBindingCallbacks(channel);
    }

    @Override
    public Mono<Integer> deliver(DueJob job, InvokeRequest request) {
        Channel traced = ClientInterceptors.intercept(
                channel, MetadataUtils.newAttachHeadersInterceptor(AppMetadata.of(request)));
        JobEventRequest.Builder message = JobEventRequest.newBuilder()
                .setName(job.key().name())
                .setMethod("job/" + job.key().name())
                .setContentType(job.data().type())
                .setHttpExtension(HTTPExtension.newBuilder().setVerb(HTTPExtension.Verb.POST));
        if (job.data().isPresent()) {
            message.setData(JobMessages.data(job.data()));
        }
        JobEventRequest event = message.build();
        return call(traced, AppCallbackGrpc.getOnJobEventMethod(), event)
                .onErrorResume(
                        AppStatusException::isUnimplemented,
                        _ -> call(traced, AppCallbackAlphaGrpc.getOnJobEventAlpha1Method(), event))
                .thenReturn(Status.Code.OK.value())
                .onErrorResume(
                        AppStatusException.class,
                        error -> Unreachable.isCauseOf(error) ? Mono.error(error) : Mono.just(error.code()))
                .map(code -> new GrpcOutcome(code, "", List.of()).httpStatus());
    }
}
