package dev.inlay.internal.health;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Supplier;

/**
 * Tracks which parts of the runtime are ready. The runtime is ready when all registered parts are. Outbound readiness,
 * which means that the application can call the runtime, is separate, because it comes before the application has
 * started.
 *
 * <p>Thread-safe.
 */
public final class Readiness {

    private final Map<String, State> parts = new LinkedHashMap<>();
    private volatile boolean outboundReady;

    /** @param reason what the part waits for, as text; empty if unknown */
    private record State(boolean ready, Supplier<String> reason) {}

    /** A part of the runtime with its own readiness. */
    public final class Part {

        private final String name;

        private Part(String name) {
            this.name = name;
        }

        public void ready() {
            set(name, true);
        }

        public void notReady() {
            set(name, false);
        }

        /** Sets what this part waits for, as text for people: {@code sentry at dapr-sentry:443: connection refused}. */
        public Part waitingFor(String reason) {
            return waitingFor(() -> reason);
        }

        /** The same for a text that changes; the supplier can be called on any thread. */
        public Part waitingFor(Supplier<String> reason) {
            synchronized (parts) {
                parts.computeIfPresent(name, (part, state) -> new State(state.ready, reason));
            }
            return this;
        }
    }

    /**
     * Registers a part, which is not ready at first.
     *
     * @param name its name in Dapr's responses, as {@code grpc-api-server}
     */
    public Part part(String name) {
        set(name, false);
        return new Part(name);
    }

    private void set(String name, boolean ready) {
        synchronized (parts) {
            State before = parts.get(name);
            parts.put(name, new State(ready, before == null ? () -> "" : before.reason));
        }
    }

    /** The names of the parts that are not ready, in the order of their registration. */
    public List<String> unreadyParts() {
        return mapUnready((name, state) -> name);
    }

    /** What the parts wait for, as far as they have set it. */
    public List<String> waitingFor() {
        return mapUnready((name, state) -> state.reason).stream()
                .map(Supplier::get)
                .filter(text -> !text.isEmpty())
                .toList();
    }

    private <T> List<T> mapUnready(BiFunction<String, State, T> mapping) {
        synchronized (parts) {
            List<T> unready = new ArrayList<>();
            parts.forEach((name, state) -> {
                if (!state.ready) {
                    unready.add(mapping.apply(name, state));
                }
            });
            return unready;
        }
    }

    public boolean isReady() {
        return unreadyParts().isEmpty();
    }

    public boolean isOutboundReady() {
        return outboundReady;
    }

    public void setOutboundReady(boolean ready) {
        outboundReady = ready;
    }
}
