package dev.inlay.internal.network.metrics;

import dev.inlay.component.AppIdentity;
import dev.inlay.error.ErrorCode;
import dev.inlay.internal.telemetry.ActorListener;
import dev.inlay.internal.telemetry.ComponentObservation;
import dev.inlay.internal.telemetry.GrpcCallListener;
import dev.inlay.internal.telemetry.Telemetry;
import dev.inlay.message.GrpcOutcome;
import dev.inlay.message.InvokeRequest;
import dev.inlay.message.InvokeResponse;
import dev.inlay.message.MessageHeaders;
import dev.inlay.time.TimeSource;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import reactor.core.publisher.Mono;

/** Adds Dapr's metrics of component operations, service invocation and actors to another telemetry. Thread-safe. */
final class MeteredTelemetry implements Telemetry {

    private static final String UNARY = "unary";
    private static final String STREAMING = "streaming";

    private final Telemetry delegate;
    private final AppIdentity self;
    private final TimeSource time;
    private final ComponentMeters components;
    private final Meters.Count sent;
    private final Meters.Count responsesReceived;
    private final Meters.Distribution responseLatency;
    private final Meters.Count received;
    private final Meters.Count responsesSent;
    private final GrpcCallListener serverCalls;
    private final GrpcCallListener clientCalls;
    private final ActorListener actors;
    private final Consumer<ErrorCode> errors;

    MeteredTelemetry(Telemetry delegate, AppIdentity self, Meters meters, Consumer<ErrorCode> errors, TimeSource time) {
        this.errors = errors;
        this.delegate = delegate;
        this.self = self;
        this.time = time;
        this.serverCalls = GrpcMeters.forServer(meters);
        this.clientCalls = GrpcMeters.forClient(meters);
        this.actors = new ActorMeters(meters, self.namespace(), delegate);
        this.components = new ComponentMeters(meters, self.namespace());
        this.sent = meters.counter(
                "dapr_runtime_service_invocation_req_sent_total", "Calls of other applications.", "dst_app_id", "type");
        this.responsesReceived = meters.counter(
                "dapr_runtime_service_invocation_res_recv_total",
                "Answers of other applications, by status.",
                "src_app_id",
                "status",
                "type");
        this.responseLatency = meters.latency(
                "dapr_runtime_service_invocation_res_recv_latency_ms",
                "Time until another application has answered, in milliseconds.",
                "src_app_id",
                "status");
        this.received = meters.counter(
                "dapr_runtime_service_invocation_req_recv_total", "Calls by other applications.", "src_app_id");
        this.responsesSent = meters.counter(
                "dapr_runtime_service_invocation_res_sent_total",
                "Answers to other applications, by status.",
                "dst_app_id",
                "status");
    }

    @Override
    public Mono<GrpcOutcome> observeGrpcApi(
            String method, MessageHeaders metadata, Function<MessageHeaders, Mono<GrpcOutcome>> call) {
        return delegate.observeGrpcApi(method, metadata, call);
    }

    @Override
    public void errorReturned(ErrorCode code) {
        errors.accept(code);
        delegate.errorReturned(code);
    }

    @Override
    public GrpcCallListener serverCallListener() {
        return serverCalls;
    }

    @Override
    public GrpcCallListener clientCallListener() {
        return clientCalls;
    }

    @Override
    public ActorListener actorListener() {
        return actors;
    }

    @Override
    public <T> Mono<T> observeComponent(
            ComponentObservation observation, String component, String operation, Supplier<Mono<T>> call) {
        return measured(
                observation,
                component,
                operation,
                () -> delegate.observeComponent(observation, component, operation, call));
    }

    @Override
    public <T> Mono<T> observeInbound(
            ComponentObservation observation,
            String component,
            String operation,
            MessageHeaders headers,
            Function<MessageHeaders, Mono<T>> call) {
        return measured(
                observation,
                component,
                operation,
                () -> delegate.observeInbound(observation, component, operation, headers, call));
    }

    @Override
    public Mono<MessageHeaders> traceHeaders() {
        return delegate.traceHeaders();
    }

    private <T> Mono<T> measured(
            ComponentObservation observation, String component, String operation, Supplier<Mono<T>> call) {
        ComponentObservation.Outcome outcome = observation.metric().outcome();
        return Mono.defer(() -> {
            long start = time.nanoTime();
            return call.get()
                    .doOnSuccess(value -> components.record(
                            observation,
                            component,
                            operation,
                            outcome.of(value, null),
                            Meters.millisSince(start, time)))
                    .doOnError(error -> components.record(
                            observation,
                            component,
                            operation,
                            outcome.of(null, error),
                            Meters.millisSince(start, time)));
        });
    }

    /** Calls to the application itself are not counted, because for Dapr they are not service invocation. */
    @Override
    public Mono<InvokeResponse> observeClientCall(
            InvokeRequest request, Function<InvokeRequest, Mono<InvokeResponse>> call) {
        if (request.appId().equals(self.appId())) {
            return delegate.observeClientCall(request, call);
        }
        return Mono.defer(() -> {
            long start = time.nanoTime();
            String type = request.body().length() < 0 ? STREAMING : UNARY;
            String callee = withoutNamespace(request.appId());
            sent.increment(callee, type);
            return delegate.observeClientCall(request, call).doOnSuccess(response -> {
                if (response != null) {
                    String status = Integer.toString(response.status());
                    responsesReceived.increment(callee, status, type);
                    responseLatency.record(Meters.millisSince(start, time), callee, status);
                }
            });
        });
    }

    private static String withoutNamespace(String appId) {
        int dot = appId.indexOf('.');
        return dot < 0 ? appId : appId.substring(0, dot);
    }

    @Override
    public Mono<InvokeResponse> observeServerCall(
            InvokeRequest request, String callerAppId, Function<InvokeRequest, Mono<InvokeResponse>> call) {
        return Mono.defer(() -> {
            received.increment(callerAppId);
            return delegate.observeServerCall(request, callerAppId, call).doOnSuccess(response -> {
                if (response != null) {
                    responsesSent.increment(callerAppId, Integer.toString(response.status()));
                }
            });
        });
    }

    @Override
    public Mono<InvokeResponse> observeActorCall(
            String actorType,
            String actorId,
            InvokeRequest request,
            Function<InvokeRequest, Mono<InvokeResponse>> call) {
        return delegate.observeActorCall(actorType, actorId, request, call);
    }

    @Override
    public Mono<InvokeResponse> observeReceivedActorCall(
            String actorType,
            String actorId,
            InvokeRequest request,
            Function<InvokeRequest, Mono<InvokeResponse>> call) {
        return delegate.observeReceivedActorCall(actorType, actorId, request, call);
    }

    @Override
    public <T> Mono<T> observeActorTrigger(
            String actorType,
            String actorId,
            String kind,
            String name,
            MessageHeaders headers,
            Function<MessageHeaders, Mono<T>> call) {
        return delegate.observeActorTrigger(actorType, actorId, kind, name, headers, call);
    }

    @Override
    public Mono<InvokeResponse> observeHttpApi(
            InvokeRequest request, Function<InvokeRequest, Mono<InvokeResponse>> call) {
        return delegate.observeHttpApi(request, call);
    }
}
