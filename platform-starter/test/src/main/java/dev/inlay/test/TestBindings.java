package dev.inlay.test;

import dev.inlay.InlayRuntime;
import dev.inlay.binding.BindingClient;
import dev.inlay.binding.BindingEvent;
import dev.inlay.binding.BindingException;
import dev.inlay.binding.BindingRequest;
import dev.inlay.binding.BindingResponse;
import dev.inlay.binding.internal.BindingData;
import dev.inlay.binding.internal.BindingRegistry;
import dev.inlay.codec.JsonCodec;
import dev.inlay.time.BlockingCalls;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;

/**
 * The bindings of a test with {@link InlayTest} or {@link AutoConfigureInlay}. None of them reaches its external system: calls of output
 * bindings are recorded, and the test sends the events of input bindings. Only {@code bindings.cron} runs, in virtual time. Each test
 * sees only its own calls and responses. Thread-safe.
 *
 * <p>The methods take the name of a component, and throw {@link IllegalArgumentException} if it is no binding. Data are converted as by
 * {@link BindingClient}.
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

    /** Delivers an event without metadata. */
    public void deliver(String binding, @Nullable Object data) {
        deliver(binding, data, Map.of());
    }

    /**
     * Delivers an event of an input binding, and returns when the application has handled it. Throws what the method has thrown if the
     * event would not be acknowledged.
     */
    public void deliver(String binding, @Nullable Object data, Map<String, String> metadata) {
        BindingEvent event = new BindingEvent(BindingData.encode(data, json), metadata);
        BlockingCalls.await(
                runtime.getObject().client(BindingRegistry.class).deliver(binding, event),
                "a delivery",
                "a thread of the test");
    }

    /** The calls that have reached an output binding, in this order. Each retry is a call. */
    public List<BindingRequest> requests(String binding) {
        return List.copyOf(find(binding).requests);
    }

    /** The data of {@link #requests}. */
    public <T> List<@Nullable T> sent(String binding, Class<T> dataType) {
        return requests(binding).stream()
                .<@Nullable T>map(request -> BindingData.decode(request.data(), dataType, json))
                .toList();
    }

    /** Lets all calls of an output binding return these data. Without this, calls succeed and have no response. */
    public void respondWith(String binding, @Nullable Object data) {
        BindingResponse response = new BindingResponse(BindingData.encode(data, json), Map.of());
        respond(binding, request -> response);
    }

    /**
     * Lets a function answer the calls of an output binding.
     *
     * @param responder returns null for no response, or throws to fail the call, as with {@link BindingException#failed}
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
