package dev.inlay.internal.binding;

import dev.inlay.binding.BindingCallException;
import dev.inlay.binding.BindingComponent;
import dev.inlay.binding.BindingException;
import dev.inlay.binding.BindingRequest;
import dev.inlay.binding.BindingResponse;
import dev.inlay.binding.OutputBinding;
import dev.inlay.component.ComponentContext;
import dev.inlay.internal.block.BlockContext;
import dev.inlay.internal.block.ComponentClient;
import dev.inlay.internal.resiliency.ResiliencyPolicies.ComponentKind;
import dev.inlay.internal.telemetry.Telemetry;
import dev.inlay.internal.telemetry.TraceHeaders;
import dev.inlay.message.MessageHeaders;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import reactor.core.publisher.Mono;

/** Calls output bindings. The texts of the errors begin as Dapr's. */
final class OutputCalls implements RawBindingClient {

    private static final List<String> TRACE = List.of(TraceHeaders.TRACE_PARENT, "tracestate", "baggage");

    private final ComponentClient<BindingComponent> bindings;
    private final Telemetry telemetry;

    OutputCalls(BlockContext context) {
        this.telemetry = context.telemetry();
        this.bindings = new ComponentClient<>(
                context.components(),
                context.policies(),
                telemetry,
                new ComponentClient.Rules<>(
                        BindingComponent.class,
                        BindingBlock.OUTPUT,
                        ComponentKind.BINDING,
                        (name, isConfigured, cause) -> notFound(name, isConfigured ? ": " + cause.getMessage() : ""),
                        error -> error instanceof BindingException known && known.isInvalidRequest()));
    }

    private static BindingException notFound(String name, String reason) {
        return BindingException.invalidRequest("couldn't find output binding " + name + reason);
    }

    @Override
    public Mono<BindingResponse> invoke(String binding, BindingRequest request) {
        Mono<BindingResponse> call = request.operation().isEmpty()
                ? Mono.error(() -> BindingException.invalidRequest("operation field is missing from request"))
                : bindings.call(binding, request.operation(), UnaryOperator.identity(), ready -> {
                    OutputBinding output = output(ready.context(), ready.component(), request.operation());
                    return telemetry
                            .traceHeaders()
                            .map(trace -> withTrace(request, trace))
                            .flatMap(traced -> ready.attempt(() -> Mono.defer(() -> output.invoke(traced))));
                });
        return call.onErrorMap(error -> new BindingCallException(binding, error));
    }

    private static OutputBinding output(ComponentContext context, BindingComponent component, String operation) {
        if (!Directions.isOutput(context, component)) {
            throw notFound(
                    context.name(),
                    Directions.allows(context, Directions.OUTPUT)
                            ? ": " + context.type() + " is an input binding"
                            : ": its direction is '" + context.metadata().find(Directions.FIELD)
                                    + "' (expected: output)");
        }
        OutputBinding output = (OutputBinding) component;
        if (!output.operations().contains(operation)) {
            throw BindingException.invalidRequest("binding " + context.name() + " does not support operation "
                    + operation + ". supported operations:" + String.join(" ", output.operations()));
        }
        return output;
    }

    private static BindingRequest withTrace(BindingRequest request, MessageHeaders trace) {
        if (!trace.contains(TraceHeaders.TRACE_PARENT) || request.metadata().containsKey(TraceHeaders.TRACE_PARENT)) {
            return request;
        }
        Map<String, String> metadata = new HashMap<>(request.metadata());
        TRACE.forEach(name -> metadata.computeIfAbsent(name, trace::first));
        return new BindingRequest(request.operation(), request.data(), metadata);
    }
}
