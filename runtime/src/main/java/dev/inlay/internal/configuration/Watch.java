package dev.inlay.internal.configuration;

import dev.inlay.configuration.ConfigurationClient;
import dev.inlay.configuration.ConfigurationItem;
import dev.inlay.configuration.ConfigurationStore;
import dev.inlay.internal.block.ComponentClient;
import dev.inlay.internal.component.ComponentCode;
import dev.inlay.internal.component.ComponentHandle;
import dev.inlay.internal.support.ErrorMessages;
import dev.inlay.internal.time.Handoff;
import dev.inlay.internal.time.Sessions;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.util.Collections;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.util.context.Context;

/**
 * Follows the keys of one subscription. It reads items only when the subscriber asks for the next change, so nothing but
 * {@linkplain PendingKeys keys} waits for a slow one.
 *
 * <p>Invariant: every session with a store begins by comparing all items with those that the subscriber has. So whatever goes wrong
 * only has to end the session. Thread-safe.
 */
final class Watch implements Disposable {

    private static final Logger LOG = LoggerFactory.getLogger(ConfigurationClient.class);
    private static final Duration FIRST_PAUSE = Duration.ofMillis(200);
    private static final Duration MAX_PAUSE = Duration.ofSeconds(3);

    /** @param reportsEqual whether a write is a change even if the item stays the same, as in Dapr's APIs */
    record Request(String store, Set<String> keys, Map<String, String> metadata, boolean reportsEqual) {}

    private record Session(ConfigurationStore store, Sinks.Empty<Void> end) {}

    private final Request request;
    private final ComponentClient<ConfigurationStore> stores;
    private final TimeSource time;
    private final PendingKeys pending = new PendingKeys();
    private final Disposable.Swap sessions = Disposables.swap();
    private final Sinks.Empty<Void> started = Sinks.empty();
    private final Map<String, ConfigurationItem> known = new ConcurrentHashMap<>();

    /** The last one that has begun to report changes. */
    private volatile @Nullable Session session;

    private volatile @Nullable String loggedReason;

    Watch(Request request, ComponentClient<ConfigurationStore> stores, TimeSource time) {
        this.request = request;
        this.stores = stores;
        this.time = time;
    }

    /** Begins to watch, and then reads the current items. Fails if the first attempt does. */
    Mono<Map<String, ConfigurationItem>> start() {
        // Sessions serve no caller, so they must not be opened with the thread-bound context of one.
        return Handoff.leaveThread(time.detachedScheduler())
                .then(Mono.defer(() -> {
                    sessions.update(Sessions.keepOpen(Mono.defer(this::open), FIRST_PAUSE, MAX_PAUSE, time)
                            .contextWrite(ofCaller -> Context.empty())
                            .subscribe());
                    return started.asMono();
                }))
                .then(Mono.defer(() -> {
                    pending.take();
                    return Objects.requireNonNull(session).store().get(request.keys(), request.metadata());
                }))
                .doOnNext(known::putAll);
    }

    private Mono<Void> open() {
        return Mono.fromSupplier(() -> stores.find(request.store()))
                .flatMap(handle -> handle.whenReady().flatMap(store -> follow(handle, store)))
                .doOnError(this::interrupted);
    }

    private Mono<Void> follow(ComponentHandle<ConfigurationStore> handle, ConfigurationStore store) {
        Session next = new Session(store, Sinks.empty());
        return Mono.using(
                () -> handle.beforeClose(Mono.fromRunnable(next.end()::tryEmitEmpty)),
                user -> ComponentCode.guard(Flux.defer(() -> store.watch(request.keys(), request.metadata()))
                        .takeUntilOther(next.end().asMono())
                        .doOnNext(keys -> changed(next, keys))
                        .then()),
                Disposable::dispose);
    }

    private void changed(Session reporting, Set<String> keys) {
        session = reporting;
        Set<String> wanted = request.keys().isEmpty()
                ? keys
                : keys.stream().filter(request.keys()::contains).collect(Collectors.toSet());
        if (keys.isEmpty() || !wanted.isEmpty()) {
            pending.add(wanted);
        }
        started.tryEmitEmpty();
    }

    /** Logs a reason once while attempts keep failing for it. */
    private void interrupted(Throwable error) {
        String reason = ErrorMessages.of(error);
        if (!started.tryEmitError(error).isSuccess() && !sessions.isDisposed() && !reason.equals(loggedReason)) {
            loggedReason = reason;
            LOG.warn("A subscription to the configuration store {} is interrupted: {}", request.store(), reason);
        }
    }

    /** The changes after {@link #start}, for one subscriber. Never ends or fails. */
    Flux<Map<String, ConfigurationItem>> changes() {
        return pending.whenAny()
                // A store in memory reports a change on the thread of the writer.
                .flatMap(any -> Handoff.leaveThread(time.detachedScheduler()).then(Mono.defer(this::readPending)))
                .repeat()
                .filter(changed -> !changed.isEmpty());
    }

    private Mono<Map<String, ConfigurationItem>> readPending() {
        PendingKeys.Taken taken = pending.take();
        if (taken.isEmpty()) {
            return Mono.empty();
        }
        Session current = Objects.requireNonNull(session);
        Mono<Map<String, ConfigurationItem>> read = Mono.defer(
                () -> current.store().get(taken.isAll() ? request.keys() : taken.keys(), request.metadata()));
        return Handoff.guardedFromIo(read, time.detachedScheduler(), ComponentCode::explain)
                .map(items -> compare(taken, items))
                .onErrorResume(error -> {
                    interrupted(error);
                    current.end().tryEmitEmpty();
                    return Mono.empty();
                });
    }

    private Map<String, ConfigurationItem> compare(PendingKeys.Taken taken, Map<String, ConfigurationItem> items) {
        loggedReason = null;
        Map<String, ConfigurationItem> changed = new TreeMap<>();
        items.forEach((key, item) -> {
            if (!item.equals(known.put(key, item))
                    || (request.reportsEqual() && taken.keys().contains(key))) {
                changed.put(key, item);
            }
        });
        for (String key : taken.isAll() ? known.keySet() : taken.keys()) {
            if (!items.containsKey(key) && known.remove(key) != null) {
                changed.put(key, ConfigurationItem.DELETED);
            }
        }
        return Collections.unmodifiableMap(changed);
    }

    @Override
    public void dispose() {
        sessions.dispose();
    }
}
