package dev.inlay.app;

import dev.inlay.annotation.InternalApi;
import dev.inlay.app.internal.Unreachable;
import dev.inlay.grpc.ReactiveCalls;
import dev.inlay.message.GrpcOutcome;
import dev.inlay.message.InvokeRequest;
import dev.inlay.message.MessageBody;
import dev.inlay.message.MessageHeaders;
import dev.inlay.protocol.internal.api.AppCallbackAlphaGrpc;
import dev.inlay.protocol.internal.api.AppCallbackGrpc;
import dev.inlay.protocol.internal.api.CommonProtos.HTTPExtension;
import dev.inlay.protocol.internal.api.DaprAppCallbackProtos.JobEventRequest;
import dev.inlay.protocol.internal.api.DaprAppCallbackProtos.JobEventResponse;
import dev.inlay.scheduler.DueJob;
import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.MetadataUtils;
import java.util.List;
import reactor.core.publisher.Mono;

/** Delivers due jobs to the application: by {@code POST /job/<name>}, or by {@code OnJobEvent} if it speaks gRPC. */
@InternalApi
public final class JobCallbacks {

    private static final MethodDescriptor<JobEventRequest, JobEventResponse> ALPHA =
            AppCallbackAlphaGrpc.getOnJobEventAlpha1Method();

    private static final MethodDescriptor<JobEventRequest, JobEventResponse> STABLE =
            AppCallbackGrpc.getOnJobEventMethod();

    private JobCallbacks() {}

    /**
     * Delivers a job.
     *
     * @param appId the application's own id
     * @param trace the headers of the trace
     * @return the HTTP status of the response, or the one that corresponds to its gRPC status; fails without a response
     */
    public static Mono<Integer> deliver(AppChannel application, String appId, DueJob job, MessageHeaders trace) {
        String name = job.key().name();
        InvokeRequest request = new InvokeRequest(appId, "POST", CallbackPaths.job(name))
                .withHeaders(trace.toBuilder()
                        .set("content-type", "application/json")
                        .build());
        Channel services = application.grpc();
        if (services != null) {
            return call(
                    ClientInterceptors.intercept(
                            services, MetadataUtils.newAttachHeadersInterceptor(AppMetadata.of(request))),
                    job);
        }
        return application
                .invoke(request.withBody(MessageBody.of(JobMessages.body(job.data()))))
                .map(response -> {
                    response.body().release();
                    return response.status();
                });
    }

    private static Mono<Integer> call(Channel services, DueJob job) {
        JobEventRequest.Builder message = JobEventRequest.newBuilder()
                .setName(job.key().name())
                .setMethod("job/" + job.key().name())
                .setContentType(job.data().type())
                .setHttpExtension(HTTPExtension.newBuilder().setVerb(HTTPExtension.Verb.POST));
        if (job.data().isPresent()) {
            message.setData(JobMessages.data(job.data()));
        }
        JobEventRequest event = message.build();
        return ReactiveCalls.unary(services, STABLE, event)
                .onErrorResume(JobCallbacks::isUnimplemented, older -> ReactiveCalls.unary(services, ALPHA, event))
                .map(response -> Status.Code.OK)
                .defaultIfEmpty(Status.Code.OK)
                .onErrorResume(
                        StatusRuntimeException.class,
                        error -> Unreachable.isCauseOf(error)
                                ? Mono.error(error)
                                : Mono.just(error.getStatus().getCode()))
                .map(code -> new GrpcOutcome(code.value(), "", List.of()).httpStatus());
    }

    private static boolean isUnimplemented(Throwable error) {
        return Status.fromThrowable(error).getCode() == Status.Code.UNIMPLEMENTED;
    }
}
