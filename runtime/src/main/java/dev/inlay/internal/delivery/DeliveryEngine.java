package dev.inlay.internal.delivery;

import dev.inlay.internal.delivery.Lane.Entry;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.BaseSubscriber;
import reactor.core.publisher.Mono;
import reactor.core.publisher.MonoSink;
import reactor.core.publisher.Sinks;
import reactor.util.context.Context;

/**
 * Gives the events of one subscription to its handler, as a {@link Window} decides. The source adds events in their order, as many
 * as there is {@linkplain #room() room} for, and is told what to acknowledge.
 *
 * <p>Thread-safe. Without an executor, the handler is called on the threads that add events and on those on which it completes.
 *
 * @param <E> an event with what the source needs to acknowledge it
 */
public final class DeliveryEngine<E> {

    /** A handler that runs for one or two of these blocks its key. */
    private static final Duration STALL_INTERVAL = Duration.ofSeconds(2);

    private enum Phase {
        NEW,
        RUNNING,
        ENDED
    }

    private final EventSource<E> source;
    private final Function<E, Mono<Void>> handler;
    private final TimeSource time;
    private final Executor executor;
    private final Runnable work = this::work;
    private final AtomicInteger signals = new AtomicInteger();
    private final Sinks.Empty<Void> end = Sinks.empty();
    private volatile Context context = Context.empty();

    /** Also the lock of the fields below. */
    private final Window<E> window;

    private final Set<Task> tasks = new HashSet<>();
    private final Waiters roomWaiters;
    private final Waiters idleWaiters;
    private Phase phase = Phase.NEW;
    private boolean isPaused;
    private boolean isStopping;
    private boolean isDraining;
    private boolean isTicking;
    private @Nullable Throwable failure;

    public DeliveryEngine(
            DeliverySettings settings, EventSource<E> source, Function<E, Mono<Void>> handler, TimeSource time) {
        this(settings, source, handler, time, Runnable::run);
    }

    /** @param executor calls the handler, for a source whose threads must not */
    public DeliveryEngine(
            DeliverySettings settings,
            EventSource<E> source,
            Function<E, Mono<Void>> handler,
            TimeSource time,
            Executor executor) {
        this.window = new Window<>(settings);
        this.roomWaiters = new Waiters(window, () -> window.wantsMore() || isEnding());
        this.idleWaiters = new Waiters(window, () -> phase == Phase.ENDED || window.isIdle());
        this.source = source;
        this.handler = handler;
        this.time = time;
        this.executor = executor;
    }

    /**
     * Delivers until {@link #drain}, {@link #stop} or {@link #fail} has taken effect. Cancelling it cancels the handlers. The source
     * then releases what it has not been told to acknowledge. To be subscribed to once.
     */
    public Mono<Void> run() {
        return Mono.deferContextual(view -> {
            context = Context.of(view);
            change(() -> phase = phase == Phase.NEW ? Phase.RUNNING : phase);
            return end.asMono().doOnCancel(() -> close(null));
        });
    }

    /** Adds the next event, also if there is no room. Ignored after the end. */
    public void add(E event) {
        addAll(List.of(event));
    }

    public void addAll(List<E> events) {
        synchronized (window) {
            if (phase == Phase.ENDED) {
                return;
            }
            for (E event : events) {
                window.add(event, source.key(event), source.size(event), source.failures(event));
            }
        }
        signal();
    }

    /** Ends when the events that have been added are handled. None is retried, so those behind a failure stay with the source. */
    public void drain() {
        change(() -> isDraining = true);
    }

    /** Ends when the running handlers have finished. No other event begins. */
    public void stop() {
        change(() -> isStopping = true);
    }

    /** Like {@link #stop}, and {@link #run} fails with this error. */
    public void fail(Throwable error) {
        change(() -> {
            isStopping = true;
            failure = failure == null ? error : failure;
        });
    }

    /** No event begins until {@link #resume}. */
    public void pause() {
        change(() -> isPaused = true);
    }

    public void resume() {
        change(() -> isPaused = false);
    }

    /** How many events to fetch now, for a source that cannot know their sizes: they are taken to be like the recent ones. */
    public int room() {
        synchronized (window) {
            return window.room();
        }
    }

