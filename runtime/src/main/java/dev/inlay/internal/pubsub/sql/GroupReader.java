package dev.inlay.internal.pubsub.sql;

import dev.inlay.internal.concurrent.Batcher;
import dev.inlay.internal.delivery.AfterFailure;
import dev.inlay.internal.delivery.Backoff;
import dev.inlay.internal.delivery.DeliveryEngine;
import dev.inlay.internal.delivery.DeliverySettings;
import dev.inlay.internal.delivery.EventSource;
import dev.inlay.internal.delivery.NotTakenException;
import dev.inlay.internal.support.Durations;
import dev.inlay.internal.support.ErrorMessages;
import dev.inlay.pubsub.MessageBroker.MessageHandler;
import dev.inlay.pubsub.SubscribeRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.Disposable;
import reactor.core.publisher.Mono;

/**
 * A member of a consumer group. It takes runs for the engine, as many as the handlers are ready for, and sleeps when there are none
 * until {@link #fetch()} is called. It never repeats a failed statement: it ends with the failure, after the handlers.
 */
final class GroupReader implements EventSource<GroupReader.Item> {

    private static final Logger LOG = LoggerFactory.getLogger(GroupReader.class);

    private static final Duration FIRST_RETRY = Duration.ofMillis(100);

    /** Only keeps this member from taking a message again that it has just handed back. */
    private static final Duration AFTER_HAND_BACK = Duration.ofMillis(100);

    private static final Duration WAKE_DELAY = Duration.ofSeconds(1);

    /** A member takes more messages at a time when it is fast, and few when it is slow, so that other members get some. */
    private static final int MAX_RUNS = 256;

    private static final Duration FAST = Duration.ofMillis(200);
    private static final Duration SLOW = Duration.ofSeconds(1);

    /** Retries are due in steps of this, so that many failing messages need few timers. */
    private static final long RETRY_STEP_NANOS = 20_000_000;

    private final MessageStore store;
    private final Batcher<MessageOutcomes> settlements;
    private final BrokerSettings settings;
    private final int group;
    private final String groupName;
    private final String topic;
    private final DeliverySettings delivery;
    private final MessageHandler handler;
    private final DeliveryEngine<Item> engine;

    /** What was taken and is not settled. */
    private final Set<Progress> held = ConcurrentHashMap.newKeySet();

    private final Set<Long> retrySteps = ConcurrentHashMap.newKeySet();
    private final AtomicInteger calls = new AtomicInteger();
    private final AtomicBoolean isWaking = new AtomicBoolean();
    private volatile boolean isOpen;
    private volatile boolean isStopping;

    /** Whether messages can be waiting that were not taken because there were enough. */
    private volatile boolean isMore;

    /** How many runs a member has at most. Belongs, as the time, to whoever is taking. */
    private int limit;

    private long lastTake;

    /** A message of a run. */
    record Item(Progress progress, int index) {

        TakenMessages.Entry entry() {
            return progress.run.entries().get(index);
        }
    }

    /** Which messages of a run are done. */
    static final class Progress {

        private final TakenMessages run;

        /** Keeps the messages of the run in order; null for a single one. */
        private final @Nullable String key;

        private final BitSet done = new BitSet();
        private volatile long start;
        private volatile @Nullable Throwable failure;

        Progress(TakenMessages run) {
            this.run = run;
            this.key = run.entries().size() == 1 ? null : run.id() + "/" + run.attempt();
        }

        /** Returns whether all are done. */
        synchronized boolean complete(int index) {
            done.set(index);
            return firstOpen() == run.entries().size();
        }

        synchronized int firstOpen() {
            return done.nextClearBit(0);
        }
    }

    /** Ends a run that is slow, so that what is done is deleted, and other members can go on with the rest. */
    private static final class RunTooLongException extends RuntimeException {

        private static final long serialVersionUID = 1;

        RunTooLongException() {
            super(null, null, false, false);
        }
    }

