package dev.inlay.internal.contract;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** The {@link VersionReading}s of one entry, for one state of the history. Each is worked out once. Thread-safe. */
final class Readings {

    /** Stamps come from the store, so there may be any number. */
    private static final int MAX_CACHED = 256;

    private record Source(ContractSlot slot, @Nullable String stamp) {}

    private final ContractHistory history;
    private final ContractEntry own;
    private final List<ContractEntry> versions;
    private final int ownIndex;
    private final Map<Source, List<VersionReading>> cache = new ConcurrentHashMap<>();

    Readings(ContractHistory history, ContractEntry own) {
        this.history = history;
        this.own = own;
        this.versions = history.versionsOf(own);
        this.ownIndex = indexOf(own.fingerprint());
    }

    boolean isOf(ContractHistory current) {
        return history == current;
    }

    List<ContractEntry> versions() {
        return versions;
    }

    /** For a stamp, that of its writer. Otherwise those of all versions that may have written something harmful, the newest first. */
    List<VersionReading> of(ContractSlot slot, @Nullable String stamp) {
        Source source = new Source(slot, stamp);
        List<VersionReading> known = cache.get(source);
        if (known == null) {
            known = stamp == null ? ofAll(slot) : List.of(ofStamp(slot, stamp));
            if (cache.size() < MAX_CACHED) {
                cache.put(source, known);
            }
        }
        return known;
    }

    private List<VersionReading> ofAll(ContractSlot slot) {
        List<Difference> addedBefore = versions.subList(0, ownIndex).stream()
                .flatMap(earlier -> slot.compare(earlier, own).stream())
                .filter(difference -> difference.type() == Difference.Type.ADDED)
                .toList();
        List<VersionReading> unsafe = new ArrayList<>();
        for (int i = versions.size() - 1; i >= 0; i--) {
            VersionReading reading = i == ownIndex ? null : ofVersion(slot, i, addedBefore);
            if (reading != null && !reading.isSafe()) {
                unsafe.add(reading);
            }
        }
        return List.copyOf(unsafe);
    }

    private VersionReading ofStamp(ContractSlot slot, String stamp) {
        String fingerprint = Stamp.fingerprintOf(stamp);
        int index = indexOf(fingerprint);
        if (index >= 0) {
            return ofVersion(slot, index, List.of());
        }
        ContractEntry renamed = history.find(fingerprint);
        if (renamed != null) {
            return new VersionReading(List.of(renamed, own), slot, false, List.of());
        }
        // The order of the two is unknown. An argument that would be dropped may be new, and one that is missing is
        // usual.
        ContractEntry writer = Stamp.writerOf(stamp, own);
        return new VersionReading(List.of(writer, own), slot, true, slot.compare(writer, own));
    }

    private VersionReading ofVersion(ContractSlot slot, int index, List<Difference> usual) {
        List<ContractEntry> steps =
                new ArrayList<>(versions.subList(Math.min(index, ownIndex), Math.max(index, ownIndex) + 1));
        if (index > ownIndex) {
            Collections.reverse(steps);
        }
        return new VersionReading(steps, slot, index > ownIndex, usual);
    }

    private int indexOf(String fingerprint) {
        return versions.stream().map(ContractEntry::fingerprint).toList().indexOf(fingerprint);
    }
}
