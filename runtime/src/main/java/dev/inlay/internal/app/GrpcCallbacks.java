package dev.inlay.internal.app;

import dev.inlay.internal.schedule.DueJob;
import dev.inlay.message.InvokeRequest;
import reactor.core.publisher.Mono;

/** What the building blocks call in an application that speaks gRPC. Thread-safe. */
public interface GrpcCallbacks {

    TopicCallbacks topics();

    BindingCallbacks bindings();

    /**
     * Delivers a job.
     *
     * @param request has the headers of the call
     * @return the HTTP status that corresponds to the gRPC status of the response; fails without a response
     */
    Mono<Integer> deliver(DueJob job, InvokeRequest request);
}