    GroupReader(
            MessageStore store,
            Batcher<MessageOutcomes> settlements,
            BrokerSettings settings,
            int group,
            String groupName,
            SubscribeRequest request,
            MessageHandler handler) {
        this.store = store;
        this.settlements = settlements;
        this.settings = settings;
        this.group = group;
        this.groupName = groupName;
        this.topic = request.topic();
        // The number of runs limits the number of messages.
        this.delivery = DeliverySettings.of(settings.concurrency(), request.batchSize(), Integer.MAX_VALUE)
                .withBackoff(new Backoff(FIRST_RETRY, settings.maxRetry(), 2))
                .overriddenBy(request.metadata());
        this.limit = startLimit();
        this.lastTake = settings.time().nanoTime();
        this.handler = handler;
        this.engine = new DeliveryEngine<>(delivery, this, this::handle, settings.time());
    }

    int group() {
        return group;
    }

    /** Gives messages to the handler until {@code stop} completes and the handlers have finished. To be called once. */
    Mono<Void> read(Mono<Void> stop) {
        return Mono.defer(() -> {
            isOpen = true;
            Disposable stopping = stop.subscribe(done -> {}, error -> {}, () -> {
                isStopping = true;
                engine.pause();
                fetch();
            });
            fetch();
            return engine.run().then(releaseAll()).then(settlements.flush()).doFinally(end -> {
                isOpen = false;
                stopping.dispose();
                releaseAll().subscribe();
            });
        });
    }

    /** Looks for messages, if the handlers will soon need some. */
    void fetch() {
        if (isOpen && calls.getAndIncrement() == 0) {
            takeNext();
        }
    }

    private void takeNext() {
        int answered = calls.get();
        if (isStopping) {
            engine.stop();
            return;
        }
        isMore = true;
        int wanted = limit - held.size();
        long bytes = engine.freeBytes();
        Mono<Collection<TakenMessages>> taking = wanted < limit / 2 || bytes == 0 ? Mono.empty() : take(wanted, bytes);
        taking.subscribe(runs -> add(runs, wanted, bytes), engine::fail, () -> {
            if (!isOpen) {
                releaseAll().subscribe();
            } else if (calls.addAndGet(-answered) > 0) {
                takeNext();
            }
        });
    }

    private Mono<Collection<TakenMessages>> take(int wanted, long bytes) {
        Duration pause = settings.time().since(lastTake);
        lastTake = settings.time().nanoTime();
        if (pause.compareTo(FAST) < 0) {
            limit = Math.max(Math.min(limit * 2, MAX_RUNS), startLimit());
        } else if (pause.compareTo(SLOW) > 0) {
            limit = startLimit();
        }
        // Whole batches, since the rest of a run would wait for others that cannot come.
        int messages = Math.max(2 * wanted / delivery.batchSize(), 1) * delivery.batchSize();
        return store.take(group, topic, groupName, wanted, messages, bytes)
                .publishOn(settings.time().scheduler());
    }

    private int startLimit() {
        return 2 * Math.min(delivery.parallelism(), Integer.MAX_VALUE / 8);
    }

    private void add(Collection<TakenMessages> runs, int wanted, long bytes) {
        List<Item> items = new ArrayList<>();
        long size = 0;
        for (TakenMessages run : runs) {
            Progress progress = new Progress(run);
            held.add(progress);
            for (int index = 0; index < run.entries().size(); index++) {
                items.add(new Item(progress, index));
                size += run.entries().get(index).size();
            }
        }
        // Retries get half of a take, and the table counts more bytes, as JSON.
        isMore = runs.size() >= (wanted + 1) / 2 || size >= bytes / 8;
        engine.addAll(items);
    }

    private Mono<Void> handle(Item item) {
        Progress progress = item.progress();
        if (item.index() == 0) {
            progress.start = settings.time().nanoTime();
        } else if (item.index() % delivery.batchSize() == 0
                && settings.time().since(progress.start).compareTo(SLOW) >= 0) {
            return Mono.error(new RunTooLongException());
        }
        return item.entry().isExpired()
                ? Mono.empty()
                : handler.handle(item.entry().message());
    }

