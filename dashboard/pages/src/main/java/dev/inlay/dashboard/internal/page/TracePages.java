package dev.inlay.dashboard.internal.page;

import dev.inlay.dashboard.internal.log.LogQuery;
import dev.inlay.dashboard.internal.log.OutputLine;
import dev.inlay.dashboard.internal.trace.Span;
import dev.inlay.dashboard.internal.trace.SpanQuery;
import dev.inlay.dashboard.internal.trace.Trace;
import dev.inlay.dashboard.internal.trace.TraceStore;
import dev.inlay.dashboard.internal.viewer.Viewer;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The search for traces, and one trace with what was logged in it. */
final class TracePages {

    private static final int MAX_TRACES = 100;
    private static final int MAX_LINES = 1000;
    private static final long MICROS_PER_MILLI = 1000;

    private final TraceStore traces;

    /** The result of a search, with the search itself. */
    record Found(String app, String text, long minMillis, boolean failed, List<Summary> traces) {}

    /**
     * A trace in a list.
     *
     * @param service the application with the first span
     * @param others all other applications
     */
    record Summary(
            String id,
            Instant start,
            long durationMicros,
            String service,
            String name,
            int spans,
            List<String> others,
            boolean isFailed) {

        static Summary of(Trace trace) {
            Span first = trace.first();
            return new Summary(
                    trace.id(),
                    time(trace.startMicros()),
                    trace.durationMicros(),
                    first.service(),
                    first.name(),
                    trace.rows().size(),
                    trace.services().stream()
                            .filter(service -> !service.equals(first.service()))
                            .toList(),
                    trace.isFailed());
        }
    }

    /** One trace. */
    record Detail(Summary trace, List<Row> rows) {}

    /**
     * A span of a trace.
     *
     * @param left where it starts, in per cent of the whole trace
     * @param width how long it took, in per cent of the whole trace
     * @param indent by how many pixels its name is moved to the right
     */
    record Row(
            Span span, double left, double width, int indent, Map<String, String> attributes, List<OutputLine> log) {}

    TracePages(TraceStore traces) {
        this.traces = traces;
    }

    Found find(PageParameters parameters) {
        SpanQuery query = new SpanQuery(
                parameters.text("app"),
                parameters.text("text"),
                parameters.number("min") * MICROS_PER_MILLI,
                parameters.isSet("failed"));
        return new Found(
                query.service(),
                parameters.text("text"),
                parameters.number("min"),
                query.onlyFailed(),
                traces.find(query, MAX_TRACES, parameters.viewer()::sees).stream()
                        .map(Summary::of)
                        .toList());
    }

    Detail find(String id, Viewer viewer) {
        Trace trace = traces.find(id, viewer::sees)
                .orElseThrow(() -> new Page.NotFoundException(
                        "The trace '" + id + "' is not known. Only the latest traces are kept."));
        List<OutputLine> lines = new ArrayList<>(viewer.logs().find(new LogQuery("", false, "", id), MAX_LINES));
        double whole = Math.max(1, trace.durationMicros());
        List<Row> rows = new ArrayList<>();
        for (Trace.Row row : trace.rows()) {
            Span span = row.span();
            List<OutputLine> own = lines.stream()
                    .filter(line ->
                            span.id().equals(line.spanId()) && span.service().equals(line.appId()))
                    .toList();
            lines.removeAll(own);
            rows.add(new Row(
                    span,
                    100 * (span.startMicros() - trace.startMicros()) / whole,
                    100 * span.durationMicros() / whole,
                    Math.min(row.depth(), 12) * 14,
                    new TreeMap<>(span.attributes()),
                    own));
        }
        return new Detail(Summary.of(trace), rows);
    }

    private static Instant time(long micros) {
        return Instant.EPOCH.plus(micros, ChronoUnit.MICROS);
    }
}
