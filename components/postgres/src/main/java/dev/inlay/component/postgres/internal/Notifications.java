package dev.inlay.component.postgres.internal;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import dev.inlay.internal.configuration.ConfigurationItems;
import dev.inlay.time.TimeSource;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.publisher.Flux;
import reactor.core.publisher.FluxSink;
import reactor.core.publisher.Mono;

/**
 * The notifications of a configuration table's trigger. All subscriptions to a channel share one connection, since a server has few.
 * Thread-safe.
 */
final class Notifications {

    static final String REQUEST_FIELD = "pgNotifyChannel";
    static final String EXPECTED = "(expected: up to 63 lower-case letters, digits and underscores)";

    /** Requests can name channels, and each takes a connection. */
    private static final int MAX_CHANNELS = 8;

    private static final JsonFactory JSON = new JsonFactory();

    private final Server server;
    private final @Nullable String configured;
    private final TimeSource time;

    /** Guarded by this. */
    private final Map<String, Listener> listeners = new HashMap<>();

    /** @param configured the channel of the manifest, which takes precedence over that of a request */
    Notifications(Server server, @Nullable String configured, TimeSource time) {
        this.server = server;
        this.configured = configured;
        this.time = time;
    }

    static boolean isChannel(String name) {
        return name.matches("[a-z0-9_./]{1,63}");
    }

    /** As {@link dev.inlay.configuration.ConfigurationStore#watch}. */
    Flux<Set<String>> changes(Map<String, String> metadata) {
        return Flux.<Set<String>>create(watcher -> join(channel(metadata), watcher));
    }

    private String channel(Map<String, String> metadata) {
        if (configured != null) {
            return configured;
        }
        String channel = metadata.entrySet().stream()
                .filter(field -> field.getKey().equalsIgnoreCase(REQUEST_FIELD))
                .map(Map.Entry::getValue)
                .findFirst()
                .orElseThrow(() ->
                        new IllegalArgumentException("the store has no channel for notifications (cure: set the field"
                                + " 'notifyChannel' of the component, or '" + REQUEST_FIELD
                                + "' of the request, to the channel of the table's trigger)"));
        if (!isChannel(channel)) {
            throw new IllegalArgumentException(REQUEST_FIELD + " is invalid " + EXPECTED);
        }
        return channel;
    }

    private void join(String channel, FluxSink<Set<String>> watcher) {
        Listener listener;
        boolean isFirst;
        synchronized (this) {
            isFirst = !listeners.containsKey(channel);
            if (isFirst && listeners.size() >= MAX_CHANNELS) {
                throw new IllegalArgumentException("subscriptions use " + MAX_CHANNELS
                        + " channels already (cure: let the trigger of the table notify one)");
            }
            listener = listeners.computeIfAbsent(channel, Listener::new);
            listener.watchers.put(watcher, new AtomicBoolean());
        }
        watcher.onDispose(() -> listener.leave(watcher));
        if (isFirst) {
            listener.start();
        } else if (listener.isListening) {
            listener.tell(watcher, Set.of());
        }
    }

    /** The key in Dapr's payload, {@code {"data": {"key": …}}}. None for any other payload, so that all keys are compared. */
    private static Set<String> keyOf(String payload) {
        try (JsonParser json = JSON.createParser(payload)) {
            while (json.nextToken() != null) {
                if (json.currentToken() == JsonToken.VALUE_STRING
                        && json.getParsingContext().pathAsPointer().toString().equalsIgnoreCase("/data/key")) {
                    return Set.of(json.getText());
                }
            }
            return Set.of();
        } catch (IOException notJson) {
            return Set.of();
        }
    }

    void close() {
        List<Listener> open;
        synchronized (this) {
            open = List.copyOf(listeners.values());
        }
        open.forEach(listener -> listener.end(FluxSink::complete));
    }

    private final class Listener {

        private final String channel;

        /** With whether each has had its first element. */
        private final Map<FluxSink<Set<String>>, AtomicBoolean> watchers = new ConcurrentHashMap<>();

        private final Disposable.Swap connection = Disposables.swap();
        private volatile boolean isListening;

        Listener(String channel) {
            this.channel = channel;
        }

        void start() {
            Flux<String> comparisons = Mono.delay(ConfigurationItems.COMPARISON_INTERVAL, time.scheduler())
                    .filter(tick -> isListening)
                    .map(tick -> "")
                    .repeat();
            connection.update(server.listen('"' + channel + '"', () -> notified(""))
                    .concatWith(Mono.error(() -> new IOException("the connection was lost")))
                    .mergeWith(comparisons)
                    .subscribe(
                            this::notified,
                            error -> end(watcher -> watcher.error(DatabaseException.of(server.address(), error)))));
        }

        private void notified(String payload) {
            isListening = true;
            Set<String> keys = keyOf(payload);
            watchers.keySet().forEach(watcher -> tell(watcher, keys));
        }

        void tell(FluxSink<Set<String>> watcher, Set<String> keys) {
            AtomicBoolean hasBegun = watchers.get(watcher);
            if (hasBegun != null) {
                watcher.next(hasBegun.getAndSet(true) ? keys : Set.of());
            }
        }

        void leave(FluxSink<Set<String>> watcher) {
            synchronized (Notifications.this) {
                watchers.remove(watcher);
                if (!watchers.isEmpty()) {
                    return;
                }
                listeners.remove(channel, this);
            }
            connection.dispose();
        }

        void end(Consumer<FluxSink<Set<String>>> signal) {
            synchronized (Notifications.this) {
                listeners.remove(channel, this);
            }
            watchers.keySet().forEach(signal);
        }
    }
}
