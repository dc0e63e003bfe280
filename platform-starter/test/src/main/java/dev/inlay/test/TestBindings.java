package dev.inlay.test;

import dev.inlay.InlayRuntime;
import dev.inlay.binding.BindingClient;
import dev.inlay.binding.BindingEvent;
import dev.inlay.binding.BindingException;
import dev.inlay.binding.BindingRequest;
import dev.inlay.binding.BindingResponse;
import dev.inlay.codec.JsonCodec;
import dev.inlay.internal.binding.BindingRegistry;
import dev.inlay.internal.support.BindingData;
import dev.inlay.internal.support.BlockingCalls;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;

/**
 * A test bean that replaces the external systems of bindings. It records the calls of output bindings, stubs their
 * responses, and delivers the events of input bindings.
 *
 * <p>The bean is available with {@link InlayTest @InlayTest} or {@link AutoConfigureInlay @AutoConfigureInlay}. In such
 * a test, no binding reaches its external system. Only {@code bindings.cron} runs, in virtual time. Each test sees only
 * its own calls and responses. The bean is thread-safe.
 */
public final class TestBindings {

    private static final Function<BindingRequest, @Nullable BindingResponse> NO_RESPONSE = request -> null;

    private final ObjectProvider<InlayRuntime> runtime;
    private final JsonCodec json;
    private final Map<String, Calls> calls = new ConcurrentHashMap<>();

    /** The calls of one binding. */
    static final class Calls {

        private final List<BindingRequest> requests = new CopyOnWriteArrayList<>();
        private volatile Function<BindingRequest, @Nullable BindingResponse> responder = NO_RESPONSE;

        @Nullable BindingResponse answer(BindingRequest request) {
            requests.add(request);
            return responder.apply(request);
        }
    }

    TestBindings(ObjectProvider<InlayRuntime> runtime, JsonCodec json) {
        this.runtime = runtime;
        this.json = json;
    }

    /**
     * Delivers an event of an input binding to the application, and returns when the application has handled it. If the
     * {@link dev.inlay.binding.Binding @Binding} method fails so that the event would not be acknowledged, this method
     * throws the same exception.
     *
     * @param binding the name of the binding's component
     * @param data the data of the event: a {@code byte[]} is passed unchanged, a string as UTF-8, {@code null} as no
     *     data, and any other value as JSON
     * @throws IllegalArgumentException if no input binding has the name, or if the application does not receive its
     *     events
     */
    public void deliver(String binding, @Nullable Object data) {
        deliver(binding, data, Map.of());
    }

    /**
     * Delivers an event of an input binding to the application, and returns when the application has handled it. If the
     * {@link dev.inlay.binding.Binding @Binding} method fails so that the event would not be acknowledged, this method
     * throws the same exception.
     *
     * @param binding the name of the binding's component
     * @param data the data of the event: a {@code byte[]} is passed unchanged, a string as UTF-8, {@code null} as no
     *     data, and any other value as JSON
     * @param metadata the metadata of the event, which the application gets as headers
     * @throws IllegalArgumentException if no input binding has the name, or if the application does not receive its
     *     events
     */
    public void deliver(String binding, @Nullable Object data, Map<String, String> metadata) {
        BindingEvent event = new BindingEvent(BindingData.encode(data, json), metadata);
        BlockingCalls.await(
                runtime.getObject().client(BindingRegistry.class).deliver(binding, event),
                "a delivery",
                "a thread of the test");
    }

    /**
     * Returns the calls that an output binding has received in this test. Each retry counts as a call.
     *
     * @param binding the name of the binding's component
     * @return the requests, in the order of their arrival
     * @throws IllegalArgumentException if the application has no binding with the name
     */
    public List<BindingRequest> requests(String binding) {
        return List.copyOf(find(binding).requests);
    }

    /**
     * Returns the data of the calls that an output binding has received in this test. Use {@link #requests} to check
     * operations and metadata as well.
     *
     * @param <T> the type of the data
     * @param binding the name of the binding's component
     * @param dataType the class to which the data is converted
     * @return the data of each call in the order of arrival, with {@code null} for a call without data
     * @throws IllegalArgumentException if the application has no binding with the name
     */
    public <T> List<@Nullable T> sent(String binding, Class<T> dataType) {
        return requests(binding).stream()
                .<@Nullable T>map(request -> BindingData.decode(request.data(), dataType, json))
                .toList();
    }

    /**
     * Stubs an output binding so that all its calls return the same data. Without a stub, calls succeed with an empty
     * response.
     *
     * @param binding the name of the binding's component
     * @param data the data of the response, which is converted as {@link BindingClient} converts the data of a request
     * @throws IllegalArgumentException if the application has no binding with the name
     */
    public void respondWith(String binding, @Nullable Object data) {
        BindingResponse response = new BindingResponse(BindingData.encode(data, json), Map.of());
        respond(binding, request -> response);
    }

    /**
     * Stubs an output binding with a function that computes the response to each call.
     *
     * @param binding the name of the binding's component
     * @param responder a function that returns the response, or {@code null} for an empty one. To fail the call, it
     *     throws an exception such as {@link BindingException#failed}
     * @throws IllegalArgumentException if the application has no binding with the name
     */
    public void respond(String binding, Function<BindingRequest, @Nullable BindingResponse> responder) {
        find(binding).responder = responder;
    }

    private Calls find(String binding) {
        Calls found = calls.get(binding);
        if (found == null) {
            throw new IllegalArgumentException(
                    "there is no binding '" + binding + "' (expected: one of " + new TreeSet<>(calls.keySet()) + ")");
        }
        return found;
    }

    Calls register(String binding) {
        return calls.computeIfAbsent(binding, name -> new Calls());
    }

    void clear() {
        calls.values().forEach(each -> {
            each.requests.clear();
            each.responder = NO_RESPONSE;
        });
    }
}
