package dev.inlay.internal.block;

import dev.inlay.component.Component;
import dev.inlay.component.ComponentContext;
import dev.inlay.internal.component.ComponentCode;
import dev.inlay.internal.component.ComponentHandle;
import dev.inlay.internal.component.ComponentLookup;
import dev.inlay.internal.support.ErrorMessages;
import dev.inlay.internal.time.Sessions;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

/**
 * Consumes from a component. It subscribes again whenever the component ends the subscription, the connection is lost or the
 * component is replaced, after a pause that grows while attempts fail.
 *
 * <p>Thread-safe.
 *
 * @param <C> the interface of the component
 */
public final class ComponentSubscription<C extends Component> {

    private static final Duration FIRST_PAUSE = Duration.ofMillis(500);

    /** Short enough for events to flow within 5 seconds after a failover. */
    private static final Duration MAX_PAUSE = Duration.ofSeconds(3);

    /** Dapr's limit for calls in progress when a subscription stops. */
    private static final Duration DRAIN_LIMIT = Duration.ofSeconds(30);

    private final ComponentLookup components;
    private final TimeSource time;
    private final Mono<Void> previous;
    private final Subscriber<C> subscriber;
    private final Disposable.Swap work = Disposables.swap();
    private final Disposable.Swap changes = Disposables.swap();

    /** Tells the component to stop. */
    private final Sinks.Empty<Void> stopRequest = Sinks.empty();

    /** Completes when the component has stopped. */
    private final Sinks.Empty<Void> end = Sinks.empty();

    /** Cached, so that a caller who stops waiting does not cancel the deliveries in progress. */
    private final Mono<Void> stop = Mono.defer(this::drain).cache();

    private volatile boolean stopped;

    /** Whether no attempt is in progress, and the next one is still to come. */
    private volatile boolean isPausing = true;

    /** Whether the component has ended the last attempt, because there is a new version of it. */
    private volatile boolean isReplaced;

    private @Nullable String loggedReason;

    /** The steps of one attempt. */
    public interface Subscriber<C extends Component> {

        /** The component; throws if there is none, or if it must not be used. */
        ComponentHandle<C> find();

        /** Consumes until the stop completes and the events in progress are finished, or until the connection is lost. */
        Mono<Void> subscribe(ComponentContext context, C component, Mono<Void> stop);

        /** Called once while attempts keep failing for the same reason. */
        void logInterruption(String reason);
    }

    /** @param previous completes when an earlier subscription to the same source has ended, so that events stay in order */
    public ComponentSubscription(
            ComponentLookup components, TimeSource time, Mono<Void> previous, Subscriber<C> subscriber) {
        this.components = components;
        this.time = time;
        this.previous = previous;
        this.subscriber = subscriber;
    }

    public void start() {
        changes.update(components.onChange(this::retry));
        connect();
    }

    private void connect() {
        Mono<Void> sessions = Sessions.keepOpen(Mono.defer(this::subscribeOnce), FIRST_PAUSE, MAX_PAUSE, time);
        work.update(previous.then(sessions).subscribe());
    }

    /** Subscribes at once if the next attempt was to come later. */
    private void retry() {
        if (isPausing && !stopped) {
            connect();
        }
    }

    /** Never fails. */
    private Mono<Void> subscribeOnce() {
        long start = time.nanoTime();
        isPausing = false;
        return Mono.defer(this::subscribe)
                .repeat(() -> isReplaced && !stopped)
                .then()
                .doOnError(error -> log(ErrorMessages.of(error), Sessions.isStable(time.since(start))))
                .onErrorComplete()
                .doOnTerminate(() -> {
                    isPausing = true;
                    if (stopped) {
                        end.tryEmitEmpty();
                    }
                });
    }

    private void log(String reason, boolean isNew) {
        if (isNew || !reason.equals(loggedReason)) {
            subscriber.logInterruption(reason);
        }
        loggedReason = reason;
    }

    private Mono<Void> subscribe() {
        isReplaced = false;
        ComponentHandle<C> handle = subscriber.find();
        C ready = handle.ifReady();
        return (ready != null ? Mono.just(ready) : handle.whenReady())
                .flatMap(component -> subscribe(handle, component));
    }

    /** Ends when the subscription stops or the component is replaced; then the events in progress are finished first. */
    private Mono<Void> subscribe(ComponentHandle<C> handle, C component) {
        Sinks.Empty<Void> replaced = Sinks.empty();
        Sinks.Empty<Void> ended = Sinks.empty();
        Mono<Void> release = Mono.defer(() -> {
            isReplaced = true;
            replaced.tryEmitEmpty();
            return ended.asMono();
        });
        Mono<Void> stopOrReplaced = Mono.firstWithSignal(stopRequest.asMono(), replaced.asMono());
        return Mono.using(
                        () -> handle.beforeClose(release),
                        user -> ComponentCode.guard(
                                Mono.defer(() -> subscriber.subscribe(handle.context(), component, stopOrReplaced))),
                        Disposable::dispose)
                .doFinally(signal -> ended.tryEmitEmpty());
    }

    /** Whether it has been stopped or cancelled. */
    public boolean isStopped() {
        return stopped;
    }

    /** Completes when a stop begins. */
    public Mono<Void> stopRequest() {
        return stopRequest.asMono();
    }

    /** Takes no more events, and completes when those in progress are finished, or after 30 seconds. */
    public Mono<Void> stop() {
        return stop;
    }

    private Mono<Void> drain() {
        stopped = true;
        stopRequest.tryEmitEmpty();
        return (isPausing ? Mono.<Void>empty() : end.asMono())
                .timeout(DRAIN_LIMIT, Mono.empty(), time.scheduler())
                .then(Mono.fromRunnable(this::dispose));
    }

    /** Ends at once. The component delivers the events in progress again. */
    public void cancel() {
        stopped = true;
        dispose();
        end.tryEmitEmpty();
    }

    private void dispose() {
        changes.dispose();
        work.dispose();
    }
}
