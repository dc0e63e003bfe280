package dev.inlay.internal.cluster;

import dev.inlay.internal.cluster.mailbox.MailboxStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import reactor.core.publisher.Mono;

/** The mailbox table in memory. A statement takes up to 4 ms, and can fail before or after its effect. */
final class SimulatedMailboxTable {

    final Map<MailboxStore.Key, byte[]> rows = new HashMap<>();

    /** All that were ever inserted. */
    final List<MailboxStore.Row> inserted = new ArrayList<>();

    long statements;
    double failureRate;

    /** Whether the members have yet to learn of a loss, so that nothing counts as withdrawn. */
    boolean hasLostWrites;

    private final SimulatedClock clock;
    private final Random random;

    SimulatedMailboxTable(SimulatedClock clock, Random random) {
        this.clock = clock;
        this.random = random;
    }

    /** The rows without the markers. */
    long messages() {
        return rows.keySet().stream().filter(key -> key.sequence() > 0).count();
    }

    /** As a failover to a server that has all inserts but no delete. */
    void restoreDeletedRows() {
        inserted.forEach(row -> rows.put(row.key(), row.frames()));
        hasLostWrites = true;
    }

    final class Connection implements MailboxStore {

        private final SimulatedClock.Process process;

        Connection(SimulatedClock.Process process) {
            this.process = process;
        }

        private <T> Mono<T> execute(Supplier<T> statement) {
            return Mono.create(sink -> clock.after(Duration.ofMillis(random.nextInt(3)), () -> {
                statements++;
                boolean fails = random.nextDouble() < failureRate;
                T result = fails && random.nextBoolean() ? null : statement.get();
                clock.after(
                        Duration.ofMillis(random.nextInt(3)),
                        () -> process.schedule(() -> {
                            if (fails) {
                                sink.error(new IllegalStateException("the connection is broken"));
                            } else {
                                sink.success(result);
                            }
                        }));
            }));
        }

        @Override
        public Mono<Void> createTable() {
            return Mono.empty();
        }

        @Override
        public Mono<Void> insert(List<Row> added) {
            return execute(() -> {
                        added.forEach(row -> rows.putIfAbsent(row.key(), row.frames()));
                        return inserted.addAll(added);
                    })
                    .then();
        }

        @Override
        public Mono<List<Row>> read(List<Key> keys) {
            return execute(() -> keys.stream()
                    .filter(rows::containsKey)
                    .map(key -> new Row(key, rows.get(key)))
                    .toList());
        }

        private Set<Key> remove(List<Key> keys) {
            Set<Key> found = new HashSet<>(keys);
            found.retainAll(rows.keySet());
            rows.keySet().removeAll(found);
            return found;
        }

        @Override
        public Mono<Long> delete(List<Key> keys) {
            return execute(() -> (long) remove(keys).size());
        }

        @Override
        public Mono<Set<Key>> withdraw(String memberId, List<Key> keys) {
            return execute(() -> remove(keys)).map(found -> hasLostWrites ? Set.of() : found);
        }

        @Override
        public Mono<Void> sweep(Predicate<Key> isObsolete) {
            return execute(() -> rows.keySet().removeIf(isObsolete)).then();
        }

        @Override
        public Mono<Void> compact() {
            return Mono.empty();
        }
    }
}
