package dev.inlay.internal.cluster.mailbox;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import reactor.core.publisher.Mono;

/** A mailbox table that keeps its rows. A mailbox reads none of them twice. */
final class MemoryTable implements MailboxStore {

    private final Map<Key, Row> rows = new ConcurrentHashMap<>();

    MemoryTable(List<Row> stored) {
        add(stored);
    }

    private void add(List<Row> more) {
        more.forEach(row -> rows.putIfAbsent(row.key(), row));
    }

    @Override
    public Mono<Void> createTable() {
        return Mono.empty();
    }

    @Override
    public Mono<Void> insert(List<Row> more) {
        return Mono.fromRunnable(() -> add(more));
    }

    @Override
    public Mono<List<Row>> read(List<Key> keys) {
        return Mono.fromSupplier(
                () -> keys.stream().filter(rows::containsKey).map(rows::get).toList());
    }

    @Override
    public Mono<Long> delete(List<Key> keys) {
        return Mono.just((long) keys.size());
    }

    @Override
    public Mono<Set<Key>> withdraw(String memberId, List<Key> keys) {
        return Mono.just(Set.of());
    }

    @Override
    public Mono<Void> sweep(Predicate<Key> isObsolete) {
        return Mono.empty();
    }

    @Override
    public Mono<Void> compact() {
        return Mono.empty();
    }
}
