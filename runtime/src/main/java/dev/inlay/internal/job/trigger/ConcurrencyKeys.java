package dev.inlay.internal.job.trigger;

import dev.inlay.internal.concurrent.Limiter;
import dev.inlay.internal.concurrent.QueueLimit;
import dev.inlay.internal.job.model.QueueTarget;
import dev.inlay.internal.job.model.SchedulerDocuments;
import dev.inlay.internal.job.model.Trigger;
import dev.inlay.internal.job.store.JobStore;
import dev.inlay.time.TimeSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import reactor.core.Exceptions;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Claims the tasks that have a concurrency key. Each key has a queue in the store, and a document for each method says how many tasks each
 * replica has for each key. A replica reserves a key there before it claims a task, so a task whose key is taken is not touched. Its entries
 * count as long as it is registered.
 *
 * <p>Invariant: the document gives this replica at least the tasks that its dispatcher has. Only a claim adds such tasks, so an outdated
 * count of the dispatcher is never too low. Belongs to the {@link LoopThread}; one claim runs at a time.
 */
final class ConcurrencyKeys {

    private final JobStore store;
    private final TriggerDispatcher dispatcher;
    private final UnreadableDocuments unreadable;
    private final Map<QueueTarget, Method> methods = new HashMap<>();

    /** One at a time, so that a release never overwrites a later reservation. */
    private final Limiter writes;

    private volatile long self;
    private volatile Set<Long> replicas = Set.of();

    /** The document: by the run of a replica, the number of its tasks for each key. */
    record Holders(Map<Long, Map<String, Integer>> running) {}

    /** @param run the registration for which the keys are reserved */
    record Claimed(List<Trigger> triggers, long run, boolean mayHaveMore) {}

    private static final class Method {

        private final QueueTarget target;
        private volatile String lastKey = "";

        /** How many keys had tasks on any replica when the document was last read. */
        private volatile int takenKeys;

        /** What the document may give this replica. */
        private volatile Map<String, Integer> reserved = Map.of();

        private volatile boolean isReleasing;
        private boolean isClaiming;

        Method(QueueTarget target) {
            this.target = target;
        }
    }

    ConcurrencyKeys(JobStore store, TriggerDispatcher dispatcher, TimeSource time) {
        this.store = store;
        this.dispatcher = dispatcher;
        this.unreadable = new UnreadableDocuments(time);
        this.writes =
                new Limiter("the reservations of concurrency keys", 1, QueueLimit.STANDARD, time.detachedScheduler());
    }

    /** After each renewal. Frees the keys that no claim has freed, as during a pause or a shutdown, and repairs what a failover has lost. */
    void registered(long own, Set<Long> all) {
        self = own;
        replicas = all;
        methods.values().stream().filter(method -> !method.reserved.isEmpty()).forEach(this::release);
    }

    /** The registration has ended, and its reservations with it. */
    void forget() {
        self = 0;
    }

    /** The result can be subscribed to again after a failure. {@link #claimEnded} must follow. */
    Mono<Claimed> claim(QueueTarget target, int limit, int limitPerKey) {
        Method method = methods.computeIfAbsent(target, Method::new);
        method.isClaiming = true;
        Map<String, Integer> own = dispatcher.claimedByKey(target);
        Mono<Claimed> claim = Mono.defer(() -> {
            long run = self;
            if (run == 0 && !store.isLocal()) {
                return Mono.just(new Claimed(List.of(), run, false));
            }
            int wanted = limit + Math.max(method.takenKeys, own.size());
            return nextKeys(method, wanted)
                    .flatMap(keys -> reserve(
                                    method, run, own, running -> KeyTurns.of(keys, running, limitPerKey, limit))
                            .flatMap(turns -> claim(method, run, turns, keys.size() == wanted)));
        });
        // Without an answer, no task of another method would be claimed either.
        return unreadable.recover(
                claim,
                () -> "The tasks of '" + target.asMethod().name() + "' wait until their concurrency keys can be read",
                error -> Mono.just(new Claimed(List.of(), self, false)));
    }

    /** Begins again with the first key after the last one. */
    private Mono<List<String>> nextKeys(Method method, int count) {
        String after = method.lastKey;
        return store.parkedKeys(method.target, after, count)
                .flatMap(later -> later.size() == count || after.isEmpty()
                        ? Mono.just(later)
                        : store.parkedKeys(method.target, "", count - later.size())
                                .map(first -> Stream.concat(later.stream(), first.stream())
                                        .distinct()
                                        .toList()));
    }