    /** How many events to fetch at most, for a source that also keeps to {@link #freeBytes}. */
    public int freeEvents() {
        synchronized (window) {
            return window.freeEvents();
        }
    }

    /** The event that exceeds this is the last one to fetch. */
    public long freeBytes() {
        synchronized (window) {
            return window.freeBytes();
        }
    }

    /** Completes when half of the window is free and bytes are left, or when the engine is ending. */
    public Mono<Void> whenRoom() {
        return roomWaiters.whenMet();
    }

    /** Subscribes to {@code fetch} again and again, each time {@link #whenRoom} allows it, until the engine is ending. */
    public Mono<Void> whileRoom(Mono<?> fetch) {
        return whenRoom()
                .then(Mono.defer(() -> isEnding() ? Mono.<Void>empty() : fetch.then()))
                .repeat(() -> !isEnding())
                .then();
    }

    /** Completes when no handler is running, as after {@link #pause}. */
    public Mono<Void> whenIdle() {
        return idleWaiters.whenMet();
    }

    /** Whether an event of this key has failed or is stalled. A source that can leave its later events in the broker does so. */
    public boolean isBlocked(String key) {
        synchronized (window) {
            return window.isBlocked(key);
        }
    }

    public List<String> blockedKeys() {
        synchronized (window) {
            return window.blockedKeys();
        }
    }

    /** The number of events in memory. */
    public int held() {
        synchronized (window) {
            return window.held();
        }
    }

    /** How many of them have failed, or belong to a blocked key. */
    public int blocked() {
        synchronized (window) {
            return window.blocked();
        }
    }

    /** How many of them the handler has. */
    public int running() {
        synchronized (window) {
            return window.running();
        }
    }

    /** Whether another event could begin. */
    public boolean hasFreeSlot() {
        synchronized (window) {
            return window.hasFreeSlot();
        }
    }

    private boolean isEnding() {
        synchronized (window) {
            return isStopping || isDraining || phase == Phase.ENDED;
        }
    }

    private void change(Runnable change) {
        synchronized (window) {
            change.run();
        }
        signal();
    }

    /** One thread works at a time, so that a handler that completes at once does not fill the stack. */
    private void signal() {
        if (signals.getAndIncrement() == 0) {
            try {
                executor.execute(work);
            } catch (RuntimeException e) {
                close(e);
            }
        }
    }

    private void work() {
        try {
            int seen = signals.get();
            while (seen != 0) {
                for (Task task = nextTask(); task != null; task = nextTask()) {
                    task.start();
                }
                report();
                seen = signals.addAndGet(-seen);
            }
        } catch (RuntimeException | Error e) {
            // Nobody would work again; the subscription begins anew instead.
            close(e);
        }
    }

    private @Nullable Task nextTask() {
        synchronized (window) {
            if (phase != Phase.RUNNING) {
                return null;
            }
            Window.Step<E> step = window.next(!isPaused && !isStopping);
            Task task;
            if (step instanceof Entry<E> entry) {
                task = new Attempt(entry);
            } else if (step instanceof Window.Wait<E> wait) {
                task = new Timer(wait.pause(), () -> retry(wait.lane()));
            } else if (step instanceof Window.Wake<E> wake) {
                task = new Action(wake.action());
            } else if (step instanceof Window.Postpone<E> postpone) {
                task = new Postponement(postpone);
            } else if ((isStopping || isDraining) && window.isIdle()) {
                Throwable error = failure;
                task = new Action(() -> close(error));
                phase = Phase.ENDED;
            } else if (!isTicking && window.hasKeys() && window.running() > 0 && !window.wantsMore()) {
                isTicking = true;
                task = new Timer(STALL_INTERVAL, this::tick);
            } else {
                return null;
            }
            tasks.add(task);
            return task;
        }
    }

    private void retry(Lane<E> lane) {
        if (!isDraining) {
            window.retry(lane);
        }
    }

    private void tick() {
        isTicking = false;
        window.tick();
    }

    private void report() {
        List<MonoSink<Void>> due;
        boolean isRunning;
        synchronized (window) {
            isRunning = phase == Phase.RUNNING;
            due = dueWaiters();
        }
        due.forEach(MonoSink::success);
        if (isRunning) {
            source.changed();
        }
    }

