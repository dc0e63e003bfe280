package dev.inlay.dashboard.internal.trace;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The spans of a trace as a tree.
 *
 * @param rows the spans from top to bottom: each after its caller, earlier ones first
 */
public record Trace(String id, List<Row> rows) {

    /**
     * A span and its place in the tree.
     *
     * @param depth 0 for the first span, and for spans whose caller is not known
     */
    public record Row(Span span, int depth) {}

    /** What is deeper begins on the left again, since a faulty client can send any tree. */
    private static final int MAX_DEPTH = 200;

    private static final Comparator<Span> BY_START = Comparator.comparingLong(Span::startMicros);

    static Trace of(String id, List<Span> spans) {
        Map<String, Span> callers = new HashMap<>();
        Map<String, Span> receivers = new HashMap<>();
        for (Span span : spans) {
            (span.isShared() ? receivers : callers).put(span.id(), span);
        }
        List<Span> roots = new ArrayList<>();
        Map<Span, List<Span>> children = new IdentityHashMap<>();
        for (Span span : spans) {
            Span parent = parent(span, callers, receivers);
            if (parent == null) {
                roots.add(span);
            } else {
                children.computeIfAbsent(parent, first -> new ArrayList<>()).add(span);
            }
        }
        roots.sort(BY_START);
        // A faulty client can send spans that are each other's parents. They have no root.
        roots.addAll(spans);
        List<Row> rows = new ArrayList<>();
        Set<Span> added = Collections.newSetFromMap(new IdentityHashMap<>());
        roots.forEach(root -> add(root, 0, children, added, rows));
        return new Trace(id, rows);
    }

    /** The spans below a shared id were recorded by the receiver of the call. */
    private static @Nullable Span parent(Span span, Map<String, Span> callers, Map<String, Span> receivers) {
        if (span.isShared() && callers.containsKey(span.id())) {
            return callers.get(span.id());
        }
        return receivers.getOrDefault(span.parentId(), callers.get(span.parentId()));
    }

    private static void add(Span span, int depth, Map<Span, List<Span>> children, Set<Span> added, List<Row> rows) {
        if (depth > MAX_DEPTH || !added.add(span)) {
            return;
        }
        rows.add(new Row(span, depth));
        List<Span> below = children.getOrDefault(span, List.of());
        below.stream().sorted(BY_START).forEach(child -> add(child, depth + 1, children, added, rows));
    }

    /** When the first span started, in microseconds since 1970. */
    public long startMicros() {
        return rows.stream().mapToLong(row -> row.span().startMicros()).min().orElse(0);
    }

    /** The time from the start of the first span to the end of the last one. */
    public long durationMicros() {
        return rows.stream().mapToLong(row -> row.span().endMicros()).max().orElse(0) - startMicros();
    }

    /** The span that the others belong to. */
    public Span first() {
        return rows.get(0).span();
    }

    public boolean isFailed() {
        return rows.stream().anyMatch(row -> row.span().isFailed());
    }

    /** The applications that took part, in the order of their first spans. */
    public List<String> services() {
        return rows.stream().map(row -> row.span().service()).distinct().toList();
    }
}
