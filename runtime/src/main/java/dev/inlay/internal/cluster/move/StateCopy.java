package dev.inlay.internal.cluster.move;

import dev.inlay.internal.cluster.RunningInstances;
import dev.inlay.internal.state.ExpiryLookup;
import dev.inlay.internal.state.JournaledStore;
import dev.inlay.internal.support.ErrorMessages;
import dev.inlay.state.Concurrency;
import dev.inlay.state.Consistency;
import dev.inlay.state.StateStore;
import dev.inlay.state.StoreDelete;
import dev.inlay.state.StoreGet;
import dev.inlay.state.StoreGetResult;
import dev.inlay.state.StoreOperation;
import dev.inlay.state.StoreSet;
import dev.inlay.state.StoredValue;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Copies the keys of state, actors and workflows, with their expiry times.
 *
 * @param isFile whether the source is SQLite
 */
record StateCopy(StateStore source, boolean isFile, StateStore target, StateKeys keys, TimeSource time) {

    /** Each value can have megabytes, which is not known before it is read. */
    private static final int READ_SIZE = 16;

    /** SQLite's store divides a bulk read by bytes itself. */
    private static final int FILE_READ_SIZE = 512;

    private record Entry(
            String key, StoredValue stored, @Nullable Instant expiry) {}

    /** First completes interrupted saves, because a journal is not copied. */
    Mono<KeyVersions> versions(MoveCounts counts) {
        Mono<Void> whole =
                source instanceof JournaledStore store ? store.finishTransactions(keys.prefix()) : Mono.empty();
        return whole.then(versions(key -> {
            if (keys.isData(key)) {
                counts.find();
            }
        }));
    }

    Mono<Boolean> differsFrom(KeyVersions earlier) {
        return versions(key -> {}).map(later -> later.showsWritesSince(earlier));
    }

    private Mono<KeyVersions> versions(Consumer<String> found) {
        String probe = RunningInstances.probeKey(keys.app());
        return read(source, keys.all(source).filter(key -> !key.equals(probe)).doOnNext(found))
                .collect(
                        KeyVersions::new,
                        (versions, entry) ->
                                versions.add(entry.key() + " " + entry.stored().etag(), entry.expiry() != null));
    }

    /** The names of what the target has. */
    Flux<String> existing() {
        return keys.all(target)
                .filter(keys::isData)
                .map(key -> keys.namesOf(key).get(0));
    }

    Mono<Void> copy(CopyContext context) {
        MoveCounts counts = context.counts();
        return TransactionBatches.of(
                        read(source, keys.all(source).filter(keys::isData)),
                        entry -> (long) entry.key().length()
                                + entry.stored().value().bytes().length)
                .concatMap(
                        batch -> context.existing()
                                .without(batch, entry -> keys.namesOf(entry.key()), entry -> counts.skip(entry.key()))
                                .delayUntil(own -> context.lock().confirm().then(write(own, context.isResumed())))
                                .doOnNext(own -> counts.add(MoveCounts.Kind.KEYS, own.size())),
                        1)
                .then();
    }

    private Flux<Entry> read(StateStore store, Flux<String> names) {
        return names.map(StoreGet::new)
                .buffer(isFile && store.equals(source) ? FILE_READ_SIZE : READ_SIZE)
                .concatMap(
                        page -> store.bulkGet(page, READ_SIZE)
                                .flatMapSequential(result -> entry(store, result), READ_SIZE, 1),
                        0);
    }

    private Mono<Entry> entry(StateStore store, StoreGetResult result) {
        String key = result.key();
        StoredValue stored = result.value();
        Throwable error = result.error();
        if (stored == null) {
            return error == null
                    ? Mono.empty()
                    : Mono.error(new IllegalStateException(
                            "the key '" + key + "' cannot be read: " + ErrorMessages.of(error), error));
        }
        Entry reported = new Entry(key, stored, stored.expiresAt());
        return store instanceof ExpiryLookup lookup
                ? lookup.timeToLive(key)
                        .map(rest -> new Entry(key, stored, time.now().plus(rest)))
                        .defaultIfEmpty(reported)
                : Mono.just(reported);
    }

    private Mono<Void> write(List<Entry> batch, boolean mayExist) {
        Mono<Void> together = mayExist ? insertMissing(batch) : Mono.defer(() -> insert(batch, Set.of()));
        // A scan may repeat a key. And if the store refuses one, the error is to name it.
        return together.onErrorResume(
                error -> Flux.fromIterable(batch).concatMap(this::writeAlone).then());
    }

    private Mono<Void> writeAlone(Entry entry) {
        return insertMissing(List.of(entry))
                .onErrorMap(error -> new IllegalStateException(
                        "the key '" + entry.key() + "' cannot be stored: " + ErrorMessages.of(error), error));
    }

    private Mono<Void> insertMissing(List<Entry> batch) {
        return Mono.defer(() ->
                        StateKeys.present(target, batch.stream().map(Entry::key).toList()))
                .flatMap(present -> insert(batch, present));
    }

    private Mono<Void> insert(List<Entry> batch, Set<String> present) {
        Instant now = time.now();
        Set<String> seen = new HashSet<>(present);
        List<StoreOperation> writes = batch.stream()
                .filter(entry -> (entry.expiry() == null || entry.expiry().isAfter(now)) && seen.add(entry.key()))
                .<StoreOperation>map(entry -> new StoreSet(
                        entry.key(),
                        entry.stored().value(),
                        null,
                        Concurrency.FIRST_WRITE,
                        Consistency.UNSPECIFIED,
                        entry.expiry() == null ? Duration.ZERO : Duration.between(now, entry.expiry()),
                        Map.of()))
                .toList();
        return writes.isEmpty() ? Mono.empty() : target.transact(writes);
    }

    /** Deletes the copies of earlier attempts. */
    Mono<Void> undo(CopyContext context) {
        return deleteCopies(keys.all(target).filter(keys::isData), context);
    }

    /** The same for those that expire, whose changes no fingerprint shows. */
    Mono<Void> undoExpiring(CopyContext context) {
        return deleteCopies(
                read(target, keys.all(target).filter(keys::isData))
                        .filter(entry -> entry.expiry() != null)
                        .map(Entry::key),
                context);
    }

    private Mono<Void> deleteCopies(Flux<String> candidates, CopyContext context) {
        return TransactionBatches.of(candidates, String::length)
                .concatMap(batch -> context.existing().without(batch, keys::namesOf, key -> {}), 0)
                .filter(copies -> !copies.isEmpty())
                .delayUntil(copies -> context.lock().confirm())
                .concatMap(
                        copies -> target.transact(copies.stream()
                                .<StoreOperation>map(StoreDelete::new)
                                .toList()),
                        0)
                .then();
    }
}
