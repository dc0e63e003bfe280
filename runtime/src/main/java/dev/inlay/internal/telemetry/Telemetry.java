package dev.inlay.internal.telemetry;

import dev.inlay.error.ErrorCode;
import dev.inlay.message.GrpcOutcome;
import dev.inlay.message.InvokeRequest;
import dev.inlay.message.InvokeResponse;
import dev.inlay.message.MessageHeaders;
import java.util.function.Function;
import java.util.function.Supplier;
import reactor.core.publisher.Mono;

/** Observes operations. By default nothing is observed. Must cost next to nothing if it is disabled. Thread-safe. */
public interface Telemetry {

    /** Observes an operation on a component. */
    default <T> Mono<T> observeComponent(
            ComponentObservation observation, String component, String operation, Supplier<Mono<T>> call) {
        return call.get();
    }

    /**
     * Observes a call to the application that a component led to, as the delivery of a message, and continues the trace in
     * the headers. The call gets the headers with the span of this observation.
     *
     * @param operation what is delivered, as the topic
     */
    default <T> Mono<T> observeInbound(
            ComponentObservation observation,
            String component,
            String operation,
            MessageHeaders headers,
            Function<MessageHeaders, Mono<T>> call) {
        return call.apply(headers);
    }

    /** The headers of the current trace, for messages that carry it on; empty without one. */
    default Mono<MessageHeaders> traceHeaders() {
        return Mono.just(MessageHeaders.empty());
    }

    /** Observes a call to another application. The call gets the request with the trace context. */
    default Mono<InvokeResponse> observeClientCall(
            InvokeRequest request, Function<InvokeRequest, Mono<InvokeResponse>> call) {
        return call.apply(request);
    }

    /** Observes a call from another application and continues the trace in its headers. */
    default Mono<InvokeResponse> observeServerCall(
            InvokeRequest request, String callerAppId, Function<InvokeRequest, Mono<InvokeResponse>> call) {
        return call.apply(request);
    }

    /** Observes a call of an actor, wherever it is. The call gets the request with the trace context. */
    default Mono<InvokeResponse> observeActorCall(
            String actorType,
            String actorId,
            InvokeRequest request,
            Function<InvokeRequest, Mono<InvokeResponse>> call) {
        return call.apply(request);
    }

    /** Observes a call of an actor that another instance has passed on, and continues the trace in its headers. */
    default Mono<InvokeResponse> observeReceivedActorCall(
            String actorType,
            String actorId,
            InvokeRequest request,
            Function<InvokeRequest, Mono<InvokeResponse>> call) {
        return call.apply(request);
    }

    /**
     * Observes the delivery of a reminder or timer to an actor of this instance. The call gets the headers with the span
     * of this observation.
     *
     * @param kind {@code reminder} or {@code timer}
     */
    default <T> Mono<T> observeActorTrigger(
            String actorType,
            String actorId,
            String kind,
            String name,
            MessageHeaders headers,
            Function<MessageHeaders, Mono<T>> call) {
        return call.apply(headers);
    }

    /**
     * Observes a request to the HTTP API and continues the trace in its headers. The call gets the request with the
     * span of this observation.
     */
    default Mono<InvokeResponse> observeHttpApi(
            InvokeRequest request, Function<InvokeRequest, Mono<InvokeResponse>> call) {
        return call.apply(request);
    }

    /**
     * Observes a call of the gRPC API and continues the trace in its metadata. The call gets the metadata with the span
     * of this observation.
     *
     * @param method the full name, with a leading slash
     */
    default Mono<GrpcOutcome> observeGrpcApi(
            String method, MessageHeaders metadata, Function<MessageHeaders, Mono<GrpcOutcome>> call) {
        return call.apply(metadata);
    }

    /** An error was returned to a caller of the API. */
    default void errorReturned(ErrorCode code) {}

    /** The listener for calls to the runtime's gRPC servers. */
    default GrpcCallListener serverCallListener() {
        return GrpcCallListener.NONE;
    }

    /** The listener for gRPC calls to other instances and to the application. */
    default GrpcCallListener clientCallListener() {
        return GrpcCallListener.NONE;
    }

    /** The listener for actors. */
    default ActorListener actorListener() {
        return ActorListener.NONE;
    }

    /** Disabled telemetry. */
    static Telemetry none() {
        return NoTelemetry.INSTANCE;
    }
}
