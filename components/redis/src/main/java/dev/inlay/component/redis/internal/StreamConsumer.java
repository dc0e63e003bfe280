package dev.inlay.component.redis.internal;

import dev.inlay.time.TimeSource;
import io.lettuce.core.StreamMessage;
import io.lettuce.core.models.stream.PendingMessage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Signal;
import reactor.util.retry.Retry;

/**
 * A member of a consumer group with a name of its own, so that it can ask for the messages that Redis has given to it but
 * whose reply was lost.
 *
 * <p>Invariant: {@link #unfinished} has every message that was received and neither acknowledged nor given up. It reports to Redis
 * regularly that it works on them and on those on its shelves; only messages of others that have fallen silent are taken over.
 */
final class StreamConsumer {

    /** A consumer without pending messages that has not read for so long has crashed. */
    private static final Duration UNUSED = Duration.ofHours(1);

    private final ConsumerGroup group;
    private final String name;
    private final ConsumerLease lease;
    private final StreamReader reader;
    private final StreamSettings settings;
    private final TimeSource time;

    private final Set<String> unfinished = ConcurrentHashMap.newKeySet();
    private final Set<String> shelves = ConcurrentHashMap.newKeySet();
    private final AtomicLong shelfNumbers = new AtomicLong();

    /** The read in progress, which never fails. It is not cancelled, because Redis may have given it messages already. */
    private volatile CompletableFuture<?> reading = CompletableFuture.completedFuture(null);

    /** The last read of pending messages. Its reply may still have a message that was taken over and finished meanwhile. */
    private volatile CompletableFuture<?> readingPending = CompletableFuture.completedFuture(null);

    /** Whether there may be messages of this consumer that it has not received. */
    private volatile boolean isCatchingUp = true;

    private volatile boolean hasTakenOverAll;
    private volatile boolean hasSearched;
    private volatile String lastReceived = "0";
    private volatile long interruptedAt;

    StreamConsumer(ConsumerGroup group, StreamReader reader, StreamSettings settings, TimeSource time) {
        this.group = group;
        this.name = reader.consumer();
        this.lease = new ConsumerLease(group, name, settings.lease(), time);
        this.reader = reader;
        this.settings = settings;
        this.time = time;
        this.interruptedAt = time.nanoTime() - settings.redeliverInterval().toNanos();
    }

    /**
     * Works when no other consumer of the group does, beginning with all messages of the group that are pending. Fails if another
     * consumer may soon do the same.
     *
     * @param stop ends the waiting for the others
     */
    Mono<Void> whileActive(Mono<Void> stop, Mono<Void> work) {
        return lease.take()
                .takeUntilOther(stop)
                .flatMap(taken -> Mono.firstWithSignal(takeOverAll().then(work), lease.keep()));
    }

    /** Creates the group. Never fails, because {@link #read} tries again. */
    Mono<Void> join() {
        return group.create()
                // Otherwise its name is new, so it has no pending messages.
                .doOnSuccess(created -> isCatchingUp = hasTakenOverAll)
                .onErrorComplete();
    }

    /** Waits for the next messages, in order. Returns none if none came for some time. */
    Mono<List<StreamMessage<String, byte[]>>> read(int count) {
        return Mono.defer(() -> isCatchingUp ? catchUp(count) : receive(reader.readNew(count)))
                .doOnError(error -> {
                    isCatchingUp = true;
                    interruptedAt = time.nanoTime();
                });
    }

    private Mono<List<StreamMessage<String, byte[]>>> catchUp(int count) {
        return group.create().then(Mono.defer(this::keepUnfinished)).then(Mono.defer(() -> receivePending(count)));
    }

    private Mono<List<StreamMessage<String, byte[]>>> receivePending(int count) {
        CompletableFuture<Void> ended = new CompletableFuture<>();
        readingPending = ended;
        return Mono.defer(() -> receive(reader.readPending(lastReceived, count)))
                .doFinally(signal -> ended.complete(null));
    }

    private Mono<List<StreamMessage<String, byte[]>>> receive(
            CompletableFuture<List<StreamMessage<String, byte[]>>> reply) {
        CompletableFuture<Signal<List<StreamMessage<String, byte[]>>>> read = reply.handle(
                (messages, error) -> error == null ? Signal.next(received(messages)) : Signal.error(error));
        reading = read;
        return Mono.fromFuture(read, true)
                .<List<StreamMessage<String, byte[]>>>dematerialize()
                .flatMap(messages -> existing(messages).doOnError(error -> giveBack(messages)));
    }

