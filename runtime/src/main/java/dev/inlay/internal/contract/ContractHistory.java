package dev.inlay.internal.contract;

import dev.inlay.internal.format.NewerFormatException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The versions of all entries that an application has had, in the order in which they were first deployed. That order tells a field that
 * was removed on purpose from one that a rollback has lost. Pure and immutable.
 */
final class ContractHistory {

    static final ContractHistory EMPTY = new ContractHistory(0, List.of());

    static final int MAX_BYTES = 512 << 10;

    /** Each value without a stamp is checked against all versions of its entry. */
    static final int MAX_VERSIONS_OF_ENTRY = 32;

    private static final int FORMAT = 1;

    /** @param entry null if a later release has added its kind */
    private record Version(
            String key, Object document, @Nullable ContractEntry entry, int bytes) {

        static Version of(ContractEntry entry) {
            return of(entry.key(), ContractDocuments.write(entry), entry);
        }

        static Version of(String key, Object document, @Nullable ContractEntry entry) {
            String json = ContractDocuments.json(Map.of(key, document));
            return new Version(key, document, entry, json.getBytes(StandardCharsets.UTF_8).length + 1);
        }
    }

    private final long revision;
    private final List<Version> versions;
    private final Map<String, Integer> positions = new HashMap<>();

    private ContractHistory(long revision, List<Version> versions) {
        this.revision = revision;
        this.versions = versions;
        for (int i = 0; i < versions.size(); i++) {
            ContractEntry entry = versions.get(i).entry();
            if (entry != null) {
                positions.put(entry.fingerprint(), i);
            }
        }
    }

    /**
     * @param json empty for none
     * @throws NewerFormatException if a later release has written it
     */
    static ContractHistory parse(String json) {
        Map<?, ?> document = ShapeDocuments.map(StoredJson.parse(json.getBytes(StandardCharsets.UTF_8)));
        NewerFormatException.checkDocument("the contract of the application", document, FORMAT);
        List<Version> versions = new ArrayList<>();
        if (document.get("entries") instanceof List<?> stored) {
            stored.forEach(each -> ShapeDocuments.map(each)
                    .forEach((key, entry) -> versions.add(
                            Version.of(key.toString(), entry, ContractDocuments.read(key.toString(), entry)))));
        }
        return new ContractHistory(
                document.get("revision") instanceof Number number ? number.longValue() : 0, versions);
    }

    String toJson() {
        Map<String, Object> document = new LinkedHashMap<>();
        document.put("version", FORMAT);
        document.put("revision", revision);
        document.put(
                "entries",
                versions.stream()
                        .map(version -> Map.of(version.key(), version.document()))
                        .toList());
        return ContractDocuments.json(document);
    }

    /** Grows with each change, so that a read which arrives late can be told from a newer one. */
    long revision() {
        return revision;
    }

    /**
     * Adds the entries of an instance. A version that is known keeps its place.
     *
     * @param inUse the fingerprints of other instances, which are not evicted
     * @return this object if it has them all
     */
    ContractHistory with(Collection<ContractEntry> entries, Set<String> inUse) {
        List<Version> next = new ArrayList<>(versions);
        Set<String> kept = new HashSet<>(inUse);
        boolean isChanged = false;
        for (ContractEntry entry : entries) {
            Integer position = positions.get(entry.fingerprint());
            kept.add(entry.fingerprint());
            if (position == null) {
                next.add(Version.of(entry));
                isChanged = true;
            } else if (!entry.equals(next.get(position).entry())) {
                next.set(position, Version.of(entry));
                isChanged = true;
            }
        }
        return isChanged ? new ContractHistory(revision + 1, evict(next, kept)) : this;
    }

    /** The oldest go first. Their work is then read as work without a description. */
    private static List<Version> evict(List<Version> versions, Set<String> kept) {
        Map<String, Long> counts =
                versions.stream().collect(Collectors.groupingBy(Version::key, HashMap::new, Collectors.counting()));
        long bytes = versions.stream().mapToLong(Version::bytes).sum();
        List<Version> remaining = new ArrayList<>();
        for (Version version : versions) {
            ContractEntry entry = version.entry();
            boolean isSurplus = bytes > MAX_BYTES || counts.getOrDefault(version.key(), 0L) > MAX_VERSIONS_OF_ENTRY;
            if (isSurplus && (entry == null || !kept.contains(entry.fingerprint()))) {
                bytes -= version.bytes();
                counts.merge(version.key(), -1L, Long::sum);
            } else {
                remaining.add(version);
            }
        }
        return remaining;
    }

    @Nullable ContractEntry find(String fingerprint) {
        Integer position = positions.get(fingerprint);
        return position == null ? null : versions.get(position).entry();
    }

    Stream<ContractEntry> entries() {
        return versions.stream().map(Version::entry).filter(Objects::nonNull);
    }

    /** The versions of an entry, including itself and those under its other names, the oldest first. */
    List<ContractEntry> versionsOf(ContractEntry own) {
        Set<String> keys = new HashSet<>(own.formerKeys());
        keys.add(own.key());
        List<ContractEntry> found = entries()
                .filter(entry ->
                        keys.contains(entry.key()) || entry.formerKeys().contains(own.key()))
                .collect(Collectors.toCollection(ArrayList::new));
        if (find(own.fingerprint()) == null) {
            found.add(own);
        }
        return found;
    }
}
