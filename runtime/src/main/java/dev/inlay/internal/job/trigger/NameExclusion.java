package dev.inlay.internal.job.trigger;

import dev.inlay.internal.job.model.KeyRange;
import dev.inlay.internal.job.model.SchedulerDocuments;
import dev.inlay.internal.job.model.TaskNames;
import dev.inlay.internal.job.model.Trigger;
import dev.inlay.internal.job.store.JobStore;
import dev.inlay.internal.schedule.TriggerRule;
import dev.inlay.internal.text.Sha256;
import dev.inlay.time.TimeSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import reactor.core.publisher.Mono;

/**
 * Keeps a job from running beside itself. A claim cannot, because it belongs to a row: a job that is replaced or deleted loses its row
 * while it runs, and a failed trigger has another one.
 *
 * <p>Each replica lists the names that it runs in a document. It first writes its own, and then reads those of the others, so of two
 * replicas that begin at once at least one sees the other. All deliveries that wait share these two calls. A list counts as long as its
 * replica is registered. Belongs to the {@link LoopThread}.
 */
final class NameExclusion {

    private static final int DOCUMENTS_PER_READ = 64;

    /** A failover can bring back an earlier list, which would block its jobs for good. */
    private static final int RENEWALS_PER_REWRITE = 30;

    private final JobStore store;
    private final TriggerDispatcher dispatcher;
    private final LoopThread thread;
    private final Consumer<List<TriggerDelivery>> send;
    private final BiConsumer<TriggerDelivery, Boolean> defer;
    private final UnreadableDocuments unreadable;
    private final Map<String, TriggerDelivery> holders = new HashMap<>();

    /** The next delivery of a name that runs here waits for its end, instead of polling the store. */
    private final Map<String, TriggerDelivery> successors = new HashMap<>();

    /** The triggers that have ended, but {@linkplain #keep keep} their names. A trigger that an instance declines gets another delivery. */
    private final Set<Trigger> kept = Collections.newSetFromMap(new IdentityHashMap<>());

    private Map<String, TriggerDelivery> unconfirmed = new LinkedHashMap<>();
    private Set<Long> replicas = Set.of();
    private long self;
    private long renewalsSinceWrite = -1;
    private boolean isOutdated;
    private boolean isWriting;

    /** The document. */
    record Running(List<String> names) {}

    /** @param defer gets a delivery that goes back to the store, and whether its name is still taken */
    NameExclusion(
            JobStore store,
            TriggerDispatcher dispatcher,
            LoopThread thread,
            Consumer<List<TriggerDelivery>> send,
            BiConsumer<TriggerDelivery, Boolean> defer,
            TimeSource time) {
        this.store = store;
        this.dispatcher = dispatcher;
        this.thread = thread;
        this.send = send;
        this.defer = defer;
        this.unreadable = new UnreadableDocuments(time);
    }

    /** An actor runs its reminders in turn, and a task without a key has a name of its own. */
    private static boolean appliesTo(Trigger trigger) {
        return trigger.target().isOfMethod()
                && (TaskNames.methodOf(trigger.name()) == null || TaskNames.hasKey(trigger.name()));
    }

    /** A hash, so that the document stays small. */
    private static String nameOf(TriggerDelivery delivery) {
        Trigger trigger = delivery.trigger();
        return Sha256.hex(trigger.target().asMethod().app().text() + trigger.name())
                .substring(0, 16);
    }

    /** Returns true if the delivery needs no exclusion. Otherwise it is sent or deferred later. */
    boolean acquire(TriggerDelivery delivery) {
        if (!appliesTo(delivery.trigger())) {
            return true;
        }
        String name = nameOf(delivery);
        TriggerDelivery holder = holders.get(name);
        if (holder == null || !holds(holder)) {
            holders.put(name, delivery);
            unconfirmed.put(name, delivery);
            update();
            return false;
        }
        TriggerDelivery displaced = successors.put(name, delivery);
        if (displaced != null) {
            thread.execute(() -> defer.accept(displaced, true));
        }
        return false;
    }

    private boolean holds(TriggerDelivery holder) {
        return dispatcher.isRunning(holder) || kept.contains(holder.trigger());
    }

