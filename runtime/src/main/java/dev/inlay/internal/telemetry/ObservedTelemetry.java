package dev.inlay.internal.telemetry;

import dev.inlay.internal.concurrent.Ending;
import dev.inlay.internal.placement.InternalActorTypes;
import dev.inlay.message.GrpcOutcome;
import dev.inlay.message.InvokeRequest;
import dev.inlay.message.InvokeResponse;
import dev.inlay.message.MessageHeaders;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationConvention;
import io.micrometer.observation.ObservationRegistry;
import io.micrometer.observation.contextpropagation.ObservationThreadLocalAccessor;
import io.micrometer.tracing.handler.TracingObservationHandler.TracingContext;
import io.micrometer.tracing.propagation.Propagator;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;
import reactor.util.context.ContextView;

/**
 * Telemetry by Micrometer observations, one for each {@link InlayObservation}. The parent observation is taken from
 * Reactor's context, under Micrometer's usual key; the new observation is put there for the call. A {@code
 * GlobalObservationConvention} for the contexts in this package can change names and keys.
 *
 * <p>Thread-safe.
 */
public final class ObservedTelemetry implements Telemetry {

    private static final ApiConvention API_CONVENTION = new ApiConvention();
    private static final GrpcApiConvention GRPC_API_CONVENTION = new GrpcApiConvention();

    private final ObservationRegistry registry;
    private final Propagator propagator;
    private final ActorListener listener;
    private final Map<ComponentObservation, ComponentConvention> componentConventions = new ConcurrentHashMap<>();
    private final Map<ComponentObservation, InboundConvention> inboundConventions = new ConcurrentHashMap<>();
    private final InvokeClientConvention clientConvention = new InvokeClientConvention();
    private final InvokeServerConvention serverConvention = new InvokeServerConvention();
    private final ActorConvention.Client actorClientConvention = new ActorConvention.Client();
    private final ActorConvention.Server actorServerConvention = new ActorConvention.Server();
    private final ActorTriggerConvention actorTriggerConvention = new ActorTriggerConvention();

    private ObservedTelemetry(ObservationRegistry registry, Propagator propagator, ActorListener listener) {
        this.registry = registry;
        this.propagator = propagator;
        this.listener = listener;
    }

    /** Uses the given registry; disabled if that is Micrometer's no-op registry. */
    public static Telemetry of(ObservationRegistry registry) {
        return of(registry, Propagator.NOOP);
    }

    /**
     * Uses the given registry; disabled if that is Micrometer's no-op registry.
     *
     * @param propagator writes the span of an incoming call into the request, so that the application's spans become
     *     its children
     */
    public static Telemetry of(ObservationRegistry registry, Propagator propagator) {
        return registry.isNoop()
                ? Telemetry.none()
                : new ObservedTelemetry(registry, propagator, new WorkflowTracing(propagator));
    }

    /** As {@link #of(ObservationRegistry, Propagator)}, and registers the counters and gauges that are no observations. */
    public static Telemetry of(ObservationRegistry registry, Propagator propagator, MeterRegistry meters) {
        return registry.isNoop()
                ? new OnlyMeters(new RegistryMeters(meters, Propagator.NOOP))
                : new ObservedTelemetry(registry, propagator, new RegistryMeters(meters, propagator));
    }

    private record OnlyMeters(ActorListener actorListener) implements Telemetry {}

    @Override
    public <T> Mono<T> observeComponent(
            ComponentObservation observation, String component, String operation, Supplier<Mono<T>> call) {
        ComponentConvention convention = componentConventions.computeIfAbsent(observation, ComponentConvention::new);
        return Mono.deferContextual(view -> {
            var context = new ComponentObservationContext(observation, component, operation);
            return observe(start(convention, context, view), call, value -> {});
        });
    }

    @Override
    public <T> Mono<T> observeInbound(
            ComponentObservation observation,
            String component,
            String operation,
            MessageHeaders headers,
            Function<MessageHeaders, Mono<T>> call) {
        InboundConvention convention = inboundConventions.computeIfAbsent(observation, InboundConvention::new);
        return Mono.deferContextual(view -> {
            var context = new InboundObservationContext(observation, component, operation, headers);
            Observation started = start(convention, context, view);
            return observe(started, () -> call.apply(withSpan(headers, started)), value -> {});
        });
    }

    @Override
    public Mono<MessageHeaders> traceHeaders() {
        return Mono.deferContextual(view -> {
            Observation current = parent(view);
            return Mono.just(current == null ? MessageHeaders.empty() : withSpan(MessageHeaders.empty(), current));
        });
    }

    @Override
    public Mono<InvokeResponse> observeClientCall(
            InvokeRequest request, Function<InvokeRequest, Mono<InvokeResponse>> call) {
        return Mono.deferContextual(view -> {
            var context = new InvokeClientObservationContext(request, parent(view) != null);
            return sent(start(clientConvention, context, view), context, call);
        });
    }

    private static Mono<InvokeResponse> sent(
            Observation observation, OutgoingCallContext context, Function<InvokeRequest, Mono<InvokeResponse>> call) {
        return observe(observation, () -> call.apply(context.outgoing()), context::setResponse);
    }

    @Override
    public Mono<InvokeResponse> observeServerCall(
            InvokeRequest request, String callerAppId, Function<InvokeRequest, Mono<InvokeResponse>> call) {
        return Mono.deferContextual(view -> {
            var context = new InvokeServerObservationContext(request, callerAppId);
            return received(start(serverConvention, context, view), context, call);
        });
    }

