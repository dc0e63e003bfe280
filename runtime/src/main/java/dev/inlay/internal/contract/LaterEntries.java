package dev.inlay.internal.contract;

import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Finds the entries that a later version has added to a group of this instance's entries, such as the routes of one topic. Those that
 * only an earlier version had were removed on purpose. Thread-safe.
 */
public final class LaterEntries {

    private record Found(ContractHistory history, List<ContractEntry> entries) {}

    private final Contracts contracts;
    private final List<ContractReader> own;
    private final Predicate<ContractEntry> isOfGroup;
    private volatile @Nullable Found latest;

    public LaterEntries(Contracts contracts, List<ContractReader> own, Predicate<ContractEntry> isOfGroup) {
        this.contracts = contracts;
        this.own = own;
        this.isOfGroup = isOfGroup;
    }

    /** Returns the same object until the history changes, so that callers can cache. */
    public List<ContractEntry> get() {
        ContractHistory history = contracts.history();
        Found known = latest;
        if (known == null || known.history() != history) {
            known = new Found(history, find(history));
            latest = known;
        }
        return known.entries();
    }

    private List<ContractEntry> find(ContractHistory history) {
        List<ContractEntry> group = history.entries().filter(isOfGroup).toList();
        List<String> fingerprints =
                group.stream().map(ContractEntry::fingerprint).toList();
        int last = -1;
        for (ContractReader reader : own) {
            int position = fingerprints.indexOf(reader.entry().fingerprint());
            last = Math.max(last, position < 0 ? group.size() : position);
        }
        Set<String> keys = own.stream().map(reader -> reader.entry().key()).collect(Collectors.toSet());
        return group.stream()
                .skip(last + 1L)
                .filter(entry -> !keys.contains(entry.key()))
                .toList();
    }
}
