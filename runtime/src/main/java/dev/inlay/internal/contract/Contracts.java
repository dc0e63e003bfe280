package dev.inlay.internal.contract;

import dev.inlay.codec.JsonCodec;
import dev.inlay.time.TimeSource;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/**
 * What the code of this instance stores and handles, what earlier and later versions of it have, and which of those are running. A client of
 * the runtime. Thread-safe.
 *
 * <ol>
 *   <li>Each feature {@linkplain #declare declares} its methods and values, and reads stored work through the reader that it gets.
 *   <li>Before the instance serves, it {@linkplain #publish publishes} its entries: to the history in the store, then to the member list.
 *   <li>An instance that meets an unknown version, in the member list or in a stamp, reads the history again before it reads more work.
 * </ol>
 */
public final class Contracts {

    private static final int MAX_LOOKUPS = 10_000;

    private final ContractStore store;
    private final JsonCodec json;
    private final TimeSource time;
    private final Queue<ContractReader> readers = new ConcurrentLinkedQueue<>();
    private final Queue<Declaration> unpublished = new ConcurrentLinkedQueue<>();
    private final Set<String> lookedUp = ConcurrentHashMap.newKeySet();
    private volatile Consumer<List<ContractEntry>> historyListener = entries -> {};
    private volatile ContractMembers members = ContractMembers.NONE;
    private volatile Set<String> running = Set.of();
    private volatile @Nullable Parts parts;
    private volatile boolean isPublished;
    private volatile Set<String> removedActors = Set.of();
    private volatile @Nullable String renamedActor;

    /** Created on demand, so that an application without stored work does not pay for them. */
    private record Parts(Shapes shapes, SharedHistory history, WaitReports reports) {}

    /** @param json the application's codec, whose mapper gives the shapes */
    public Contracts(ContractStore store, JsonCodec json, TimeSource time) {
        this.store = store;
        this.json = json;
        this.time = time;
    }

    private Parts parts() {
        Parts current = parts;
        return current == null ? createParts() : current;
    }

    private synchronized Parts createParts() {
        Parts current = parts;
        if (current == null) {
            current = new Parts(
                    new Shapes(json),
                    new SharedHistory(
                            store,
                            history -> isPublished ? withOwnEntries(history) : history,
                            history -> historyListener.accept(history.entries().toList()),
                            time),
                    new WaitReports(time));
            parts = current;
        }
        return current;
    }

    /** A version with a renamed actor is not stored, or its next start would take the new name for a known one. */
    private ContractHistory withOwnEntries(ContractHistory history) {
        List<ContractEntry> own = entries();
        renamedActor = RenamedKeys.find(history, own, removedActors);
        return renamedActor == null ? history.with(own, running) : history;
    }

    /** Names the types of actors, and their keys as {@code Cart/total}, whose state is not needed. Must precede the start. */
    public void confirmRemoval(Set<String> actors) {
        removedActors = actors;
    }

    /** @throws IllegalStateException if the history shows that the type or a key of an actor was renamed */
    public void checkNamesOfActors() {
        String problem = renamedActor;
        if (problem != null) {
            throw new IllegalStateException(problem);
        }
    }

    /** Must precede the start. */
    public void use(ContractMembers list) {
        members = list;
        list.follow(fingerprints -> {
            running = fingerprints;
            if (isPublished && !readers.isEmpty()) {
                lookUp(fingerprints);
            }
        });
    }

    /** @param listener gets all known versions, the oldest first, whenever there is news. It must not block */
    public void onHistory(Consumer<List<ContractEntry>> listener) {
        historyListener = listener;
    }

    /**
     * Adds an entry, once for each kind and name. One that is declared after the start is published then.
     *
     * @param codec that with which the caller reads and writes these values
     */
    public ContractReader declare(Declaration declaration, JsonCodec codec) {
        ContractReader reader = new ContractReader(declaration, codec, this);
        readers.add(reader);
        if (isPublished) {
            publish().subscribe();
        }
        return reader;
    }

    /** Adds an entry that only {@link #entriesWith} has, because {@link StateValues} needs no history to read its values. */
    public void describe(Declaration declaration) {
        unpublished.add(declaration);
    }

    /** For a test: the {@link #entries}, those that are only described, and these. */
    public List<ContractEntry> entriesWith(List<Declaration> more) {
        Map<String, ContractEntry> byKey = new TreeMap<>();
        Stream.concat(
                        entries().stream(),
                        Stream.concat(unpublished.stream(), more.stream()).map(each -> each.describe(shapes())))
                .forEach(entry -> byKey.putIfAbsent(entry.key(), entry));
        return List.copyOf(byKey.values());
    }

    /** The stamp for work that this instance stores, but does not handle. May load classes. */
    public String stampOf(Declaration declaration) {
        return Stamp.of(declaration.describe(shapes()));
    }