    private Mono<Claimed> claim(Method method, long run, KeyTurns turns, boolean hasMoreKeys) {
        method.lastKey = turns.last();
        return Flux.fromIterable(turns.granted().entrySet())
                .flatMapSequentialDelayError(
                        key -> store.claimParked(method.target.asMethod().withKey(key.getKey()), key.getValue()),
                        DueClaims.BATCH,
                        1)
                .concatMapIterable(triggers -> triggers)
                .collectList()
                // Only a single failure is known to be one of the store.
                .onErrorMap(error -> Exceptions.unwrapMultiple(error).get(0))
                .map(triggers -> new Claimed(
                        triggers,
                        run,
                        // Tasks that are listed but cannot be claimed are left to the next poll.
                        triggers.isEmpty()
                                ? hasMoreKeys && turns.count() == 0
                                : hasMoreKeys || triggers.size() < turns.count()));
    }

    /** Whether the reservations of a claim still count. */
    boolean isValid(Claimed claimed) {
        return claimed.run() == self;
    }

    /** After the dispatcher has got the triggers. */
    void claimEnded(QueueTarget target, Claimed claimed) {
        Method method = Objects.requireNonNull(methods.get(target));
        method.isClaiming = false;
        if (!claimed.mayHaveMore() && !method.reserved.equals(dispatcher.claimedByKey(target))) {
            release(method);
        }
    }

    /** Without retries, whose counts would be outdated. The next renewal tries again. */
    private void release(Method method) {
        if (self == 0 || method.isClaiming || method.isReleasing) {
            return;
        }
        method.isReleasing = true;
        reserve(method, self, dispatcher.claimedByKey(method.target), running -> new KeyTurns(Map.of(), ""))
                .doOnTerminate(() -> method.isReleasing = false)
                .subscribe(
                        null, error -> LoopThread.LOG.debug("Concurrency keys cannot be freed, trying again", error));
    }

    /**
     * Replaces the entries of this replica by its present tasks and those that it is granted. It stores absolute numbers, so it can be
     * repeated after a lost reply.
     *
     * @param choose gets the number of tasks for each key on all replicas
     */
    private Mono<KeyTurns> reserve(
            Method method, long run, Map<String, Integer> own, Function<Map<String, Integer>, KeyTurns> choose) {
        if (store.isLocal()) {
            return Mono.fromSupplier(() -> choose.apply(own));
        }
        String key = SchedulerDocuments.KEYS + method.target.text();
        Mono<KeyTurns> attempt = store.documents()
                .get(key)
                .defaultIfEmpty("")
                .flatMap(stored -> others(key, stored, run).flatMap(holders -> {
                    Map<String, Integer> running = sum(Stream.concat(Stream.of(own), holders.values().stream()));
                    KeyTurns turns = choose.apply(running);
                    Map<String, Integer> reserved = sum(Stream.of(own, turns.granted()));
                    if (!reserved.isEmpty()) {
                        holders.put(run, reserved);
                        method.reserved = reserved;
                    }
                    method.takenKeys = running.size();
                    return SchedulerDocuments.replace(store.documents(), key, stored, new Holders(holders))
                            .doOnNext(written -> method.reserved = reserved)
                            .map(written -> turns);
                }));
        return writes.run(0, SchedulerDocuments.untilWritten(attempt));
    }

    /** The entries of the other replicas. One may have joined since the last renewal. */
    private Mono<Map<Long, Map<String, Integer>>> others(String key, String stored, long own) {
        Map<Long, Map<String, Integer>> all = stored.isEmpty()
                ? Map.of()
                : SchedulerDocuments.decode(key, stored, Holders.class).running();
        return Flux.fromIterable(all.entrySet())
                .filter(entry -> entry.getKey() != own)
                .filterWhen(entry ->
                        replicas.contains(entry.getKey()) ? Mono.just(true) : store.isRegistered(entry.getKey()))
                .collectMap(Map.Entry::getKey, Map.Entry::getValue, TreeMap::new);
    }

    private static Map<String, Integer> sum(Stream<Map<String, Integer>> counts) {
        Map<String, Integer> sum = new TreeMap<>();
        counts.forEach(each -> each.forEach((key, count) -> sum.merge(key, count, Integer::sum)));
        return sum;
    }
}