    private Mono<InvokeResponse> received(
            Observation observation, IncomingCallContext context, Function<InvokeRequest, Mono<InvokeResponse>> call) {
        return observe(observation, () -> call.apply(withSpan(context.request(), observation)), context::setResponse);
    }

    @Override
    public Mono<InvokeResponse> observeActorCall(
            String actorType,
            String actorId,
            InvokeRequest request,
            Function<InvokeRequest, Mono<InvokeResponse>> call) {
        if (isOfWorkflows(actorType)) {
            return call.apply(request);
        }
        return Mono.deferContextual(view -> {
            var context = new ActorClientObservationContext(actorType, actorId, request, parent(view) != null);
            return sent(start(actorClientConvention, context, view), context, call);
        });
    }

    @Override
    public Mono<InvokeResponse> observeReceivedActorCall(
            String actorType,
            String actorId,
            InvokeRequest request,
            Function<InvokeRequest, Mono<InvokeResponse>> call) {
        if (isOfWorkflows(actorType)) {
            return call.apply(request);
        }
        return Mono.deferContextual(view -> {
            var context = new ActorServerObservationContext(actorType, actorId, request);
            return received(start(actorServerConvention, context, view), context, call);
        });
    }

    @Override
    public <T> Mono<T> observeActorTrigger(
            String actorType,
            String actorId,
            String kind,
            String name,
            MessageHeaders headers,
            Function<MessageHeaders, Mono<T>> call) {
        if (isOfWorkflows(actorType)) {
            return call.apply(headers);
        }
        return Mono.deferContextual(view -> {
            var context = new ActorTriggerObservationContext(actorType, actorId, kind, name);
            Observation started = start(actorTriggerConvention, context, view);
            return observe(started, () -> call.apply(withSpan(headers, started)), value -> {});
        });
    }

    /** Workflows have spans of their own. Those of their actors would bury them, and begin a trace for each step. */
    static boolean isOfWorkflows(String actorType) {
        return InternalActorTypes.contains(actorType);
    }

    @Override
    public ActorListener actorListener() {
        return listener;
    }

    private record WorkflowTracing(Propagator propagator) implements InternalTelemetry {}

    @Override
    public Mono<InvokeResponse> observeHttpApi(
            InvokeRequest request, Function<InvokeRequest, Mono<InvokeResponse>> call) {
        return Mono.deferContextual(view -> {
            var context = new ApiObservationContext(request);
            Observation observation = start(API_CONVENTION, context, view);
            return observe(observation, () -> call.apply(withSpan(request, observation)), context::setResponse);
        });
    }

    @Override
    public Mono<GrpcOutcome> observeGrpcApi(
            String method, MessageHeaders metadata, Function<MessageHeaders, Mono<GrpcOutcome>> call) {
        return Mono.deferContextual(view -> {
            var context = new GrpcApiObservationContext(method, metadata);
            Observation observation = start(GRPC_API_CONVENTION, context, view);
            return observe(observation, () -> call.apply(withSpan(metadata, observation)), outcome -> {
                context.setOutcome(outcome);
                if (!outcome.isOk()) {
                    observation.error(new GrpcFailure(outcome));
                }
            });
        });
    }

    /** Records the error of a gRPC call in its span. */
    private static final class GrpcFailure extends RuntimeException {

        private static final long serialVersionUID = 1;

        GrpcFailure(GrpcOutcome outcome) {
            super(outcome.message(), null, false, false);
        }
    }

    private <C extends Observation.Context> Observation start(
            ObservationConvention<C> convention, C context, ContextView view) {
        Observation observation = Observation.createNotStarted(null, convention, () -> context, registry);
        Observation parent = parent(view);
        if (parent != null) {
            observation.parentObservation(parent);
        }
        return observation.start();
    }

    private static @Nullable Observation parent(ContextView view) {
        return view.getOrDefault(ObservationThreadLocalAccessor.KEY, null);
    }

    private InvokeRequest withSpan(InvokeRequest request, Observation observation) {
        return request.withHeaders(withSpan(request.headers(), observation));
    }

    private MessageHeaders withSpan(MessageHeaders original, Observation observation) {
        TracingContext tracing = observation.getContextView().get(TracingContext.class);
        if (propagator == Propagator.NOOP || tracing == null || tracing.getSpan() == null) {
            return original;
        }
        TraceHeaders headers = new TraceHeaders(original, false);
        propagator.inject(tracing.getSpan().context(), headers, (carrier, name, value) -> {
            if (carrier != null) {
                carrier.set(name, value);
            }
        });
        return headers.headers();
    }

    /** Makes the call and stops the observation once at its end, before the subscriber is notified. */
    private static <T> Mono<T> observe(Observation observation, Supplier<Mono<T>> call, Consumer<T> onValue) {
        AtomicBoolean stopped = new AtomicBoolean();
        Runnable stop = () -> {
            if (stopped.compareAndSet(false, true)) {
                observation.stop();
            }
        };
        Mono<T> observed = Ending.of(
                Mono.defer(call),
                value -> {
                    if (value != null) {
                        onValue.accept(value);
                    }
                    stop.run();
                },
                error -> {
                    observation.error(error);
                    stop.run();
                    return error;
                },
                stop);
        return observed.contextWrite(context -> context.put(ObservationThreadLocalAccessor.KEY, observation));
    }
}