    @Override
    public @Nullable String key(Item item) {
        return item.progress().key;
    }

    @Override
    public long size(Item item) {
        return item.entry().size();
    }

    @Override
    public int failures(Item item) {
        return Math.max(item.progress().run.attempt(item.index()) - 1, 0);
    }

    @Override
    public void acknowledge(Item item) {
        if (item.progress().complete(item.index())) {
            settle(item.progress(), null, false).subscribe();
        }
    }

    @Override
    public AfterFailure failed(Item item, Throwable error) {
        if (error instanceof NotTakenException) {
            // The end of the subscription releases the message at once.
            return AfterFailure.RETRY;
        }
        if (!(error instanceof RunTooLongException)) {
            item.progress().failure = error;
        }
        return AfterFailure.POSTPONE;
    }

    /** No other run of the key can be taken before this one is settled, so the engine need not wait for that. */
    @Override
    public Mono<Void> postpone(List<Item> items, int failures, Duration pause) {
        Progress progress = items.get(0).progress();
        Throwable error = progress.failure;
        if (error != null) {
            LOG.warn(
                    "A message of topic {} is delivered again in {}, because its handler failed: {}",
                    topic,
                    Durations.format(pause),
                    ErrorMessages.of(error));
        }
        settle(progress, error == null ? Duration.ZERO : pause, error != null).subscribe();
        return Mono.empty();
    }

    @Override
    public AfterFailure handedBack(Item item) {
        return AfterFailure.POSTPONE;
    }

    /** Sets no timer of its own: this member would take the run as soon as it is due, and so always before the others. */
    @Override
    public Mono<Void> release(List<Item> items, int failures, Duration pause) {
        settle(items.get(0).progress(), AFTER_HAND_BACK, false)
                .then(Mono.fromRunnable(this::wakeMembersSoon))
                .subscribe();
        return Mono.empty();
    }

    /** Without a further message in the topic, the others would not look for a long time. */
    private void wakeMembersSoon() {
        if (isWaking.compareAndSet(false, true)) {
            Mono.delay(WAKE_DELAY, settings.time().scheduler())
                    .doOnTerminate(() -> isWaking.set(false))
                    .then(Mono.defer(() -> store.wake(group)))
                    .onErrorComplete()
                    .subscribe();
        }
    }

    /**
     * Never fails: the messages are then redelivered after their lease.
     *
     * @param retries whether this member looks for messages when the pause is over
     */
    private Mono<Void> settle(Progress progress, @Nullable Duration pause, boolean retries) {
        if (!held.remove(progress)) {
            return Mono.empty();
        }
        int done = progress.firstOpen();
        Duration rest = done == progress.run.entries().size() ? null : pause;
        return settlements
                .add(new MessageOutcomes(progress.run, done, rest))
                .onErrorComplete()
                .then(Mono.fromRunnable(() -> {
                    if (retries && rest != null && isOpen) {
                        fetchAfter(rest);
                    }
                    if (isMore || progress.run.hasKey()) {
                        fetch();
                    }
                }));
    }

    private void fetchAfter(Duration pause) {
        long now = settings.time().nanoTime();
        long step = Math.floorDiv(now + pause.toNanos(), RETRY_STEP_NANOS) + 1;
        if (retrySteps.add(step)) {
            Runnable retry = () -> {
                retrySteps.remove(step);
                fetch();
            };
            settings.time().scheduler().schedule(retry, step * RETRY_STEP_NANOS - now, TimeUnit.NANOSECONDS);
        }
    }

    /** Keeps other members from taking the messages that wait or are being handled. */
    void renew() {
        held.forEach(progress -> settlements
                .add(MessageOutcomes.postpone(progress.run, settings.lease()))
                .subscribe(done -> {}, error -> {}));
    }

    /** Lets other members have the messages that are not done. */
    private Mono<Void> releaseAll() {
        return Mono.defer(() -> Mono.when(held.stream()
                .map(progress -> settle(progress, Duration.ZERO, false))
                .toList()));
    }
}