    private List<StreamMessage<String, byte[]>> received(List<StreamMessage<String, byte[]>> messages) {
        if (messages.isEmpty()) {
            isCatchingUp = false;
        } else {
            lastReceived = messages.get(messages.size() - 1).getId();
        }
        return unknown(messages);
    }

    /** The messages that nobody works on here. From now on, this consumer does. */
    private List<StreamMessage<String, byte[]>> unknown(List<StreamMessage<String, byte[]>> messages) {
        List<StreamMessage<String, byte[]>> unknown = new ArrayList<>(messages.size());
        for (StreamMessage<String, byte[]> message : messages) {
            if (unfinished.add(message.getId())) {
                unknown.add(message);
            }
        }
        return unknown;
    }

    /** Acknowledges pending messages that the topic does not keep any more. */
    private Mono<List<StreamMessage<String, byte[]>>> existing(List<StreamMessage<String, byte[]>> messages) {
        List<String> gone = messages.stream()
                .filter(message ->
                        message.getBody() == null || message.getBody().isEmpty())
                .map(StreamMessage::getId)
                .toList();
        if (gone.isEmpty()) {
            return Mono.just(messages);
        }
        gone.forEach(unfinished::remove);
        Set<String> ids = Set.copyOf(gone);
        return group.acknowledge(gone)
                .thenReturn(messages.stream()
                        .filter(message -> !ids.contains(message.getId()))
                        .toList());
    }

    /** The ids of the messages that nobody has worked on since {@code processingTimeout}, in pages. */
    Flux<List<String>> silent() {
        // After a restart of Redis, the others must be able to say first what they work on.
        if (time.since(interruptedAt).compareTo(settings.redeliverInterval()) < 0) {
            return Flux.empty();
        }
        Flux<List<String>> pages = group.pending().map(this::silent);
        // Cleaning is not urgent, so it does not add to the start.
        boolean cleans = hasSearched;
        hasSearched = true;
        return cleans ? pages.concatWith(group.clean(UNUSED).then(Mono.empty())) : pages;
    }

    private List<String> silent(List<PendingMessage> pending) {
        long timeout = settings.processingTimeout().toMillis();
        return pending.stream()
                .filter(message -> message.getMsSinceLastDelivery() >= timeout)
                .filter(message -> !shelves.contains(message.getConsumer()))
                // Reading is about to return these, and a second way to the handler would change their order.
                .filter(message -> !(isCatchingUp && message.getConsumer().equals(name)))
                .map(PendingMessage::getId)
                .filter(id -> !unfinished.contains(id))
                .toList();
    }

    /** Takes over those of these messages that are still silent. */
    Mono<List<StreamMessage<String, byte[]>>> takeOver(List<String> silent) {
        return group.claim(name, silent, settings.processingTimeout()).flatMap(ids -> {
            List<String> taken = ids.stream().filter(unfinished::add).toList();
            return load(taken).doOnError(error -> taken.forEach(unfinished::remove));
        });
    }

    private Mono<List<StreamMessage<String, byte[]>>> load(List<String> ids) {
        return Flux.fromIterable(ids)
                .flatMapSequential(
                        id -> group.find(id).defaultIfEmpty(new StreamMessage<>(group.topic(), id, Map.of())))
                .collectList()
                .flatMap(this::existing);
    }

    /**
     * The name of another consumer of the group, which never reads: Redis keeps its pending messages in order, at no cost to this
     * process. After a crash they are taken over like all others.
     */
    String newShelf() {
        String shelf = name + "/" + shelfNumbers.incrementAndGet();
        shelves.add(shelf);
        return shelf;
    }

    /** False if Redis denies the commands that shelves need. Fails if Redis is not available. */
    Mono<Boolean> canShelve() {
        // No message has this id, so nothing is claimed.
        return Flux.just(group.pendingOf(name, 1), group.claim(name, List.of("0-0"), Duration.ZERO))
                .concatMap(command -> command.thenReturn(false)
                        .onErrorResume(RedisFailures::isRefusal, error -> Mono.just(RedisFailures.isDenied(error))))
                .all(isDenied -> !isDenied);
    }

    /** Moves unfinished messages to a shelf. */
    Mono<Void> shelve(String shelf, List<String> ids, Retry retry) {
        return retried(group.claim(shelf, ids, Duration.ZERO), retry)
                .then(Mono.fromRunnable(() -> ids.forEach(this::finish)));
    }

