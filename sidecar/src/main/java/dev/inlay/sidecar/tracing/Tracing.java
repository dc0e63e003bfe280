package dev.inlay.sidecar.tracing;

import dev.inlay.internal.telemetry.ObservedTelemetry;
import dev.inlay.internal.telemetry.Telemetry;
import dev.inlay.internal.telemetry.TracingSettings;
import io.micrometer.observation.ObservationHandler.FirstMatchingCompositeObservationHandler;
import io.micrometer.observation.ObservationRegistry;
import io.micrometer.tracing.handler.DefaultTracingObservationHandler;
import io.micrometer.tracing.handler.PropagatingReceiverTracingObservationHandler;
import io.micrometer.tracing.handler.PropagatingSenderTracingObservationHandler;
import io.micrometer.tracing.otel.bridge.OtelCurrentTraceContext;
import io.micrometer.tracing.otel.bridge.OtelPropagator;
import io.micrometer.tracing.otel.bridge.OtelTracer;
import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.trace.propagation.W3CTraceContextPropagator;
import io.opentelemetry.context.propagation.ContextPropagators;
import io.opentelemetry.sdk.common.CompletableResultCode;
import io.opentelemetry.sdk.resources.Resource;
import io.opentelemetry.sdk.trace.SdkTracerProvider;
import io.opentelemetry.sdk.trace.SpanLimits;
import io.opentelemetry.sdk.trace.SpanProcessor;
import io.opentelemetry.sdk.trace.samplers.Sampler;
import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/**
 * Creates spans from the observations of the runtime and exports them as configured. Traces of callers keep their sampling
 * decision; new traces are sampled at the configured rate.
 *
 * <p>Thread-safe. A thread of the exporter sends the spans in batches.
 */
public final class Tracing {

    /** Exporters limit only the number of waiting spans, and an error message can quote a whole body. */
    private static final int MAX_VALUE_LENGTH = 4 << 10;

    private final SdkTracerProvider provider;
    private final Telemetry telemetry;

    private Tracing(SdkTracerProvider provider) {
        this.provider = provider;
        this.telemetry = telemetryOf(provider);
    }

    /**
     * Creates tracing for these settings.
     *
     * @param appId the name of the service in every span, unless OpenTelemetry's environment variables name another
     */
    public static Tracing of(TracingSettings settings, String appId, UnaryOperator<@Nullable String> environment) {
        return of(settings, appId, environment, SpanProcessorFactory.of(settings));
    }

    static Tracing of(
            TracingSettings settings,
            String appId,
            UnaryOperator<@Nullable String> environment,
            List<SpanProcessor> processors) {
        Sampler sampler = Sampler.parentBased(Sampler.traceIdRatioBased(settings.samplingRate()));
        var builder = SdkTracerProvider.builder()
                .setSampler(sampler)
                .setSpanLimits(SpanLimits.builder()
                        .setMaxAttributeValueLength(MAX_VALUE_LENGTH)
                        .build())
                .setResource(Resource.getDefault().merge(Resource.create(attributes(appId, environment))));
        processors.forEach(builder::addSpanProcessor);
        return new Tracing(builder.build());
    }

    private static Attributes attributes(String appId, UnaryOperator<@Nullable String> environment) {
        var attributes = Attributes.builder();
        String service = environment.apply("OTEL_SERVICE_NAME");
        attributes.put("service.name", service == null || service.isEmpty() ? appId : service);
        String more = environment.apply("OTEL_RESOURCE_ATTRIBUTES");
        for (String pair : more == null ? new String[0] : more.split(",")) {
            int mark = pair.indexOf('=');
            if (mark > 0) {
                attributes.put(
                        AttributeKey.stringKey(pair.substring(0, mark).strip()),
                        pair.substring(mark + 1).strip());
            }
        }
        return attributes.build();
    }

    private static Telemetry telemetryOf(SdkTracerProvider provider) {
        var propagation = ContextPropagators.create(W3CTraceContextPropagator.getInstance());
        var tracer = new OtelTracer(provider.get("dapr-diagnostics"), new OtelCurrentTraceContext(), event -> {});
        var propagator = new OtelPropagator(propagation, provider.get("dapr-diagnostics"));
        ObservationRegistry registry = ObservationRegistry.create();
        registry.observationConfig()
                .observationHandler(new LongErrorHandler(MAX_VALUE_LENGTH))
                .observationHandler(new FirstMatchingCompositeObservationHandler(
                        new PropagatingSenderTracingObservationHandler<>(tracer, propagator),
                        new PropagatingReceiverTracingObservationHandler<>(tracer, propagator),
                        new DefaultTracingObservationHandler(tracer)));
        return ObservedTelemetry.of(registry, propagator);
    }

    /** The telemetry that creates spans. */
    public Telemetry telemetry() {
        return telemetry;
    }

    /** Exports the remaining spans and stops. */
    public Mono<Void> close() {
        return Mono.create(sink -> {
            CompletableResultCode done = provider.shutdown();
            done.whenComplete(sink::success);
        });
    }
}
