package dev.inlay.dashboard.internal.trace;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Keeps the latest traces within a fixed amount of memory. Beyond it the traces that began first are forgotten.
 * Thread-safe; a search holds up the receipt of spans for some milliseconds.
 */
public final class TraceStore {

    private final long maxBytes;
    private final Map<String, List<Span>> traces = new LinkedHashMap<>();
    private long bytes;

    /** @param maxBytes about how much memory the spans may take */
    public TraceStore(long maxBytes) {
        this.maxBytes = maxBytes;
    }

    /** Adds spans. */
    public synchronized void add(Collection<Span> spans) {
        for (Span span : spans) {
            traces.computeIfAbsent(span.traceId(), first -> new ArrayList<>(4)).add(span);
            bytes += span.size();
        }
        Iterator<List<Span>> oldest = traces.values().iterator();
        while (bytes > maxBytes && oldest.hasNext()) {
            for (Span forgotten : oldest.next()) {
                bytes -= forgotten.size();
            }
            oldest.remove();
        }
    }

    /** Adds those of the spans that it does not have yet. */
    public synchronized void addMissing(Collection<Span> spans) {
        Set<List<Object>> known = new HashSet<>();
        spans.stream()
                .map(Span::traceId)
                .distinct()
                .flatMap(id -> traces.getOrDefault(id, List.of()).stream())
                .forEach(span -> known.add(identity(span)));
        add(spans.stream().filter(span -> known.add(identity(span))).toList());
    }

    /** Both sides of a call can have the same id. */
    private static List<Object> identity(Span span) {
        return List.of(span.traceId(), span.id(), span.kind());
    }

    /** A trace as some namespaces have seen it; empty if it is not known or forgotten. */
    public synchronized Optional<Trace> find(String id, Predicate<String> namespaces) {
        return Optional.of(visible(id, namespaces))
                .filter(spans -> !spans.isEmpty())
                .map(spans -> Trace.of(id, spans));
    }

    private List<Span> visible(String id, Predicate<String> namespaces) {
        return traces.getOrDefault(id, List.of()).stream()
                .filter(span -> namespaces.test(span.namespace()))
                .toList();
    }

    /** The latest traces that match, as some namespaces have seen them, the newest first. */
    public synchronized List<Trace> find(SpanQuery query, int limit, Predicate<String> namespaces) {
        List<String> ids = new ArrayList<>(traces.keySet());
        List<Trace> found = new ArrayList<>();
        for (int i = ids.size() - 1; i >= 0 && found.size() < limit; i--) {
            List<Span> spans = visible(ids.get(i), namespaces);
            if (spans.stream().anyMatch(query::matches)) {
                found.add(Trace.of(ids.get(i), spans));
            }
        }
        return found;
    }
}
