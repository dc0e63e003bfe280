package dev.inlay.internal.network.operator;

import dev.inlay.internal.component.ClusterResourceReader;
import dev.inlay.internal.component.Manifests;
import dev.inlay.internal.component.Resource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The latest resources from the operator. Thread-safe.
 *
 * <p>Invariant: a list replaces the resources of its kind only if there was no event for this kind since the list was
 * requested. Otherwise the event would be lost.
 */
final class OperatorResources {

    private static final Logger LOG = LoggerFactory.getLogger(OperatorResources.class);

    private final ClusterResourceReader reader;
    private final @Nullable String configuration;
    private final Map<OperatorKind, Entry> kinds = new HashMap<>();
    private boolean isLoaded;

    /** @param changes the number of events so far */
    private record Entry(Map<String, Resource> byName, long changes) {

        static final Entry EMPTY = new Entry(Map.of(), 0);
    }

    /** @param configuration the name of the application's Configuration; null if it has none */
    OperatorResources(ClusterResourceReader reader, @Nullable String configuration) {
        this.reader = reader;
        this.configuration = configuration;
    }

    /** The number of events for a kind; see {@link #replace}. */
    synchronized long changes(OperatorKind kind) {
        return entry(kind).changes;
    }

    /**
     * Replaces all objects of a kind.
     *
     * @param asOf the result of {@link #changes} before the request for the objects
     * @return false if there was an event since then, and nothing was replaced
     * @throws dev.inlay.component.InvalidManifestException if an object is invalid
     */
    boolean replace(OperatorKind kind, List<byte[]> objects, long asOf) {
        Map<String, Resource> byName = new TreeMap<>();
        for (byte[] object : objects) {
            ClusterResourceReader.Read read = reader.read(kind.kind(), kind.apiVersion(), object);
            put(byName, read);
        }
        synchronized (this) {
            if (entry(kind).changes != asOf) {
                return false;
            }
            kinds.put(kind, new Entry(byName, asOf));
            return true;
        }
    }

    /**
     * Applies an event. A deleted Configuration stays in use until the next start.
     *
     * @return whether the event concerns the application
     * @throws dev.inlay.component.InvalidManifestException if the object is invalid
     */
    boolean apply(OperatorKind kind, ResourceEvent event) {
        ClusterResourceReader.Read read = reader.read(kind.kind(), kind.apiVersion(), event.json());
        if (kind == OperatorKind.CONFIGURATION) {
            if (!read.name().equals(configuration)) {
                return false;
            }
            if (event.isDeleted()) {
                LOG.warn(
                        "The Configuration '{}' has been deleted; it stays in use until the next start", configuration);
                return false;
            }
        }
        synchronized (this) {
            Entry before = entry(kind);
            Map<String, Resource> byName = new TreeMap<>(before.byName);
            put(byName, event.isDeleted() ? new ClusterResourceReader.Read(read.name(), null) : read);
            kinds.put(kind, new Entry(byName, before.changes + 1));
            return true;
        }
    }

    private static void put(Map<String, Resource> byName, ClusterResourceReader.Read read) {
        Resource resource = read.resource();
        if (resource == null) {
            byName.remove(read.name());
        } else {
            byName.put(read.name(), resource);
        }
    }

    private Entry entry(OperatorKind kind) {
        return kinds.getOrDefault(kind, Entry.EMPTY);
    }

    /** Marks the cache as complete, after all kinds have been requested. */
    synchronized void loaded() {
        isLoaded = true;
    }

    /** The resources; null until the cache is complete. */
    synchronized @Nullable Manifests manifests() {
        if (!isLoaded) {
            return null;
        }
        List<Resource> resources = new ArrayList<>();
        OperatorKind.LISTED.forEach(kind -> resources.addAll(entry(kind).byName.values()));
        return new Manifests(
                List.copyOf(entry(OperatorKind.CONFIGURATION).byName.values()), resources);
    }
}
