package dev.inlay.internal.pubsub;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import brave.Tracing;
import brave.handler.MutableSpan;
import brave.handler.SpanHandler;
import brave.propagation.TraceContext;
import dev.inlay.internal.telemetry.ObservedTelemetry;
import dev.inlay.message.MessageHeaders;
import dev.inlay.pubsub.PublishRequest;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationHandler.FirstMatchingCompositeObservationHandler;
import io.micrometer.observation.ObservationRegistry;
import io.micrometer.tracing.brave.bridge.BraveCurrentTraceContext;
import io.micrometer.tracing.brave.bridge.BravePropagator;
import io.micrometer.tracing.brave.bridge.BraveTracer;
import io.micrometer.tracing.brave.bridge.W3CPropagation;
import io.micrometer.tracing.handler.DefaultTracingObservationHandler;
import io.micrometer.tracing.handler.PropagatingReceiverTracingObservationHandler;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class OutboxTraceTests extends PubsubFixture {

    private final List<MutableSpan> spans = new CopyOnWriteArrayList<>();
    private final Tracing tracing = Tracing.newBuilder()
            .propagationFactory(new W3CPropagation())
            .traceId128Bit(true)
            .addSpanHandler(new SpanHandler() {
                @Override
                public boolean end(@Nullable TraceContext context, MutableSpan span, @Nullable Cause cause) {
                    spans.add(span);
                    return true;
                }
            })
            .build();

    @AfterEach
    void closeTracing() {
        tracing.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"false", "true"})
    void a_stored_event_and_its_publication_continue_the_trace_of_the_publishers_thread(String isRaw)
            throws IOException {
        var tracer = new BraveTracer(tracing.tracer(), new BraveCurrentTraceContext(tracing.currentTraceContext()));
        var propagator = new BravePropagator(tracing);
        ObservationRegistry registry = ObservationRegistry.create();
        registry.observationConfig()
                .observationHandler(new FirstMatchingCompositeObservationHandler(
                        new PropagatingReceiverTracingObservationHandler<>(tracer, propagator),
                        new DefaultTracingObservationHandler(tracer)));
        telemetry = ObservedTelemetry.of(registry, propagator);
        start("", "");
        EventPreparation events = runtime().client(EventPreparation.class);
        PublishRequest request = new PublishRequest(
                "pubsub",
                "orders",
                "7".getBytes(UTF_8),
                "application/json",
                Map.of("rawPayload", isRaw),
                MessageHeaders.empty());

        PublishRequest prepared = Objects.requireNonNull(Observation.createNotStarted("order", registry)
                .observe(() -> events.prepare(request).block(LIMIT)));
        PublishRequest stored = new PublishRequest(
                "pubsub",
                "orders",
                prepared.data(),
                prepared.contentType(),
                prepared.metadata(),
                MessageHeaders.empty());
        events.inTraceOf(stored, () -> runtime().client(RawPublishClient.class).publish(stored))
                .block(LIMIT);

        String traceId = spans.get(0).traceId();
        assertThat(spans).extracting(MutableSpan::name).contains("order", "pubsub/pubsub/orders");
        assertThat(spans).extracting(MutableSpan::traceId).containsOnly(traceId);
        assertThat(EventEnvelope.received(published.get(0), "pubsub", Boolean.parseBoolean(isRaw))
                        .trace()
                        .first("traceparent"))
                .contains(traceId);
    }
}
