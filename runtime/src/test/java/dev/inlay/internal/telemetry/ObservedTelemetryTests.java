package dev.inlay.internal.telemetry;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.message.InvokeRequest;
import dev.inlay.message.InvokeResponse;
import dev.inlay.message.MessageBody;
import dev.inlay.message.MessageHeaders;
import io.micrometer.common.KeyValue;
import io.micrometer.common.KeyValues;
import io.micrometer.observation.GlobalObservationConvention;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationHandler;
import io.micrometer.observation.ObservationRegistry;
import io.micrometer.observation.contextpropagation.ObservationThreadLocalAccessor;
import io.micrometer.observation.tck.TestObservationRegistry;
import io.micrometer.observation.tck.TestObservationRegistryAssert;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;
import reactor.test.StepVerifier;

class ObservedTelemetryTests {

    private static final ComponentObservation STORES = new ComponentObservation("state", "state", "An operation.");

    private static final Duration LIMIT = Duration.ofSeconds(10);
    private static final InvokeRequest REQUEST = new InvokeRequest("orders", "POST", "/neworder");

    private final TestObservationRegistry registry = TestObservationRegistry.create();
    private final Telemetry telemetry = ObservedTelemetry.of(registry);

    private static InvokeResponse response(int status) {
        return new InvokeResponse(status, MessageHeaders.empty(), MessageBody.empty());
    }

    private static Function<InvokeRequest, Mono<InvokeResponse>> respondingWith(int status) {
        return request -> Mono.just(response(status));
    }

    private static <T> void await(Mono<T> call) {
        StepVerifier.create(call)
                .thenConsumeWhile(value -> true)
                .expectComplete()
                .verify(LIMIT);
    }

    private TestObservationRegistryAssert observed() {
        return TestObservationRegistryAssert.assertThat(registry);
    }

    @Test
    void anOperationOnAComponentIsObserved() {
        await(telemetry.observeComponent(STORES, "statestore", "get", () -> Mono.just("value")));

        observed()
                .hasSingleObservationThat()
                .hasNameEqualTo("inlay.state")
                .hasContextualNameEqualTo("state/statestore/get")
                .hasLowCardinalityKeyValue("component", "statestore")
                .hasLowCardinalityKeyValue("operation", "get")
                .hasHighCardinalityKeyValue("db.system", "state")
                .hasHighCardinalityKeyValue("db.name", "statestore")
                .doesNotHaveError()
                .hasBeenStarted()
                .hasBeenStopped();
    }

    @Test
    void aDeliveryToTheApplicationIsObserved() {
        ComponentObservation deliveries = new ComponentObservation("pubsub", "pubsub", "A delivery.");
        await(telemetry.observeInbound(
                deliveries, "broker", "orders", MessageHeaders.empty(), headers -> Mono.just("ok")));

        observed()
                .hasSingleObservationThat()
                .hasNameEqualTo("inlay.pubsub")
                .hasContextualNameEqualTo("pubsub/orders")
                .hasLowCardinalityKeyValue("component", "broker")
                .hasLowCardinalityKeyValue("operation", "orders")
                .hasBeenStopped();
    }

    @Test
    void nothingIsObservedBeforeTheSubscription() {
        Mono<String> call = telemetry.observeComponent(STORES, "s", "get", () -> Mono.just("value"));
        observed().doesNotHaveAnyObservation();
        await(call);
        observed().hasNumberOfObservationsEqualTo(1);
    }

    @Test
    void anErrorIsRecordedAndReturned() {
        StepVerifier.create(telemetry.observeComponent(STORES, "s", "get", () -> {
                    throw new IllegalStateException("no");
                }))
                .expectErrorMessage("no")
                .verify(LIMIT);
        observed().hasSingleObservationThat().hasError().hasBeenStopped();
    }

    @Test
    void cancellationStopsTheObservation() {
        telemetry.observeComponent(STORES, "s", "get", Mono::never).subscribe().dispose();
        observed().hasSingleObservationThat().doesNotHaveError().hasBeenStopped();
    }

    @ParameterizedTest
    @CsvSource({"POST, 503, POST, 503", "BREW, 200, OTHER, 200"})
    void aCallToAnotherApplicationHasVerbAndStatus(String verb, int status, String verbKey, String statusKey) {
        await(telemetry.observeClientCall(new InvokeRequest("orders", verb, "a/b"), respondingWith(status)));

        observed()
                .hasSingleObservationThat()
                .hasNameEqualTo("inlay.invoke.client")
                .hasContextualNameEqualTo("CallLocal/orders/a/b")
                .hasLowCardinalityKeyValue("app.id", "orders")
                .hasLowCardinalityKeyValue("method", verbKey)
                .hasLowCardinalityKeyValue("status", statusKey)
                .hasHighCardinalityKeyValue("dapr.invoke_method", "a/b")
                .hasHighCardinalityKeyValue("net.peer.name", "orders")
                .hasHighCardinalityKeyValue("rpc.service", "ServiceInvocation")
                .hasBeenStopped();
    }

    @Test
    void aCallWithoutAResponseHasNoStatus() {
        StepVerifier.create(
                        telemetry.observeClientCall(REQUEST, request -> Mono.error(new IllegalStateException("gone"))))
                .expectErrorMessage("gone")
                .verify(LIMIT);
        observed()
                .hasSingleObservationThat()
                .hasLowCardinalityKeyValue("status", "none")
                .hasError();
    }