    /** Keeps the name of a trigger that the dispatcher no longer has, until {@link #release}. */
    void keep(Trigger trigger) {
        kept.add(trigger);
    }

    /** Frees the name of the trigger if it was kept. */
    void release(Trigger trigger) {
        if (kept.remove(trigger)) {
            deliveriesEnded();
        }
    }

    void ended(TriggerDelivery delivery) {
        if (appliesTo(delivery.trigger())) {
            deliveriesEnded();
        }
    }

    /** Frees the names of the deliveries that the dispatcher no longer has. */
    void deliveriesEnded() {
        if (!holders.isEmpty()) {
            update();
        }
    }

    /** After each renewal. */
    void registered(long own, Set<Long> all) {
        self = own;
        replicas = all;
        if (isOutdated || (renewalsSinceWrite >= 0 && ++renewalsSinceWrite >= RENEWALS_PER_REWRITE)) {
            update();
        }
    }

    /** The registration has ended, and its deliveries with it. */
    void forget() {
        self = 0;
    }

    private void update() {
        isOutdated = true;
        if (!isWriting) {
            isWriting = true;
            thread.execute(this::write);
        }
    }

    private void write() {
        if (self == 0 && !store.isLocal()) {
            isWriting = false;
            return;
        }
        holders.values().removeIf(holder -> !holds(holder));
        successors.values().removeIf(successor -> !dispatcher.isRunning(successor));
        for (String name : List.copyOf(successors.keySet())) {
            if (!holders.containsKey(name)) {
                // It is claimed anew, because its job may have been paused meanwhile.
                defer.accept(Objects.requireNonNull(successors.remove(name)), false);
            }
        }
        Map<String, TriggerDelivery> batch = unconfirmed;
        unconfirmed = new LinkedHashMap<>();
        isOutdated = false;
        if (store.isLocal()) {
            confirm(batch, Set.of());
        } else {
            renewalsSinceWrite = 0;
            // A list that cannot be read may have any name.
            // Without an answer, no later delivery would be confirmed either.
            Mono<Set<String>> takenNames = unreadable.recover(
                    writeOwn().then(batch.isEmpty() ? Mono.just(Set.of()) : readOthers(self, replicas)),
                    () -> "Named jobs wait until the running ones can be read",
                    error -> Mono.just(batch.keySet()));
            thread.read(takenNames, taken -> confirm(batch, taken));
        }
    }

    private void confirm(Map<String, TriggerDelivery> batch, Set<String> taken) {
        List<TriggerDelivery> free = new ArrayList<>();
        batch.forEach((name, delivery) -> {
            if (taken.contains(name)) {
                defer.accept(delivery, true);
            } else {
                free.add(delivery);
            }
        });
        send.accept(free);
        isWriting = false;
        if (isOutdated) {
            update();
        }
    }

    private Mono<?> writeOwn() {
        String key = SchedulerDocuments.NAMES + self;
        return holders.isEmpty()
                ? store.documents().delete(KeyRange.only(key))
                : store.documents()
                        .write(
                                key,
                                null,
                                SchedulerDocuments.encode(new Running(List.copyOf(holders.keySet()))),
                                TriggerRule.NEVER);
    }

    private Mono<Set<String>> readOthers(long own, Set<Long> known) {
        return store.documents()
                .scan(KeyRange.of(SchedulerDocuments.NAMES), DOCUMENTS_PER_READ)
                .filterWhen(list -> {
                    long run = Long.parseLong(list.key().substring(SchedulerDocuments.NAMES.length()));
                    return known.contains(run) ? Mono.just(run != own) : isRegisteredOrDelete(run, list.key());
                })
                .concatMapIterable(list -> SchedulerDocuments.decode(list.key(), list.content(), Running.class)
                        .names())
                .collect(Collectors.toSet());
    }

    /** The replica may have joined since the last renewal. */
    private Mono<Boolean> isRegisteredOrDelete(long run, String key) {
        return store.isRegistered(run)
                .delayUntil(isRegistered ->
                        isRegistered ? Mono.empty() : store.documents().delete(KeyRange.only(key)));
    }
}