    /** The entries of this instance, in the order of their keys. May load classes. */
    public List<ContractEntry> entries() {
        Map<String, ContractEntry> byKey = new LinkedHashMap<>();
        readers.forEach(reader -> byKey.putIfAbsent(reader.entry().key(), reader.entry()));
        return byKey.values().stream()
                .sorted(Comparator.comparing(ContractEntry::key))
                .toList();
    }

    /**
     * Stores and announces the entries. If a running member has another version of one, it completes only when the members have read that,
     * because the work which this instance is about to store may reach them. Never fails.
     */
    public Mono<Void> publish() {
        return Mono.defer(() -> {
            isPublished = true;
            return readers.isEmpty()
                    ? Mono.empty()
                    : parts().history().synchronize().then(Mono.defer(this::announce));
        });
    }

    private Mono<Void> announce() {
        List<ContractEntry> own = entries();
        Set<String> fingerprints = own.stream().map(ContractEntry::fingerprint).collect(Collectors.toSet());
        Set<String> keys = own.stream().flatMap(Contracts::allKeys).collect(Collectors.toSet());
        boolean differs = runningEntries()
                .anyMatch(other -> keys.contains(other.key()) && !fingerprints.contains(other.fingerprint()));
        return members.announce(fingerprints, differs);
    }

    private static Stream<String> allKeys(ContractEntry entry) {
        return Stream.concat(Stream.of(entry.key()), entry.formerKeys().stream());
    }

    private Stream<ContractEntry> runningEntries() {
        return history().entries().filter(this::isRunning);
    }

    /** Whether another member that is running has declared this, in any version. False for members of a release without contracts. */
    public boolean isHandledByPeer(WorkKind kind, String name) {
        String key = ContractEntry.key(kind, name);
        return runningEntries().flatMap(Contracts::allKeys).anyMatch(key::equals);
    }

    /** The latest version of each entry that the application has had, and that neither this instance nor a running member declares. Never fails. */
    public Mono<List<ContractEntry>> undeclared() {
        return Mono.defer(() -> parts().history().synchronize()).then(Mono.fromSupplier(() -> {
            Set<String> declared = new HashSet<>();
            Stream.concat(entries().stream(), runningEntries())
                    .flatMap(Contracts::allKeys)
                    .forEach(declared::add);
            Map<String, ContractEntry> latest = new LinkedHashMap<>();
            history()
                    .entries()
                    .filter(entry -> !declared.contains(entry.key()))
                    .forEach(entry -> latest.put(entry.key(), entry));
            return List.copyOf(latest.values());
        }));
    }

    /** The work that this instance has left alone in the last minutes, once for each cause. */
    public List<WaitingWork> waiting() {
        Parts current = parts;
        return current == null ? List.of() : current.reports().list();
    }

    /**
     * Completes when the history has all that this instance has heard of, or cannot be read. As a rule that is at once. Never fails.
     *
     * @param stamps of the values that are about to be read
     */
    public Mono<Void> whenCurrent(List<String> stamps) {
        return Mono.defer(() -> {
            lookUp(stamps.stream().map(Stamp::fingerprintOf).toList());
            Mono<Void> loading = loading(null);
            return loading == null ? Mono.empty() : loading;
        });
    }

    /** Null if work with this stamp can be read now. */
    @Nullable Mono<Void> loading(@Nullable String stamp) {
        if (stamp != null) {
            lookUp(List.of(Stamp.fingerprintOf(stamp)));
        }
        Parts current = parts;
        return current == null ? null : current.history().loading();
    }

    /** Once for each unknown fingerprint: a version is stored before any work of it is. */
    private void lookUp(Iterable<String> fingerprints) {
        ContractHistory known = history();
        for (String fingerprint : fingerprints) {
            if (known.find(fingerprint) == null) {
                lookUpUnknown(fingerprints, known);
                return;
            }
        }
    }

    /** Exclusive, so that a second thread finds the read in progress. */
    private synchronized void lookUpUnknown(Iterable<String> fingerprints, ContractHistory known) {
        if (lookedUp.size() > MAX_LOOKUPS) {
            lookedUp.clear();
        }
        boolean isNew = false;
        for (String fingerprint : fingerprints) {
            isNew |= known.find(fingerprint) == null && lookedUp.add(fingerprint);
        }
        if (isNew) {
            parts().history().synchronize();
        }
    }

    ContractHistory history() {
        Parts current = parts;
        return current == null ? ContractHistory.EMPTY : current.history().known();
    }

    boolean isRunning(ContractEntry version) {
        return running.contains(version.fingerprint());
    }

    Shapes shapes() {
        return parts().shapes();
    }

    WaitReports reports() {
        return parts().reports();
    }

    /** Ends the retries. */
    public void close() {
        Parts current = parts;
        if (current != null) {
            current.history().close();
        }
    }
}
