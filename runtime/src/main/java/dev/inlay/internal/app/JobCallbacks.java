package dev.inlay.internal.app;

import dev.inlay.internal.schedule.DueJob;
import dev.inlay.message.InvokeRequest;
import dev.inlay.message.MessageBody;
import dev.inlay.message.MessageHeaders;
import reactor.core.publisher.Mono;

/** Delivers due jobs to the application: by {@code POST /job/<name>}, or by {@code OnJobEvent} if it speaks gRPC. */
public final class JobCallbacks {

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
        GrpcCallbacks services = application.grpc();
        if (services != null) {
            return services.deliver(job, request);
        }
        return application
                .invoke(request.withBody(MessageBody.of(JobMessages.body(job.data()))))
                .map(response -> {
                    response.body().release();
                    return response.status();
                });
    }
}