    private List<MonoSink<Void>> dueWaiters() {
        List<MonoSink<Void>> forRoom = roomWaiters.takeDue();
        List<MonoSink<Void>> forIdle = idleWaiters.takeDue();
        return forIdle.isEmpty()
                ? forRoom
                : Stream.concat(forRoom.stream(), forIdle.stream()).toList();
    }

    private void close(@Nullable Throwable error) {
        List<Task> unfinished;
        List<MonoSink<Void>> due;
        synchronized (window) {
            phase = Phase.ENDED;
            unfinished = List.copyOf(tasks);
            tasks.clear();
            due = dueWaiters();
        }
        unfinished.forEach(Task::dispose);
        if (error == null) {
            end.tryEmitEmpty();
        } else {
            end.tryEmitError(error);
        }
        due.forEach(MonoSink::success);
    }

    /** Something that runs outside of the lock, and is cancelled at the end. */
    private abstract class Task extends BaseSubscriber<Object> {

        abstract Mono<?> create();

        /** Tells the window, under the lock. */
        abstract void completed();

        final void start() {
            if (isDisposed()) {
                return;
            }
            Mono<?> created;
            try {
                created = create();
            } catch (RuntimeException e) {
                created = Mono.error(e);
            }
            created.subscribe(this);
        }

        @Override
        public Context currentContext() {
            return context;
        }

        @Override
        protected void hookOnComplete() {
            synchronized (window) {
                tasks.remove(this);
                completed();
            }
            signal();
        }

        @Override
        protected void hookOnError(Throwable error) {
            close(error);
        }
    }

    private final class Attempt extends Task implements DeliverySlot {

        private final Entry<E> entry;
        private final Context withSlot = context.put(DeliverySlot.class, this);
        private @Nullable AfterFailure afterFailure;
        private boolean isHandedBack;

        Attempt(Entry<E> entry) {
            this.entry = entry;
        }

        @Override
        Mono<?> create() {
            return handler.apply(entry.event);
        }

        @Override
        public Context currentContext() {
            return withSlot;
        }

        @Override
        public <T> Mono<T> releasedDuring(Mono<T> pause) {
            return Mono.defer(() -> {
                synchronized (window) {
                    if (!tasks.contains(this) || !window.rest(entry)) {
                        return pause;
                    }
                }
                signal();
                return pause.delayUntil(elapsed -> regained());
            });
        }

        private Mono<Void> regained() {
            return Mono.create(waiter -> change(() -> {
                if (tasks.contains(this)) {
                    window.wake(entry, waiter::success);
                }
            }));
        }

        @Override
        void completed() {
            if (afterFailure == null) {
                window.succeeded(entry);
            } else {
                window.failed(entry, afterFailure, isHandedBack);
            }
        }

        @Override
        protected void hookOnComplete() {
            try {
                source.acknowledge(entry.event);
            } catch (RuntimeException e) {
                close(e);
            }
            super.hookOnComplete();
        }

        @Override
        protected void hookOnError(Throwable error) {
            try {
                isHandedBack = error instanceof HandBackException;
                afterFailure = isHandedBack ? source.handedBack(entry.event) : source.failed(entry.event, error);
            } catch (RuntimeException e) {
                close(e);
            }
            super.hookOnComplete();
        }
    }

    private final class Timer extends Task {

        private final Duration pause;
        private final Runnable action;

        Timer(Duration pause, Runnable action) {
            this.pause = pause;
            this.action = action;
        }

        @Override
        Mono<?> create() {
            return Mono.delay(pause, time.scheduler());
        }

        @Override
        void completed() {
            action.run();
        }
    }

    private final class Postponement extends Task {

        private final Window.Postpone<E> step;

        Postponement(Window.Postpone<E> step) {
            this.step = step;
        }

        @Override
        Mono<?> create() {
            return step.isHandedBack()
                    ? source.release(step.events(), step.failures(), step.pause())
                    : source.postpone(step.events(), step.failures(), step.pause());
        }

        @Override
        void completed() {
            window.postponed(step.lane());
        }
    }

    private final class Action extends Task {

        private final Runnable action;

        Action(Runnable action) {
            this.action = action;
        }

        @Override
        Mono<?> create() {
            return Mono.fromRunnable(action);
        }

        @Override
        void completed() {}
    }
}