    @ParameterizedTest
    @CsvSource({"client, client", "'', unknown"})
    void aCallFromAnotherApplicationHasTheCallersAppId(String caller, String key) {
        await(telemetry.observeServerCall(REQUEST, caller, respondingWith(204)));

        observed()
                .hasSingleObservationThat()
                .hasNameEqualTo("inlay.invoke.server")
                .hasContextualNameEqualTo("CallLocal/orders/neworder")
                .hasLowCardinalityKeyValue("app.id", key)
                .hasLowCardinalityKeyValue("status", "204");
    }

    @Test
    void aCallOfAnActorIsObservedOnBothSides() {
        InvokeRequest request = new InvokeRequest("", "POST", "add");
        await(telemetry.observeActorCall(
                "Cart",
                "42",
                request,
                sent -> telemetry.observeReceivedActorCall("Cart", "42", sent, respondingWith(200))));

        observed().hasNumberOfObservationsEqualTo(2);
        for (String name : List.of("inlay.actor.client", "inlay.actor.server")) {
            observed()
                    .hasObservationWithNameEqualTo(name)
                    .that()
                    .hasContextualNameEqualTo("CallActor/Cart/add")
                    .hasLowCardinalityKeyValue("actor.type", "Cart")
                    .hasLowCardinalityKeyValue("status", "200")
                    .hasHighCardinalityKeyValue("rpc.service", "ServiceInvocation")
                    .hasHighCardinalityKeyValue("dapr.actor", "Cart.42")
                    .hasBeenStopped();
        }
    }

    @Test
    void theNumberOfAppIdsIsLimited() {
        ObservationRegistry made = ObservationRegistry.create();
        Set<String> apps = new HashSet<>();
        made.observationConfig().observationHandler(new ObservationHandler<>() {
            @Override
            public void onStop(Observation.Context context) {
                apps.add(context.getLowCardinalityKeyValue("app.id").getValue());
            }

            @Override
            public boolean supportsContext(Observation.Context context) {
                return true;
            }
        });
        Telemetry telemetry = ObservedTelemetry.of(made);
        InvokeResponse response = new InvokeResponse(200, MessageHeaders.empty(), MessageBody.empty());
        for (int i = 0; i < 1_000; i++) {
            InvokeRequest request = new InvokeRequest("callee" + i, "GET", "m");
            await(telemetry.observeClientCall(request, any -> Mono.just(response)));
            await(telemetry.observeServerCall(request, "caller" + i, any -> Mono.just(response)));
        }

        assertThat(apps).hasSize(2 * InvokeNames.MAX_APPS + 1).contains("OTHER");
    }

    @Test
    void observationsAreNestedAcrossThreads() {
        Mono<InvokeResponse> call = telemetry.observeServerCall(
                REQUEST,
                "client",
                request -> Mono.just(request)
                        .publishOn(Schedulers.parallel())
                        .flatMap(r -> telemetry.observeComponent(STORES, "s", "set", () -> Mono.just(response(200)))));
        await(call);

        observed()
                .hasObservationWithNameEqualTo("inlay.state")
                .that()
                .hasParentObservationContextMatching(parent -> "inlay.invoke.server".equals(parent.getName()));
    }

    @Test
    void theObservationIsInReactorsContext() {
        AtomicReference<Object> found = new AtomicReference<>();
        await(telemetry.observeServerCall(
                REQUEST,
                "client",
                request -> Mono.deferContextual(view -> {
                    Observation observation = view.get(ObservationThreadLocalAccessor.KEY);
                    found.set(observation.getContextView().getName());
                    return Mono.just(response(200));
                })));
        assertThat(found).hasValue("inlay.invoke.server");
    }

    @Test
    void withoutATracerTraceHeadersAreUnchanged() {
        MessageHeaders headers = MessageHeaders.builder()
                .add("traceparent", "00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01")
                .add("tracestate", "vendor=1")
                .add("baggage", "user=7")
                .build();
        List<InvokeRequest> sent = new CopyOnWriteArrayList<>();
        List<InvokeRequest> received = new CopyOnWriteArrayList<>();
        await(telemetry.observeClientCall(REQUEST.withHeaders(headers), request -> {
            sent.add(request);
            return telemetry.observeServerCall(request, "client", inner -> {
                received.add(inner);
                return Mono.just(response(200));
            });
        }));

        assertThat(sent.get(0).headers()).isEqualTo(headers);
        assertThat(received.get(0).headers()).isEqualTo(headers);
    }

    @Test
    void aGlobalConventionOverridesNamesAndKeys() {
        class Renamed implements GlobalObservationConvention<InvokeClientObservationContext> {
            @Override
            public boolean supportsContext(Observation.Context context) {
                return context instanceof InvokeClientObservationContext;
            }

            @Override
            public String getName() {
                return "calls";
            }

            @Override
            public KeyValues getLowCardinalityKeyValues(InvokeClientObservationContext context) {
                InvokeResponse response = context.response();
                return KeyValues.of(KeyValue.of("ok", String.valueOf(response != null && response.isSuccess())));
            }
        }
        registry.observationConfig().observationConvention(new Renamed());

        await(telemetry.observeClientCall(REQUEST, respondingWith(200)));

        observed().hasSingleObservationThat().hasNameEqualTo("calls").hasLowCardinalityKeyValue("ok", "true");
    }

    @Test
    void withTheNoOpRegistryTelemetryIsDisabled() {
        assertThat(ObservedTelemetry.of(ObservationRegistry.NOOP)).isSameAs(Telemetry.none());
    }
}