    /** @param isLast whether the shelf is gone, since it had no other messages */
    record Page(List<StreamMessage<String, byte[]>> messages, boolean isLast) {}

    /** Takes the first messages from a shelf. */
    Mono<Page> unshelve(String shelf, int count, Retry retry) {
        return retried(group.pendingOf(shelf, count + 1), retry).flatMap(first -> {
            boolean isLast = first.size() <= count;
            List<String> ids = isLast ? first : first.subList(0, count);
            Mono<List<StreamMessage<String, byte[]>>> messages = group.claim(name, ids, Duration.ZERO)
                    .doOnNext(unfinished::addAll)
                    .flatMap(this::load)
                    .defaultIfEmpty(List.of());
            return retried(messages, retry)
                    .delayUntil(loaded -> isLast ? remove(shelf) : Mono.empty())
                    .map(loaded -> new Page(loaded, isLast));
        });
    }

    private Mono<Void> remove(String shelf) {
        shelves.remove(shelf);
        return group.leave(shelf, settings.processingTimeout()).onErrorComplete();
    }

    /** The group may have been deleted, and reading, which would create it again, may be waiting for this. */
    private <T> Mono<T> retried(Mono<T> command, Retry retry) {
        return command.onErrorResume(error -> group.create().then(Mono.error(error)))
                .retryWhen(retry);
    }

    /** Messages that nobody works on must not count as such: they would never be delivered. */
    private void giveBack(List<StreamMessage<String, byte[]>> messages) {
        messages.forEach(message -> unfinished.remove(message.getId()));
    }

    /** Lets {@link #read} return the pending messages of the group before all others. */
    private Mono<Void> takeOverAll() {
        hasTakenOverAll = true;
        return group.create()
                .thenMany(group.pending())
                .concatMap(page -> group.claim(
                        name, page.stream().map(PendingMessage::getId).toList(), Duration.ZERO))
                .then();
    }

    /** The message is acknowledged, or waits for its next delivery. */
    void finish(String id) {
        readingPending.thenRun(() -> unfinished.remove(id));
    }

    /** Gives a message up, so that the next search of any consumer finds it. Never fails: it then waits for the timeout. */
    Mono<Void> release(String id) {
        return Mono.fromRunnable(() -> finish(id))
                .then(group.markIdle(name, id, settings.processingTimeout()))
                .onErrorComplete();
    }

    /** Says regularly that this consumer still works on its messages. Never ends. */
    Mono<Void> keepAlive() {
        return settings.redelivers()
                ? Mono.when(regularly(Mono.defer(this::keepUnfinished)), regularly(Mono.defer(this::keepShelved)))
                : Mono.never();
    }

    private Mono<Void> regularly(Mono<Void> work) {
        return Mono.delay(settings.processingTimeout().dividedBy(3), time.scheduler())
                .then(work.onErrorComplete())
                .repeat()
                .then();
    }

    /** A message that has moved since it was listed is not idle, so it stays where it is. */
    private Mono<Void> keepShelved() {
        Duration idle = settings.processingTimeout().dividedBy(4);
        return shelves.isEmpty()
                ? Mono.empty()
                : group.pending()
                        .concatMap(page -> Flux.fromIterable(
                                        idleByShelf(page, idle).entrySet())
                                .flatMap(ids -> group.claim(ids.getKey(), ids.getValue(), idle)))
                        .then();
    }

    private Map<String, List<String>> idleByShelf(List<PendingMessage> pending, Duration idle) {
        return pending.stream()
                .filter(message -> message.getMsSinceLastDelivery() >= idle.toMillis())
                .filter(message -> shelves.contains(message.getConsumer()))
                .collect(Collectors.groupingBy(
                        PendingMessage::getConsumer, Collectors.mapping(PendingMessage::getId, Collectors.toList())));
    }

    private Mono<Void> keepUnfinished() {
        return group.keep(name, unfinished);
    }

    /** Lets a blocking read return immediately. */
    Mono<Void> wake() {
        return reader.wake();
    }

    /** Gives all messages back, so that others can take them over immediately. */
    Mono<Void> leave() {
        return wake().then(Mono.fromFuture(() -> reading, true))
                .then(group.leave(name, settings.processingTimeout()))
                .thenMany(Flux.fromIterable(shelves).flatMap(this::remove))
                .then()
                .onErrorComplete()
                // Only now, so that the next active consumer finds all messages.
                .then(lease.end())
                .then(reader.close());
    }
}
